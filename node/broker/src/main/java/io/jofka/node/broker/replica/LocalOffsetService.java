package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Retention;
import io.jofka.node.common.Timeouts;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.SegmentInfo;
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
        return withLeader(
                partition,
                currentLeaderEpoch,
                (leader, offsets) -> leader.inherited().knowsHighWatermark(offsets)
                        ? new Outcome.Ok<>(offsets)
                        : UnsettledLeader.lookupRejected());
    }

    @Override
    public Outcome<TimestampedOffset> find(
            TopicPartition partition, Query query, Isolation isolation, int currentLeaderEpoch) {
        if ((query instanceof Query.AtTime || query instanceof Query.MaxTimestamp) && !awaitLogStart(partition)) {
            return new Outcome.Rejected<>(Fault.LEADER_NOT_AVAILABLE, "The leader is deleting records.");
        }
        return withLeader(partition, currentLeaderEpoch, (leader, offsets) -> {
            long end = isolation == Isolation.READ_COMMITTED ? offsets.lastStableOffset() : offsets.highWatermark();
            Outcome<TimestampedOffset> outcome = await(find(leader, query, offsets, end));
            boolean dependsOnEnd = switch (query) {
                case Query.Earliest _, Query.Tiered _ -> false;
                case Query.Latest _, Query.MaxTimestamp _, Query.Retained _ -> true;
                case Query.AtTime _ ->
                    outcome instanceof Outcome.Ok<TimestampedOffset>(var found) && found.offset() < 0;
            };
            return dependsOnEnd && !leader.inherited().knowsHighWatermark(offsets)
                    ? UnsettledLeader.lookupRejected()
                    : outcome;
        });
    }

    /** Until the local log has the start of a new pointer, a search could find deleted records. False on a timeout. */
    private boolean awaitLogStart(TopicPartition partition) {
        return !(partitions.find(partition) instanceof PartitionLookup.Found.Here(LeaderReplica leader))
                || leader.offline() != null
                || leader.tier().logStart() <= leader.localStart()
                || await(leader.query(_ -> true)) instanceof Outcome.Ok<Boolean>;
    }

    private CompletableFuture<TimestampedOffset> find(
            LeaderReplica leader, Query query, PartitionOffsets offsets, long end) {
        TimestampedOffset local = switch (query) {
            case Query.Earliest _ -> withEpoch(leader, offsets.logStartOffset());
            case Query.Latest _ -> new TimestampedOffset(end, -1, offsets.leaderEpoch());
            case Query.MaxTimestamp _ -> leader.log().maxTimestamp(end).orElse(NONE);
            case Query.AtTime at ->
                leader.log().findByTimestamp(at.timestampMs(), end).orElse(NONE);
            case Query.Retained(var limits) ->
                new TimestampedOffset(
                        leader.log().firstRetained(limits, context.clock().wallMs(), end), -1, -1);
            case Query.Tiered.EARLIEST_LOCAL ->
                withEpoch(leader, Math.max(leader.localStart(), offsets.logStartOffset()));
            case Query.Tiered.LATEST_REMOTE ->
                leader.remote()
                        .filter(RemoteLog::hasRecords)
                        .map(log -> new TimestampedOffset(
                                log.remoteEnd() - 1, -1, log.manifest().lastEpoch()))
                        .orElse(NONE);
            case Query.Tiered.EARLIEST_PENDING ->
                leader.remote()
                        .map(log -> withEpoch(leader, Math.max(log.remoteEnd(), offsets.logStartOffset())))
                        .orElse(NONE);
        };
        RemoteLog uploaded = leader.remote().filter(RemoteLog::hasRecords).orElse(null);
        if (uploaded != null && query instanceof Query.Retained(var limits)) {
            return firstRetained(leader, uploaded, limits, local.offset());
        }
        RemotePart remote = RemotePart.of(leader, context);
        if (remote == null) {
            return CompletableFuture.completedFuture(local);
        }
        return switch (query) {
            case Query.Earliest _ ->
                CompletableFuture.completedFuture(
                        new TimestampedOffset(remote.log().logStart(), -1, remote.epochAtStart()));
            case Query.MaxTimestamp _ -> remote.maxTimestamp(end, local);
            case Query.AtTime at -> remote.findByTimestamp(at.timestampMs(), end, local);
            case Query.Latest _, Query.Tiered _, Query.Retained _ -> CompletableFuture.completedFuture(local);
        };
    }

    /** The objects decide, even about records that are also local. The segments count only once all objects have expired. */
    private CompletableFuture<TimestampedOffset> firstRetained(
            LeaderReplica leader, RemoteLog uploaded, Retention limits, long local) {
        // a segment that is partly uploaded counts in full, which can only raise the result
        long pendingBytes = leader.log().segments().stream()
                .filter(segment -> segment.endOffset() > uploaded.remoteEnd())
                .mapToLong(SegmentInfo::sizeBytes)
                .sum();
        return context.remoteReads()
                .firstRetained(uploaded, limits, context.clock().wallMs(), pendingBytes)
                .thenApply(start ->
                        new TimestampedOffset(start < uploaded.remoteEnd() ? start : Math.max(start, local), -1, -1));
    }

    /** Only lookups that need the object store have to wait, or can fail. */
    private <T> Outcome<T> await(CompletableFuture<T> lookup) {
        try {
            int waitMs = Math.min(FetchService.REMOTE_WAIT_MS, context.config().maxWaitMs());
            Timeouts.await(lookup, TimeUnit.MILLISECONDS.toNanos(waitMs));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return switch (lookup.state()) {
            case SUCCESS -> new Outcome.Ok<>(lookup.resultNow());
            case FAILED -> new Outcome.Rejected<>(Fault.REMOTE_UNAVAILABLE, RemotePart.detail(lookup));
            case RUNNING, CANCELLED ->
                new Outcome.Rejected<>(Fault.REMOTE_UNAVAILABLE, FetchService.FetchOutcome.LOADING);
        };
    }

    @Override
    public void awaitAcknowledged(List<TopicPartition> wanted) {
        // all ends first: otherwise each partition would wait for a flush that began after that of the previous one
        Map<LeaderReplica, Long> ends = new LinkedHashMap<>();
        for (TopicPartition partition : wanted) {
            if (partitions.find(partition) instanceof PartitionLookup.Found.Here here) {
                ends.put(here.leader(), here.leader().earlyAcks().unflushedEnd());
            }
        }
        long deadlineNanos = context.clock().nanos() + FLUSH_WAIT_NANOS;
        ends.forEach((leader, end) -> leader.awaitHighWatermark(end, deadlineNanos));
    }

    /** Adds the leader epoch of the local batch at an offset, or the current one if there is none. */
    private static TimestampedOffset withEpoch(LeaderReplica leader, long offset) {
        AtomicInteger epoch = new AtomicInteger(leader.offsets().leaderEpoch());
        leader.log().scan(offset, header -> {
            epoch.set(header.leaderEpoch());
            return false;
        });
        return new TimestampedOffset(offset, -1, epoch.get());
    }

    @Override
    public Outcome<EpochEnd> endOffsetFor(TopicPartition partition, int leaderEpoch, int currentLeaderEpoch) {
        return withLeader(
                partition,
                currentLeaderEpoch,
                (leader, offsets) -> leader.inherited().awaitsComparison()
                        ? UnsettledLeader.lookupRejected()
                        : leaderEpoch > offsets.leaderEpoch()
                                ? new Outcome.Ok<>(new EpochEnd(-1, -1))
                                : await(RemotePart.endOffsetFor(leader, context, leaderEpoch)));
    }

    @Override
    public CompletableFuture<Outcome<Long>> deleteRecords(TopicPartition partition, long beforeOffset) {
        return deleteRecords(partitions.find(partition), beforeOffset);
    }

    private CompletableFuture<Outcome<Long>> deleteRecords(PartitionLookup.Found found, long beforeOffset) {
        return switch (found) {
            case PartitionLookup.Found.Opening o -> o.opened().thenCompose(later -> deleteRecords(later, beforeOffset));
            case PartitionLookup.Found.NotHere n -> rejected(n.fault(), n.detail());
            case PartitionLookup.Found.Here h -> {
                PartitionSettings settings = h.leader().settings();
                if (CopyEpochs.isCopy(h.leader().offsets().leaderEpoch())) {
                    yield rejected(
                            Fault.POLICY_VIOLATION,
                            "The topic is a read-only copy that a link keeps. Promote it first, or delete the records at the source.");
                }
                if (settings.log().compact() && !settings.log().delete()) {
                    yield rejected(
                            Fault.POLICY_VIOLATION,
                            "Records of a topic with cleanup.policy=compact cannot be deleted.");
                }
                if (beforeOffset < -1) {
                    yield rejected(Fault.OFFSET_OUT_OF_RANGE, "Records before " + beforeOffset + " cannot be deleted.");
                }
                PartitionOffsets offsets = h.leader().offsets();
                if (!h.leader().inherited().knowsHighWatermark(offsets)
                        && (beforeOffset == -1 || beforeOffset > offsets.highWatermark())) {
                    yield CompletableFuture.completedFuture(UnsettledLeader.lookupRejected());
                }
                yield h.leader().deleteRecords(beforeOffset);
            }
        };
    }

    private static CompletableFuture<Outcome<Long>> rejected(Fault fault, String detail) {
        return CompletableFuture.completedFuture(new Outcome.Rejected<>(fault, detail));
    }

    private <T> Outcome<T> withLeader(
            TopicPartition partition,
            int currentLeaderEpoch,
            BiFunction<LeaderReplica, PartitionOffsets, Outcome<T>> look) {
        return switch (partitions.find(partition)) {
            case PartitionLookup.Found.Opening o ->
                new Outcome.Rejected<>(Fault.LEADER_NOT_AVAILABLE, "The partition is being opened.");
            case PartitionLookup.Found.NotHere n -> new Outcome.Rejected<>(n.fault(), n.detail());
            case PartitionLookup.Found.Here h -> runLookup(h.leader(), currentLeaderEpoch, look);
        };
    }

    private <T> Outcome<T> runLookup(
            LeaderReplica leader,
            int currentLeaderEpoch,
            BiFunction<LeaderReplica, PartitionOffsets, Outcome<T>> look) {
        LeaderReplica.@Nullable Offline why = leader.offline();
        if (why != null) {
            return new Outcome.Rejected<>(why.fault(), why.detail());
        }
        PartitionOffsets offsets = leader.offsets();
        Optional<Fault> fence = EpochFence.check(currentLeaderEpoch, offsets.leaderEpoch());
        if (fence.isPresent()) {
            return new Outcome.Rejected<>(fence.get(), EpochFence.detail(currentLeaderEpoch, offsets.leaderEpoch()));
        }
        try {
            return look.apply(leader, offsets);
        } catch (DamagedRecords e) {
            DamageRejection rejection = DamageRejection.of(e, offsets.highWatermark());
            return new Outcome.Rejected<>(rejection.fault(), rejection.detail());
        } catch (StorageFailure e) {
            LeaderReplica.Offline rejection = leader.readFailed(e, context);
            return new Outcome.Rejected<>(rejection.fault(), rejection.detail());
        }
    }
}
