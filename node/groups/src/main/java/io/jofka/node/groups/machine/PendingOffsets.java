package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord.Offset;
import io.jofka.node.groups.message.GroupRecord.Pending;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.EndTransaction;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.WhilePending;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.shard.PartitionSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** Offsets in transactions: pending until the end of the transaction, then committed or forgotten. */
final class PendingOffsets {
    /** Exceeds the number of producers that can have a request in flight. */
    private static final int MAX_TRACKED_PRODUCERS = 20_000;

    private static final TopicPartition NO_PARTITION = new TopicPartition(new UUID(0, 0), 0);

    /** The newest ended transaction of each producer id: later requests in its name are too late. */
    private final Map<Long, Long> ended = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Long> eldest) {
            return size() > MAX_TRACKED_PRODUCERS;
        }
    };

    Optional<GroupRejection> rejection(CommitInTransaction request) {
        return ended.getOrDefault(request.producerId(), -1L) >= request.transaction()
                ? Optional.of(new GroupRejection(Fault.INVALID_TXN_STATE, "The transaction has ended"))
                : Optional.empty();
    }

    static void store(Step step, CommitInTransaction request, NewOffset offset) {
        step.write(new Pending(request.group(), request.producerId(), request.transaction(), offset));
    }

    /** A later commit or deletion outside of a transaction wins, whatever becomes of the transaction. */
    static void discardSuperseded(Step step, String group, TopicPartition partition) {
        step.shard
                .group(group)
                .ifPresent(found -> found.pending().stream()
                        .filter(pending -> pending.offset().partition().equals(partition))
                        .forEach(pending -> step.remove(pending.key())));
    }

    void end(Step step, long ticket, EndTransaction request) {
        ended.merge(request.producerId(), request.transaction(), Math::max);
        List<Pending> all =
                step.shard.group(request.group()).map(Group::pending).orElse(List.of());
        List<Pending> decided = all.stream()
                .filter(pending ->
                        pending.producerId() == request.producerId() && pending.transaction() == request.transaction())
                .toList();
        for (Pending pending : decided) {
            if (request.commit()) {
                step.write(new Offset(request.group(), pending.offset(), step.wallMs, OptionalLong.empty()));
            }
            step.remove(pending.key());
        }
        if (request.commit()) {
            dropEarlier(step, all, decided);
        }
        if (decided.isEmpty()) {
            // append a dummy tombstone: its commit proves that no newer coordinator holds offsets of this transaction
            step.remove(new GroupKey.OfPending(request.group(), request.producerId(), NO_PARTITION));
        } else {
            step.keepGroup(request.group());
        }
        step.respond(ticket, new GroupResponse.Acknowledged());
    }

    /** As in Kafka, the offset that was sent last wins, in whichever order the transactions commit. */
    private static void dropEarlier(Step step, List<Pending> all, List<Pending> committed) {
        Set<Pending> own = new HashSet<>(committed);
        Set<TopicPartition> overtaken = new HashSet<>();
        for (Pending pending : all.reversed()) {
            if (own.contains(pending)) {
                overtaken.add(pending.offset().partition());
            } else if (overtaken.contains(pending.offset().partition())) {
                step.remove(pending.key());
            }
        }
    }

    /** The requested partitions whose offsets a transaction may still change, if the caller cares. */
    static PartitionSet unstable(Group group, FetchOffsets request) {
        if (request.whilePending() == WhilePending.IGNORE) {
            return PartitionSet.NONE;
        }
        PartitionSet pending = PartitionSet.of(
                group.pending().stream().map(one -> one.offset().partition()).toList());
        return request.partitions()
                .map(PartitionSet::of)
                .map(pending::intersect)
                .orElse(pending);
    }
}
