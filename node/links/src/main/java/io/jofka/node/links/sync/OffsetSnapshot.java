package io.jofka.node.links.sync;

import com.google.common.collect.Maps;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The offsets of the source's groups, and the ends that its topics had just afterwards. Copies that have reached these ends have all that
 * the groups wrote before they committed, so a failover to these offsets skips no input whose results are missing.
 *
 * @param takenMs a wall time before the offsets were read
 * @param topics the ids of the copies
 * @param isUnrelated whether none of the transactions that are open in a copy had committed any of these offsets
 */
record OffsetSnapshot(
        long takenMs,
        Set<UUID> topics,
        Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> offsets,
        Map<SourcePartition, Long> ends,
        Predicate<SourcePartition> isUnrelated) {

    /** Empty if a partition of the source does not answer. */
    static Optional<OffsetSnapshot> take(SourceAdmin admin, SourceView source, List<TopicCopy> copies) {
        return take(
                admin, source, copies, () -> admin.offsets(admin.groups(GroupSync.selection(source.link())), false));
    }

    /** Without groups: copies that have reached it have all that was written before this call. */
    static Optional<OffsetSnapshot> ofEnds(SourceAdmin admin, SourceView source, List<TopicCopy> copies) {
        return take(admin, source, copies, Map::of);
    }

    private static Optional<OffsetSnapshot> take(
            SourceAdmin admin,
            SourceView source,
            List<TopicCopy> copies,
            Supplier<Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>>> readOffsets) {
        LinkContext context = source.context();
        long takenMs = context.wallMs();
        var open = Maps.filterValues(context.offsetsOf(copies), here -> here.lastStableOffset() < here.highWatermark());
        var offsets = readOffsets.get();
        // between the two, so that the ends include the markers of all transactions that have committed the offsets
        var committing = admin.committingProducers(open.keySet());
        Predicate<SourcePartition> unrelated = one -> committing.containsKey(one)
                && (committing.get(one).isEmpty() || context.hasMarkers(one, committing.get(one)));
        List<SourceTopic> topics = source.of(copies);
        Map<SourcePartition, Long> ends = admin.ends(topics, false);
        return ends.size() < SourceAdmin.partitions(topics).size()
                ? Optional.empty()
                : Optional.of(new OffsetSnapshot(takenMs, TopicCopy.ids(copies), offsets, ends, unrelated));
    }

    /** False after one of its copies was stopped, promoted or reset. */
    boolean appliesTo(List<TopicCopy> following) {
        return TopicCopy.ids(following).containsAll(topics);
    }

    boolean isReached(Map<SourcePartition, PartitionOffsets> local) {
        return behind(local).isEmpty() && heldByTransactions(local).isEmpty();
    }

    /** The partitions that lack records. */
    List<SourcePartition> behind(Map<SourcePartition, PartitionOffsets> local) {
        return partitions(local, (here, end) -> here.highWatermark() < end);
    }

    /** The partitions that lack only a marker. A failover would abort that transaction, although it may have committed offsets. */
    List<SourcePartition> heldByTransactions(Map<SourcePartition, PartitionOffsets> local) {
        return partitions(local, (here, end) -> here.lastStableOffset() < end && end <= here.highWatermark()).stream()
                .filter(isUnrelated.negate())
                .toList();
    }

    /** Whether it waits for transactions that a later snapshot need not wait for. */
    boolean isOutdatedBy(OffsetSnapshot later, Map<SourcePartition, PartitionOffsets> local) {
        List<SourcePartition> held = heldByTransactions(local);
        return !held.isEmpty() && held.stream().allMatch(later.isUnrelated);
    }

    private List<SourcePartition> partitions(
            Map<SourcePartition, PartitionOffsets> local, BiPredicate<PartitionOffsets, Long> condition) {
        Function<SourcePartition, PartitionOffsets> here = one -> local.getOrDefault(one, PartitionOffsets.UNKNOWN);
        var selected = Maps.filterEntries(ends, end -> condition.test(here.apply(end.getKey()), end.getValue()));
        return List.copyOf(selected.keySet());
    }

    /** Says why the offsets cannot be copied yet; empty if they can. */
    Report obstacles(Map<SourcePartition, PartitionOffsets> local) {
        return new Report()
                .add("offsets-wait-for-records", behind(local).stream())
                .add("offsets-wait-for-transactions", heldByTransactions(local).stream());
    }
}
