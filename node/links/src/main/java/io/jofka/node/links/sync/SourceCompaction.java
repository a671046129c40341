package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.Answer;
import io.jofka.node.links.proto.CompactedOffsets;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.proto.Question;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * Tells a standby how far its source has compacted. A copy that goes no further has every record that a queue of the source holds, even
 * if that queue is created or rewound later. Thread-safe; blocks.
 */
record SourceCompaction(LinkContext context) {
    /** At the source. A partition whose leader does not answer counts as not compacted. */
    Answer answer(Question question, BiPredicate<AclOperation, Resource> mayDo) {
        ClusterImage image = context.image();
        List<TopicImage> topics = question.getCompactedList().stream()
                .distinct()
                .filter(name -> mayDo.test(AclOperation.READ, new Resource(ResourceType.TOPIC, name)))
                .flatMap(name -> image.topic(name).stream())
                .toList();
        List<TopicPartition> partitions = topics.stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(one -> new TopicPartition(topic.id(), one.partition())))
                .toList();
        var leaders = context.platform().partitions().replicas().describeLeaders(partitions);
        List<Long> offsets = Lists.transform(
                leaders, one -> one.map(LeaderDescription::compactedOffset).orElse(0L));
        Answer.Builder answer = Answer.newBuilder();
        int from = 0;
        for (TopicImage topic : topics) {
            int to = from + topic.partitions().size();
            answer.putCompacted(SourceTopic.idOf(topic.id()), of(offsets.subList(from, to)));
            from = to;
        }
        return answer.build();
    }

    /** By the ids of the compacted copies. A source that answers no questions sets no limit, since its queues are not copied either. */
    Map<String, CompactedOffsets> read(SourceAdmin source, List<TopicCopy> copies) {
        List<TopicCopy> compacted = copies.stream()
                .filter(copy ->
                        copy.row().getConfigsOrDefault("cleanup.policy", "").contains("compact"))
                .toList();
        if (compacted.isEmpty()) {
            return Map.of();
        }
        Optional<Answer> answer = source.ask(Question.newBuilder()
                .addAllCompacted(TopicCopy.names(compacted))
                .build());
        Map<String, CompactedOffsets> byCopy = new HashMap<>();
        for (TopicCopy copy : compacted) {
            byCopy.put(
                    copy.id().toString(),
                    answer.map(one -> one.getCompactedOrDefault(copy.row().getSourceTopicId(), of(List.of())))
                            .orElseGet(() -> of(Collections.nCopies(
                                    copy.topic().partitions().size(), Long.MAX_VALUE))));
        }
        return byCopy;
    }

    /** @param valid the copies that continue the source's records. The others are not compacted any further */
    void store(LinkRow link, Map<String, CompactedOffsets> read, Set<UUID> valid) {
        Map<String, CompactedOffsets> offsets = new HashMap<>(read);
        offsets.keySet().removeIf(id -> !valid.contains(UUID.fromString(id)));
        String name = link.getName();
        if (!LinkRows.progress(context.image(), name).getCompactedMap().equals(offsets)) {
            context.table().change((image, rows) -> {
                if (LinkRows.link(image, name).isPresent()) {
                    ProgressRow.Builder row = LinkRows.progress(image, name).toBuilder();
                    rows.put(LinkRows.progressKey(name), row.clearCompacted().putAllCompacted(offsets));
                }
            });
        }
    }

    private static CompactedOffsets of(List<Long> offsets) {
        return CompactedOffsets.newBuilder().addAllOffsets(offsets).build();
    }
}
