package io.jofka.node.broker.replica;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.replica.proto.ReplicaFetchRequest;
import io.jofka.node.broker.replica.proto.ReplicaFetchResponse;
import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.broker.replica.proto.ReplicaPosition;
import io.jofka.node.common.Clock;
import io.jofka.node.common.DeferredWork;
import io.jofka.node.common.Network;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.partition.LeaderEvent.Joining;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Serves followers of the partitions that this node leads, up to the log end. Replicas that are being moved may receive
 * less than is available (see {@link #limit}). Parks its (virtual) thread; thread-safe.
 */
final class FollowerFetchHandler {

    private static final int MAX_POSITIONS = 200_000;
    private static final int MAX_WAIT_MS = 10_000;
    private static final int MAX_BYTES = 32 << 20;
    private static final int HELD_MS = 20;
    private static final int ASK_MS = 1_000;
    private static final long NANOS_PER_MS = 1_000_000L;
    /** How long a leader that may lack its end waits for an electable replica before it continues with others. */
    private static final long COMPARISON_NANOS = 30_000 * NANOS_PER_MS;

    private static final int BULK_BYTES = 32 << 10;
    private static final long LINGER_NANOS = 3 * NANOS_PER_MS;

    private final PartitionLookup partitions;
    private final MetadataImages images;
    private final BrokerContext context;
    private final Clock clock;
    private final ReplicaThrottle throttle = new ReplicaThrottle();
    /** Followers whose last response was large and contained everything available. */
    private final Set<Integer> busy = ConcurrentHashMap.newKeySet();

    private final LongConsumer pause;

    private volatile TrafficListener traffic = TrafficListener.NO_OP;

    FollowerFetchHandler(PartitionLookup partitions, MetadataImages images, BrokerContext context) {
        this(partitions, images, context, LockSupport::parkNanos);
    }

    /** @param pause waits for the given number of nanoseconds */
    FollowerFetchHandler(PartitionLookup partitions, MetadataImages images, BrokerContext context, LongConsumer pause) {
        this.pause = pause;
        this.partitions = partitions;
        this.images = images;
        this.context = context;
        this.clock = context.clock();
    }

    void serve(Network net) {
        net.serve(Network.Call.REPLICA, (from, bytes) -> CompletableFuture.completedFuture(response(from, bytes)));
    }

    /** Sets the listener for traffic to followers. */
    void setTrafficListener(TrafficListener by) {
        traffic = by;
    }

    /** Limits the total rate for replicas that are being moved away from here and are not in sync yet. */
    void limit(long bytesPerSecond) {
        throttle.setRate(bytesPerSecond, clock.nanos());
    }

    private boolean isThrottled(int follower, TopicPartition partition) {
        return throttle.isLimited()
                && images.current()
                        .partition(partition)
                        .filter(found -> found.adding().contains(follower)
                                && !found.isr().contains(follower))
                        .isPresent();
    }

    private byte[] response(int from, byte[] bytes) {
        ReplicaFetchRequest request = parse(bytes);
        UUID incarnation = new UUID(request.getIncarnationHigh(), request.getIncarnationLow());
        if (isOtherIncarnation(from, incarnation)) {
            return rejection(request.getPositionsCount());
        }
        context.updateDiskSpace(from, request.getHasRoom());
        DeferredWork.collect(() -> acknowledge(from, incarnation, request));
        linger(from, request);
        return waitForRecords(from, request);
    }

    private static ReplicaFetchRequest parse(byte[] bytes) {
        ReplicaFetchRequest request;
        try {
            request = ReplicaFetchRequest.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("invalid replica request: " + e.getMessage(), e);
        }
        if (request.getPositionsCount() > MAX_POSITIONS
                || request.getMaxBytes() < 1
                || request.getMaxPartitionBytes() < 1) {
            throw new IllegalArgumentException("replica request out of range");
        }
        return request;
    }

    /** A position tells the leader how much of the log its follower has. */
    private void acknowledge(int from, UUID incarnation, ReplicaFetchRequest request) {
        boolean mayJoin = images.current().node(from).filter(NodeImage::fenced).isEmpty();
        for (ReplicaPosition position : request.getPositionsList()) {
            if (!(partitions.find(partition(position)) instanceof PartitionLookup.Found.Here(LeaderReplica leader))) {
                continue;
            }
            if (mustWait(from, leader)) {
                continue;
            }
            ReplicaFetchResult error = PositionCheck.validate(position, leader);
            if (error != null) {
                if (!error.hasRefused() && (position.getKeepsCommitted() || position.getKeepsLongerLog())) {
                    if (isElectable(from, leader)) {
                        resign(leader, from, position.getKeepsCommitted());
                    } else if (error.getDiverged().getNothingCommitted()) {
                        // it has all that this leader began with, and can take over once it is in sync
                        long commonEnd = error.getDiverged().getEndOffset();
                        Joining joining = mayJoin ? Joining.TO_TAKE_OVER : Joining.NOT_YET;
                        leader.step(fetched(from, incarnation, position, commonEnd, joining));
                    }
                }
                continue;
            }
            if (leader.inherited().mayHaveLostTail() && isElectable(from, leader)) {
                leader.inherited().endCompared();
            }

            leader.followers().fetched(from, position.getOffset(), position.getCompactedTo(), clock.nanos());
            leader.followers()
                    .readableFrom(
                            from,
                            position.hasReadable() ? position.getReadable().getStart() : Long.MAX_VALUE);
            leader.followers()
                    .countSettledFetch(
                            from, !position.getDoubtful() && leader.inherited().knowsHighWatermark(leader.offsets()));
            // a throttled replica must not count as in sync: acknowledgements would wait for it
            if (!isThrottled(from, leader.partition()) || throttle.available(clock.nanos()) > 0) {
                Joining joining = mayJoin && !awaitsHandover(from, leader) ? Joining.WHEN_CAUGHT_UP : Joining.NOT_YET;
                leader.step(fetched(from, incarnation, position, position.getOffset(), joining));
            }
        }
    }

    /** Completing a move at once could remove the previous leader before it knows the outcome of its last appends. */
    private boolean awaitsHandover(int follower, LeaderReplica leader) {
        return clock.nanos() - leader.startNanos() < OrphanedAppends.HANDOVER_NANOS
                && images.current()
                        .partition(leader.partition())
                        .filter(image -> image.adding().contains(follower)
                                && !leader.followers().leavingKnowOutcomes(image))
                        .isPresent();
    }

    private LeaderEvent<LeaderCommand> fetched(
            int from, UUID incarnation, ReplicaPosition position, long offset, Joining joining) {
        return new LeaderEvent.FollowerFetched<>(
                from, incarnation, position.getLeaderEpoch(), offset, clock.nanos(), joining, position.getLogStart());
    }

    /** Delays a follower that is not electable: its fetches could commit records before a longer log is found. */
    private boolean mustWait(int follower, LeaderReplica leader) {
        return leader.inherited().mayHaveLostTail()
                && clock.nanos() - leader.startNanos() < COMPARISON_NANOS
                && !isElectable(follower, leader);
    }

    private boolean isElectable(int follower, LeaderReplica leader) {
        return images.current()
                .partition(leader.partition())
                .filter(image -> image.isElectable(follower))
                .isPresent();
    }

    /** Safe even if the follower's further records are not committed, since an electable replica has all that are. */
    private void resign(LeaderReplica leader, int follower, boolean committed) {
        String why = "node " + follower
                + (committed ? " has committed records that this log has lost" : " has a longer log");
        leader.followers().markLongerLog(follower);
        if (committed) {
            context.storageFailed(leader.partition(), new StorageFailure(StorageFailure.Scope.PARTITION, why));
        } else {
            context.reportResignation(leader.partition(), why);
        }
        leader.fail(committed ? Fault.STORAGE_OFFLINE : Fault.LEADER_NOT_AVAILABLE, "The leader resigns: " + why + ".");
    }

    /** Returns the response as soon as it has data or a state change, or when the request's wait is over. */
    private byte[] waitForRecords(int from, ReplicaFetchRequest request) {
        long deadlineNanos = clock.nanos() + Math.clamp(request.getMaxWaitMs(), 0, MAX_WAIT_MS) * NANOS_PER_MS;
        while (true) {
            List<LeaderReplica> registered = new ArrayList<>();
            FetchWaiter waiter = new FetchWaiter(!rack(from).isEmpty());
            ReplicaFetchResponse.Builder response = ReplicaFetchResponse.newBuilder();
            Read read;
            try {
                read = read(from, request, response, registered, waiter);
                if (!read.shouldRespond()
                        && deadlineNanos - clock.nanos() > 0
                        && !Thread.currentThread().isInterrupted()) {
                    // checks again soon: a newer image may show a throttled replica as in sync
                    long heldMs = Math.min(throttle.waitMs(clock.nanos()), HELD_MS);
                    long left = deadlineNanos - clock.nanos();
                    waiter.await(heldMs == 0 ? left : Math.min(heldMs * NANOS_PER_MS, left));
                    continue;
                }
            } finally {
                registered.forEach(leader -> leader.unregister(waiter));
            }
            byte[] sent = response.build().toByteArray();
            if (sent.length >= BULK_BYTES && read.reachedLogEnds()) {
                busy.add(from);
            } else {
                busy.remove(from);
            }
            return sent;
        }
    }

    /**
     * Under load there is always something to send, and a round trip costs both sides more than the batches in it. So a
     * follower whose last response was large and complete also gets the batches of the next few milliseconds. This
     * delays no acknowledgement: the follower's offsets are already processed, and a follower that has caught up gets
     * the next batch immediately.
     */
    private void linger(int from, ReplicaFetchRequest request) {
        if (request.getMaxWaitMs() > 0
                && busy.contains(from)
                && request.getPositionsList().stream().anyMatch(this::isBehind)) {
            pause.accept(LINGER_NANOS);
        }
    }

    private boolean isBehind(ReplicaPosition position) {
        return partitions.find(partition(position)) instanceof PartitionLookup.Found.Here here
                && position.getOffset() < here.leader().offsets().logEndOffset();
    }

    /**
     * Whether the request comes from an earlier incarnation of the node, or from one that this node does not know yet.
     */
    private boolean isOtherIncarnation(int node, UUID incarnation) {
        return images.current()
                .node(node)
                .filter(known -> !known.incarnation().equals(incarnation))
                .isPresent();
    }

    private static byte[] rejection(int positions) {
        ReplicaFetchResult no = ReplicaFetchResult.newBuilder()
                .setRefused("another incarnation of the node is registered")
                .build();
        return ReplicaFetchResponse.newBuilder()
                .addAllParts(Collections.nCopies(positions, no))
                .build()
                .toByteArray();
    }

    private static TopicPartition partition(ReplicaPosition position) {
        return new TopicPartition(new UUID(position.getTopicHigh(), position.getTopicLow()), position.getPartition());
    }

    /**
     * Result of reading a request's positions.
     *
     * @param shouldRespond whether to send the response immediately
     * @param reachedLogEnds whether no partition has more than was read
     */
    private record Read(boolean shouldRespond, boolean reachedLogEnds) {}

    /** Reads all positions and registers the waiter with their partitions. */
    private Read read(
            int from,
            ReplicaFetchRequest request,
            ReplicaFetchResponse.Builder response,
            List<LeaderReplica> registered,
            FetchWaiter waiter) {
        boolean something = false;
        boolean everything = true;
        int most = Math.min(request.getMaxBytes(), MAX_BYTES);
        int left = most;
        boolean hasRack = !rack(from).isEmpty();
        for (ReplicaPosition position : request.getPositionsList()) {
            ReplicaFetchResult.Builder part = ReplicaFetchResult.newBuilder();
            if (partitions.find(partition(position)) instanceof PartitionLookup.Found.Here(LeaderReplica leader)
                    && !mustWait(from, leader)) {
                leader.register(waiter);
                registered.add(leader);
                boolean limited = isThrottled(from, leader.partition());
                boolean held = limited && throttle.available(clock.nanos()) == 0;
                ByteBudget budget = held
                        ? ByteBudget.NONE
                        : new ByteBudget(Math.min(left, request.getMaxPartitionBytes()), left, left == most);
                long sent = tryReadPartition(from, position, leader, budget, part);
                if (sent > 0) {
                    traffic.replicated(
                            leader.partition(), from, sent, part.getBatches().size());
                }
                if (limited) {
                    throttle.consume(part.getBatches().size(), clock.nanos());
                }
                something |= hasRack && allowReads(from, position, leader, part);
                everything &= position.getOffset() + sent >= part.getLogEnd();
            } else {
                part.setRefused("this node does not lead the partition or is not ready yet");
            }
            if (part.hasRestart() && left == 0) {
                // producer snapshots can be large
                part.setRefused("the response is full");
            }
            int size =
                    part.getBatches().size() + part.getRestart().getProducers().size();
            left = Math.max(0, left - size);
            boolean rejected = part.getOutcomeCase() == ReplicaFetchResult.OutcomeCase.REFUSED;
            something |= size > 0 || (part.getOutcomeCase() != ReplicaFetchResult.OutcomeCase.BATCHES && !rejected);
            // a deletion of records waits for the follower
            something |= !rejected && position.getLogStart() < part.getLogStart();
            response.addParts(part);
        }
        // a response of rejections only is sent immediately, so that the follower checks its image
        return new Read(
                something
                        || response.getPartsList().stream()
                                .allMatch(part -> part.getOutcomeCase() == ReplicaFetchResult.OutcomeCase.REFUSED),
                everything);
    }

    private String rack(int node) {
        return images.current().node(node).map(NodeImage::rack).orElse("");
    }

    /** Lets the follower serve its rack; returns whether it has yet to learn the high watermark. */
    private boolean allowReads(
            int from, ReplicaPosition position, LeaderReplica leader, ReplicaFetchResult.Builder part) {
        PartitionOffsets offsets = leader.offsets();
        boolean wanted = images.current()
                .partition(leader.partition())
                .filter(image -> image.isr().contains(from) && !rack(from).equals(rack(image.leader())))
                .isPresent();
        if (!wanted
                || !part.hasBatches()
                || offsets.leaderEpoch() != position.getLeaderEpoch()
                || !leader.inherited().knowsHighWatermark(offsets)
                || context.mayBeStaleLeader()) {
            return false;
        }
        part.setHighWatermark(offsets.highWatermark()).setLastStable(offsets.lastStableOffset());
        return position.hasReadable() && position.getReadable().getEnd() < offsets.highWatermark();
    }

    /**
     * How much of a partition a response takes. One batch may be larger than {@code bytes} if it fits into the rest of
     * the response, or if the response is still empty.
     */
    private record ByteBudget(int bytes, int left, boolean first) {
        static final ByteBudget NONE = new ByteBudget(0, 0, false);
    }

    /**
     * Returns the number of records in the part. A fault affects only this partition: the rest of the response is sent.
     */
    private long tryReadPartition(
            int from,
            ReplicaPosition position,
            LeaderReplica leader,
            ByteBudget budget,
            ReplicaFetchResult.Builder part) {
        try {
            if (position.hasCompactedTo()) {
                long followers = images.current()
                        .partition(leader.partition())
                        .map(leader.followers()::compactedTo)
                        .orElse(0L);
                part.setCompactedTo(Math.min(followers, leader.log().integrity().compactedTo()));
            }
            return readPartition(position, leader, budget, part);
        } catch (DamagedRecords e) {
            // no refusal: the follower would pause between the fetches of all its partitions
            resignIfUncommittedLoss(leader, from, e);
            return 0;
        } catch (StorageFailure e) {
            context.storageFailed(leader.partition(), e);
            leader.fail(Fault.STORAGE_OFFLINE, "A read of the partition failed: " + e.getMessage());
        } catch (RuntimeException e) {
            context.reportBug(leader.partition(), e);
            leader.fail(Fault.INTERNAL, "A read of the partition failed with an internal error: " + e);
        }
        part.setRefused("the leader's storage failed");
        return 0;
    }

    /** Records that were damaged before any follower got them were not committed: a follower can lead without them. */
    private void resignIfUncommittedLoss(LeaderReplica leader, int follower, DamagedRecords damage) {
        if (damage.range().lost()
                && damage.range().toOffset() > leader.offsets().highWatermark()
                && isElectable(follower, leader)) {
            leader.followers().markLongerLog(follower);
            context.storageFailed(leader.partition(), damage);
            leader.fail(Fault.STORAGE_OFFLINE, "The leader resigns: " + damage.getMessage());
        }
    }

    private long readPartition(
            ReplicaPosition position, LeaderReplica leader, ByteBudget budget, ReplicaFetchResult.Builder part) {
        PartitionOffsets offsets = leader.offsets();
        part.setLogStart(offsets.logStartOffset())
                .setHighWatermark(offsets.highWatermark())
                .setLogEnd(offsets.logEndOffset());
        ReplicaFetchResult error = PositionCheck.validate(position, leader);
        if (error != null) {
            part.mergeFrom(error);
            return 0;
        }
        if (position.getDoubtful()
                && images.current()
                        .partition(leader.partition())
                        .filter(leader.followers()::addedHaveFetched)
                        .isPresent()) {
            agreedEpoch(leader).ifPresent(part::setAgreedEpoch);
        }
        part.setBatches(ByteString.EMPTY);
        if (position.getOffset() >= offsets.logEndOffset() || (budget.left() == 0 && !budget.first())) {
            return 0;
        }
        int largest = budget.first() ? Integer.MAX_VALUE : budget.left();
        try (LogSlice slice =
                leader.log().load(position.getOffset(), budget.bytes(), offsets.logEndOffset(), largest)) {
            if (position.getOffset() < leader.localStart()) {
                // retention has just deleted the offset, and later batches would leave a gap
                return 0;
            }
            part.setBatches(UnsafeByteOperations.unsafeWrap(slice.toBuffer()));
            part.setAgeMs(Math.max(0, clock.wallMs() - leader.log().writtenMs(slice.baseOffset(), slice.nextOffset())));
            return slice.nextOffset() - position.getOffset();
        }
    }

    private static OptionalInt agreedEpoch(LeaderReplica leader) {
        return leader.query(owner -> owner.machine().agreedPartitionEpoch())
                .completeOnTimeout(OptionalInt.empty(), ASK_MS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> OptionalInt.empty())
                .join();
    }
}
