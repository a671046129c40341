package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Reads from the replicas on this node, whether they lead or follow. Thread-safe. */
record ReplicaReads(
        int self,
        LocalFetchService led,
        PartitionLookup partitions,
        FollowerReplicas followers,
        MetadataImages images,
        Clock clock,
        BrokerMetrics metrics)
        implements FetchService {
    private static final FetchOutcome ASK_LEADER = new FetchOutcome.Rejected(
            Fault.NOT_LEADER, "The replica on this node cannot serve the offset.", PartitionOffsets.UNKNOWN);

    /** Answers the positions of a fetch that are not read from a leader on this node. */
    interface Routing {
        Routing LEADERS = (_, _, _) -> null;

        /** Null if the leader is to be read. */
        @Nullable
        Routed read(FetchPosition position, int maxBytes, boolean atLeastOne);
    }

    /** @param view wakes the fetch when its offsets are no longer those of the outcome */
    record Routed(FetchOutcome outcome, @Nullable FollowerView view) {
        /** Whether waiting gains nothing. */
        boolean isFinal(Isolation isolation) {
            return !(outcome instanceof FetchOutcome.Data data)
                    || (!data.slice().isEmpty() && data.slice().nextOffset() < end(data.offsets(), isolation));
        }

        void register(FetchWaiter waiter) {
            if (view != null && outcome instanceof FetchOutcome.Data data) {
                view.waiters.add(waiter);
                if (!data.offsets().equals(view.offsets())) {
                    waiter.wake();
                }
            }
        }

        void unregister(FetchWaiter waiter) {
            if (view != null) {
                view.waiters.remove(waiter);
            }
        }
    }

    @Override
    public List<FetchOutcome> fetch(FetchRequest request) {
        return led.fetch(pastDeletedGaps(request));
    }

    @Override
    public List<FetchOutcome> fetchLocal(FetchRequest request) {
        return led.fetch(request, (position, maxBytes, atLeastOne) -> {
            FollowerReplica follower = followers.get(position.partition());
            return follower == null
                    ? null
                    : new Routed(readLocalReplica(position, follower, maxBytes, atLeastOne), null);
        });
    }

    @Override
    public List<FetchOutcome> fetchRackAware(FetchRequest request, IntPredicate near) {
        if (!near.test(self)) {
            return led.fetch(pastDeletedGaps(request), (position, _, _) -> toFollower(position, near));
        }
        return led.fetch(pastDeletedGaps(request), (position, maxBytes, atLeastOne) -> {
            int leader = images.current()
                    .partition(position.partition())
                    .map(PartitionImage::leader)
                    .orElse(-1);
            return leader < 0 || leader == self
                    ? null
                    : readFromFollower(position, leader, maxBytes, atLeastOne, request.isolation());
        });
    }

    /** A reader in a gap has missed nothing when retention deletes the gap, so it must not be reset. */
    private FetchRequest pastDeletedGaps(FetchRequest request) {
        return images.current().table(OffsetGaps.TABLE).rows().isEmpty()
                ? request
                : new FetchRequest(
                        request.positions().stream().map(this::pastDeletedGap).toList(),
                        request.minBytes(),
                        request.maxBytes(),
                        request.maxWaitMs(),
                        request.isolation());
    }

    private FetchPosition pastDeletedGap(FetchPosition position) {
        long start = partitions.find(position.partition()) instanceof PartitionLookup.Found.Here(LeaderReplica leader)
                ? leader.offsets().logStartOffset()
                : 0;
        return position.offset() >= 0
                        && position.offset() < start
                        && OffsetGaps.used(images.current(), position.partition(), position.offset(), start) == 0
                ? new FetchPosition(position.partition(), start, position.currentLeaderEpoch(), -1, position.maxBytes())
                : position;
    }

    private @Nullable Routed toFollower(FetchPosition position, IntPredicate near) {
        if (!(partitions.find(position.partition()) instanceof PartitionLookup.Found.Here(LeaderReplica leader))) {
            return null;
        }
        PartitionOffsets offsets = leader.offsets();
        if (leader.offline() != null || !isPlainRead(position, offsets)) {
            return null;
        }
        for (int node : images.current()
                .partition(position.partition())
                .map(PartitionImage::isr)
                .orElse(List.of())) {
            if (near.test(node) && leader.followers().serves(node, position.offset(), clock.nanos())) {
                return redirect(node, offsets);
            }
        }
        return null;
    }

    /** Whether a follower may serve the read. Only the leader may make a consumer reset or truncate. */
    private static boolean isPlainRead(FetchPosition position, PartitionOffsets offsets) {
        return position.offset() >= offsets.logStartOffset()
                && position.offset() <= offsets.highWatermark()
                && position.lastFetchedEpoch() < 0
                && EpochFence.check(position.currentLeaderEpoch(), offsets.leaderEpoch())
                        .isEmpty();
    }

    /** Redirects a consumer to the leader only if the leader will not redirect it back. Otherwise the caller forwards the fetch. */
    private Routed readFromFollower(
            FetchPosition position, int leader, int maxBytes, boolean atLeastOne, Isolation isolation) {
        FollowerReplica follower = followers.get(position.partition());
        Log log = follower == null ? null : follower.followerLog().writable();
        PartitionOffsets offsets = follower == null ? null : follower.view().offsets();
        if (follower == null
                || log == null
                || offsets == null
                || position.offset() < follower.view().announcedStart()) {
            return redirect(leader, PartitionOffsets.UNKNOWN);
        }
        if (isPlainRead(position, offsets)
                && read(log, position.offset(), offsets, maxBytes, atLeastOne, isolation)
                        instanceof FetchOutcome.Data data) {
            // checked last: retention may have deleted the offset, and its aborted transactions, during the read
            if (position.offset() >= log.logStartOffset()) {
                metrics.followerBytes.add(data.slice().sizeBytes());
                return new Routed(data, follower.view());
            }
            data.slice().close();
        }
        return new Routed(ASK_LEADER, null);
    }

    private static Routed redirect(int node, PartitionOffsets offsets) {
        return new Routed(new FetchOutcome.Rejected(Fault.NOT_LEADER, "", offsets, node, false, 0), null);
    }

    @Override
    public boolean hasCopy(TopicPartition partition, long offset) {
        Log log = followedLog(partition);
        return log != null
                && offset >= log.logStartOffset()
                && images.current()
                        .partition(partition)
                        .filter(image -> image.isr().contains(self))
                        .isPresent();
    }

    @Override
    public ByteBuffer readCopy(TopicPartition partition, long offset, long endOffset, int maxBytes) {
        Log log = followedLog(partition);
        if (log == null) {
            return ByteBuffer.allocate(0);
        }
        try (LogSlice slice = log.load(offset, maxBytes, endOffset, maxBytes)) {
            metrics.followerBytes.add(slice.sizeBytes());
            return slice.toBuffer();
        } catch (StorageFailure e) {
            // the caller reads from the leader; the log has noted any damage for repair
            return ByteBuffer.allocate(0);
        }
    }

    private @Nullable Log followedLog(TopicPartition partition) {
        FollowerReplica follower = followers.get(partition);
        return follower == null ? null : follower.followerLog().writable();
    }

    /** Reads below the high watermark, since a follower may truncate anything above it at any time. */
    static FetchOutcome readLocalReplica(
            FetchPosition position, FollowerReplica follower, int maxBytes, boolean atLeastOne) {
        Log log = follower.followerLog().writable();
        if (log == null) {
            return new FetchOutcome.Rejected(
                    Fault.LEADER_NOT_AVAILABLE, "The replica is not following the leader.", PartitionOffsets.UNKNOWN);
        }
        long end = follower.highWatermark();
        PartitionOffsets offsets =
                new PartitionOffsets(log.logStartOffset(), end, end, log.logEndOffset(), follower.leaderEpoch());
        if (position.offset() < offsets.logStartOffset() || position.offset() > offsets.logEndOffset()) {
            return new FetchOutcome.Rejected(
                    Fault.OFFSET_OUT_OF_RANGE, "The replica does not have offset " + position.offset() + ".", offsets);
        }
        return read(log, position.offset(), offsets, maxBytes, atLeastOne, Isolation.READ_UNCOMMITTED);
    }

    private static long end(PartitionOffsets offsets, Isolation isolation) {
        return isolation == Isolation.READ_COMMITTED ? offsets.lastStableOffset() : offsets.highWatermark();
    }

    private static FetchOutcome read(
            Log log, long offset, PartitionOffsets offsets, int maxBytes, boolean atLeastOne, Isolation isolation) {
        long end = end(offsets, isolation);
        LogSlice slice = LogSlice.empty(offset);
        try {
            if (offset < end && (maxBytes > 0 || atLeastOne)) {
                slice = log.read(offset, maxBytes, end, atLeastOne);
            }
            boolean filtered = isolation == Isolation.READ_COMMITTED && !slice.isEmpty();
            return new FetchOutcome.Data(
                    slice, offsets, filtered ? log.abortedIn(slice.baseOffset(), slice.nextOffset()) : List.of());
        } catch (StorageFailure e) {
            slice.close();
            return e instanceof DamagedRecords damage
                    ? DamageRejection.of(damage, offsets.highWatermark()).outcome(PartitionOffsets.UNKNOWN)
                    : new FetchOutcome.Rejected(
                            Fault.STORAGE_OFFLINE, String.valueOf(e.getMessage()), PartitionOffsets.UNKNOWN);
        }
    }
}
