package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.TimestampedOffset;
import io.jofka.node.storage.StorageFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Looks up offsets in the partitions that this node leads. Thread-safe. */
record LocalOffsetService(PartitionLookup partitions, LeaderReplica.Context context) implements OffsetService {
    private static final TimestampedOffset NONE = new TimestampedOffset(-1, -1, -1);
    private static final long FLUSH_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    @Override
    public Outcome<PartitionOffsets> offsets(TopicPartition partition, int currentLeaderEpoch) {
        return with(
                partition,
                currentLeaderEpoch,
                (leader, offsets) ->
                        leader.isSettled(offsets) ? new Outcome.Ok<>(offsets) : UnsettledLeader.lookupRejected());
    }

    @Override
    public Outcome<TimestampedOffset> find(
            TopicPartition partition, Query query, Isolation isolation, int currentLeaderEpoch) {
        return with(partition, currentLeaderEpoch, (leader, offsets) -> {
            long end = isolation == Isolation.READ_COMMITTED ? offsets.lastStableOffset() : offsets.highWatermark();
            TimestampedOffset found = switch (query) {
                case Query.Earliest q ->
                    new TimestampedOffset(offsets.logStartOffset(), -1, epochAtStart(leader.log(), offsets));
                case Query.Latest q -> new TimestampedOffset(end, -1, offsets.leaderEpoch());
                case Query.MaxTimestamp q -> leader.log().maxTimestamp(end).orElse(NONE);
                case Query.AtTime q ->
                    leader.log().findByTimestamp(q.timestampMs(), end).orElse(NONE);
            };
            boolean dependsOnEnd = switch (query) {
                case Query.Earliest q -> false;
                case Query.Latest q -> true;
                case Query.MaxTimestamp q -> true;
                case Query.AtTime q -> found.offset() < 0;
            };
            return dependsOnEnd && !leader.isSettled(offsets)
                    ? UnsettledLeader.lookupRejected()
                    : new Outcome.Ok<>(found);
        });
    }

    @Override
    public void awaitAcknowledged(List<TopicPartition> wanted) {
        // all ends first: otherwise each partition would wait for a flush that began after that of the previous one
        Map<LeaderReplica, Long> ends = new LinkedHashMap<>();
        for (TopicPartition partition : wanted) {
            if (partitions.find(partition) instanceof PartitionLookup.Found.Here here) {
                ends.put(here.leader(), here.leader().acknowledgedEnd());
            }
        }
        long deadlineNanos = context.clock().nanos() + FLUSH_WAIT_NANOS;
        ends.forEach((leader, end) -> leader.awaitHighWatermark(end, deadlineNanos));
    }

    /** Leader epoch of the batch at the start of the log, or the current one if there is none. */
    private static int epochAtStart(Log log, PartitionOffsets offsets) {
        AtomicInteger epoch = new AtomicInteger(offsets.leaderEpoch());
        log.scan(offsets.logStartOffset(), header -> {
            epoch.set(header.leaderEpoch());
            return false;
        });
        return epoch.get();
    }

    @Override
    public Outcome<EpochEnd> endOffsetFor(TopicPartition partition, int leaderEpoch, int currentLeaderEpoch) {
        return with(
                partition,
                currentLeaderEpoch,
                (leader, offsets) -> leader.awaitsComparison()
                        ? UnsettledLeader.lookupRejected()
                        : new Outcome.Ok<>(
                                leaderEpoch > offsets.leaderEpoch()
                                        ? new EpochEnd(-1, -1)
                                        : leader.log().endOffsetFor(leaderEpoch)));
    }

    @Override
    public CompletableFuture<Outcome<Long>> deleteRecords(TopicPartition partition, long beforeOffset) {
        return deleteRecords(partitions.find(partition), beforeOffset);
    }

    private CompletableFuture<Outcome<Long>> deleteRecords(PartitionLookup.Found found, long beforeOffset) {
        return switch (found) {
            case PartitionLookup.Found.Opening o -> o.opened().thenCompose(later -> deleteRecords(later, beforeOffset));
            case PartitionLookup.Found.NotHere n -> refused(n.fault(), n.detail());
            case PartitionLookup.Found.Here h -> {
                PartitionSettings settings = h.leader().settings();
                if (settings.topic().compact() && !settings.topic().delete()) {
                    yield refused(
                            Fault.POLICY_VIOLATION,
                            "Records of a topic with cleanup.policy=compact cannot be deleted.");
                }
                if (beforeOffset < -1) {
                    yield refused(Fault.OFFSET_OUT_OF_RANGE, "Records before " + beforeOffset + " cannot be deleted.");
                }
                PartitionOffsets offsets = h.leader().offsets();
                if (!h.leader().isSettled(offsets) && (beforeOffset == -1 || beforeOffset > offsets.highWatermark())) {
                    yield CompletableFuture.completedFuture(UnsettledLeader.lookupRejected());
                }
                yield h.leader().deleteRecords(beforeOffset);
            }
        };
    }

    private static CompletableFuture<Outcome<Long>> refused(Fault fault, String detail) {
        return CompletableFuture.completedFuture(new Outcome.Refused<>(fault, detail));
    }

    private <T> Outcome<T> with(
            TopicPartition partition,
            int currentLeaderEpoch,
            BiFunction<LeaderReplica, PartitionOffsets, Outcome<T>> look) {
        return switch (partitions.find(partition)) {
            case PartitionLookup.Found.Opening o ->
                new Outcome.Refused<>(Fault.LEADER_NOT_AVAILABLE, "The partition is being opened.");
            case PartitionLookup.Found.NotHere n -> new Outcome.Refused<>(n.fault(), n.detail());
            case PartitionLookup.Found.Here h -> look(h.leader(), currentLeaderEpoch, look);
        };
    }

    private <T> Outcome<T> look(
            LeaderReplica leader,
            int currentLeaderEpoch,
            BiFunction<LeaderReplica, PartitionOffsets, Outcome<T>> look) {
        LeaderReplica.@Nullable Offline why = leader.offline();
        if (why != null) {
            return new Outcome.Refused<>(why.fault(), why.detail());
        }
        PartitionOffsets offsets = leader.offsets();
        Optional<Fault> fence = EpochFence.check(currentLeaderEpoch, offsets.leaderEpoch());
        if (fence.isPresent()) {
            return new Outcome.Refused<>(fence.get(), EpochFence.detail(currentLeaderEpoch, offsets.leaderEpoch()));
        }
        try {
            return look.apply(leader, offsets);
        } catch (DamagedRecords e) {
            DamageRefusal refusal = DamageRefusal.of(e, offsets.highWatermark());
            return new Outcome.Refused<>(refusal.fault(), refusal.detail());
        } catch (StorageFailure e) {
            LeaderReplica.Offline refusal = leader.readFailed(e, context);
            return new Outcome.Refused<>(refusal.fault(), refusal.detail());
        }
    }
}
