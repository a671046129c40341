package io.jofka.node.backup.restore;

import com.google.common.collect.Maps;
import io.jofka.api.model.RecordAddress;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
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

    /** The starts of the partitions that the topic has got since the backup. */
    static Stream<Position> inAddedPartitions(TopicPlan topic, ClusterImage image) {
        return image.topic(topic.id()).stream()
                .flatMap(own -> own.partitions().stream().skip(topic.logs().size()))
                .map(added -> new Position(
                        topic,
                        SavedProgress.newBuilder()
                                .setPartition(added.partition())
                                .build()));
    }

    TopicPartition partition() {
        return new TopicPartition(topic.id(), saved.getPartition());
    }

    /** Empty for a partition that was added after the backup. */
    SavedLog log() {
        return saved.getPartition() < topic.logs().size()
                ? topic.logs().get(saved.getPartition())
                : SavedLog.getDefaultInstance();
    }

    long offset() {
        return Math.min(log().getEndOffset(), Math.max(saved.getOffset(), log().getStartOffset()));
    }

    RecordAddress address() {
        return new RecordAddress(topic.name(), saved.getPartition(), offset());
    }
}
