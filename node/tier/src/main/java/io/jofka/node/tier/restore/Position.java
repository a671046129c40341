package io.jofka.node.tier.restore;

import com.google.common.collect.Maps;
import io.jofka.api.model.RecordAddress;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.proto.SavedProgress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where a group or queue continues in a partition of a restore. */
record Position(TopicPlan topic, SavedProgress saved) {
    /** By the names of their groups or queues in the backup, those in the topics. */
    static Map<String, List<Position>> byName(Stream<SavedProgress> all, List<TopicPlan> topics) {
        Map<String, TopicPlan> bySavedName =
                Maps.uniqueIndex(topics, topic -> topic.saved().name());
        return all.flatMap(one ->
                        Stream.ofNullable(bySavedName.get(one.getTopic())).map(topic -> new Position(topic, one)))
                .filter(one -> one.saved().getPartition() >= 0
                        && one.saved().getPartition() < one.topic().logs().size())
                .collect(Collectors.groupingBy(one -> one.saved().getName(), TreeMap::new, Collectors.toList()));
    }

    TopicPartition partition() {
        return new TopicPartition(topic.id(), saved.getPartition());
    }

    SavedLog log() {
        return topic.logs().get(saved.getPartition());
    }

    long offset() {
        return Math.min(log().getEndOffset(), Math.max(saved.getOffset(), log().getStartOffset()));
    }

    RecordAddress address() {
        return new RecordAddress(topic.name(), saved.getPartition(), offset());
    }
}
