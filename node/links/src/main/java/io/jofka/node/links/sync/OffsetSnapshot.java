package io.jofka.node.links.sync;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.TopicCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The offsets of the source's groups, and the ends that its topics had just afterwards. Copies that have reached these ends have all that
 * the groups wrote before they committed, so a failover to these offsets skips no input whose results are missing.
 *
 * @param topics the ids of the copies
 */
record OffsetSnapshot(
        Set<UUID> topics,
        Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> offsets,
        Map<SourcePartition, Long> ends) {

    /** Empty if a partition of the source does not answer. */
    static Optional<OffsetSnapshot> take(LinkRow link, SourceAdmin admin, SourceView source, List<TopicCopy> copies) {
        var offsets = admin.offsets(admin.groups(GroupSync.selection(link)), false);
        List<SourceTopic> topics = copies.stream()
                .flatMap(copy -> source.of(copy.name(), copy.row()).stream())
                .toList();
        Map<SourcePartition, Long> ends = admin.ends(topics, false);
        return ends.size()
                        < topics.stream().mapToInt(SourceTopic::partitionCount).sum()
                ? Optional.empty()
                : Optional.of(new OffsetSnapshot(ids(copies), offsets, ends));
    }

    private static Set<UUID> ids(List<TopicCopy> copies) {
        return copies.stream().map(copy -> copy.topic().id()).collect(Collectors.toSet());
    }

    /** False after one of its copies was stopped, promoted or reset. */
    boolean appliesTo(List<TopicCopy> following) {
        return ids(following).containsAll(topics);
    }

    /** A transaction counts only with its marker, since a failover would abort it. */
    boolean isReached(Map<SourcePartition, PartitionOffsets> local) {
        return ends.entrySet().stream()
                .allMatch(end -> end.getValue()
                        <= local.getOrDefault(end.getKey(), PartitionOffsets.UNKNOWN)
                                .lastStableOffset());
    }
}
