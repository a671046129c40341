package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Fetches from the partitions that this node leads. A fetch that finds too little data parks its (virtual) thread until
 * one of its partitions changes; there is no polling. Thread-safe.
 */
final class LocalFetchService implements FetchService {
    private static final long NANOS_PER_MS = 1_000_000L;

    private final PartitionLookup partitions;
    private final LeaderReplica.Context context;
    private final Clock clock;
    private final BrokerMetrics metrics;
    /** One permit per waiting fetch; a fetch without a permit returns the data available. */
    private final Semaphore waiting;
    /** Memory for remote records in responses. */
    private final MemoryBudget.Account remoteBytes;

    LocalFetchService(
            PartitionLookup partitions, LeaderReplica.Context context, BrokerMetrics metrics, MemoryBudget memory) {
        this.remoteBytes = memory.account(MemoryBudget.Part.REMOTE_RESPONSES);
        this.partitions = partitions;
        this.context = context;
        this.clock = context.clock();
        this.metrics = metrics;
        this.waiting = new Semaphore(context.config().maxFetchWaiters());
    }

    /** One position of a request in progress. */
    private static final class PartitionRead {
        final FetchPosition position;
        final ReplicaReads.Routing routing;

        ReplicaReads.@Nullable Routed routed;

        @Nullable
        LeaderReplica leader;
        /** The offsets at the time of the read; if they differ later, the partition has changed. */
        @Nullable
        PartitionOffsets seen;

        FetchOutcome outcome;

        PartitionRead(FetchPosition position, ReplicaReads.Routing routing) {
            this.routing = routing;
            this.position = position;
            this.outcome = new FetchOutcome.Rejected(Fault.NOT_LEADER, "", PartitionOffsets.UNKNOWN);
        }
    }

    @Override
    public List<FetchOutcome> fetch(FetchRequest request) {
        return fetch(request, ReplicaReads.Routing.LEADERS);
    }

    List<FetchOutcome> fetch(FetchRequest request, ReplicaReads.Routing routing) {
        metrics.fetches.increment();
        int waitMs = Math.clamp(request.maxWaitMs(), 0, context.config().maxWaitMs());
        long startNanos = clock.nanos();
        long deadlineNanos = startNanos + waitMs * NANOS_PER_MS;
        List<PartitionRead> readings = new ArrayList<>(request.positions().size());
        for (FetchPosition position : request.positions()) {
            readings.add(new PartitionRead(position, routing));
        }
        RemoteFetch remote = new RemoteFetch(remoteBytes);
        boolean enough = read(request, readings, remote, deadlineNanos);
        if (!enough && waitMs > 0 && waiting.tryAcquire()) {
            try {
                while (!enough
                        && deadlineNanos - clock.nanos() > 0
                        && !Thread.currentThread().isInterrupted()) {
                    awaitOffsetChange(readings, remote, deadlineNanos);
                    closeAll(readings);
                    remote = new RemoteFetch(remoteBytes);
                    enough = read(request, readings, remote, deadlineNanos)
                            || remote.endsWait(clock.nanos() - startNanos);
                }
            } finally {
                waiting.release();
            }
        }
        List<FetchOutcome> outcomes = new ArrayList<>(readings.size());
        for (PartitionRead reading : readings) {
            outcomes.add(reading.outcome);
            if (reading.outcome instanceof FetchOutcome.Data data) {
                metrics.fetchedBytes.add(data.slice().sizeBytes());
            }
        }
        return outcomes;
    }

    private void awaitOffsetChange(List<PartitionRead> readings, RemoteFetch remote, long deadlineNanos) {
        metrics.fetchWaits.increment();
        FetchWaiter waiter = new FetchWaiter();
        try {
            for (PartitionRead reading : readings) {
                if (reading.routed != null) {
                    reading.routed.register(waiter);
                }
                LeaderReplica leader = reading.leader;
                if (leader != null) {
                    leader.register(waiter);
                    if (!leader.offsets().equals(reading.seen) || leader.offline() != null) {
                        return;
                    }
                }
            }
            remote.await(waiter, deadlineNanos - clock.nanos());
        } finally {
            for (PartitionRead reading : readings) {
                if (reading.routed != null) {
                    reading.routed.unregister(waiter);
                }
                LeaderReplica leader = reading.leader;
                if (leader != null) {
                    leader.unregister(waiter);
                }
            }
        }
    }

    /** Reads all positions once; returns true if the response should be sent. */
    private boolean read(FetchRequest request, List<PartitionRead> readings, RemoteFetch remote, long deadlineNanos) {
        long bytes = 0;
        boolean enough = readings.isEmpty();
        try {
            for (PartitionRead reading : readings) {
                long left = Math.max(0, request.maxBytes() - bytes);
                enough |= readOne(reading, remote, (int) left, bytes == 0, request.isolation(), deadlineNanos);
                if (reading.outcome instanceof FetchOutcome.Data data) {
                    bytes += data.slice().sizeBytes();
                }
            }
        } catch (RuntimeException e) {
            closeAll(readings);
            throw e;
        }
        return enough || bytes >= request.minBytes();
    }

    private static void closeAll(List<PartitionRead> readings) {
        for (PartitionRead reading : readings) {
            if (reading.outcome instanceof FetchOutcome.Data data) {
                data.slice().close();
                reading.outcome = new FetchOutcome.Data(
                        LogSlice.empty(reading.position.offset()), data.offsets(), data.aborted());
            }
        }
    }

    /** Reads one position; returns true if its outcome alone requires a response. */
    private boolean readOne(
            PartitionRead reading,
            RemoteFetch remote,
            int bytesLeft,
            boolean atLeastOne,
            Isolation isolation,
            long deadlineNanos) {
        reading.routed =
                reading.routing.read(reading.position, Math.min(bytesLeft, reading.position.maxBytes()), atLeastOne);
        if (reading.routed != null) {
            reading.leader = null;
            reading.outcome = reading.routed.outcome();
            return reading.routed.isFinal(isolation);
        }
        PartitionLookup.Found found = partitions.find(reading.position.partition());
        if (found instanceof PartitionLookup.Found.Opening opening) {
            found = opened(opening, deadlineNanos);
        }
        if (!(found instanceof PartitionLookup.Found.Here here)) {
            PartitionLookup.Found.NotHere not = found instanceof PartitionLookup.Found.NotHere n
                    ? n
                    : new PartitionLookup.Found.NotHere(Fault.LEADER_NOT_AVAILABLE, "The partition is being opened.");
            reading.leader = null;
            reading.outcome = new FetchOutcome.Rejected(not.fault(), not.detail(), PartitionOffsets.UNKNOWN);
            return true;
        }
        LeaderReplica leader = here.leader();
        if (isWaitingForFollowers(leader, leader.offsets())) {
            long untilNanos = waitEndNanos(leader);
            leader.awaitKnownHighWatermark(untilNanos - deadlineNanos < 0 ? untilNanos : deadlineNanos);
        }
        PartitionOffsets offsets = leader.offsets();
        reading.leader = leader;
        reading.seen = offsets;
        Optional<FetchOutcome> objection = validatePosition(reading.position, leader, offsets, remote);
        if (objection.isPresent()) {
            reading.outcome = objection.get();
            return !reading.outcome.needsStore();
        }
        try {
            return readData(reading, remote, leader, offsets, bytesLeft, atLeastOne, isolation);
        } catch (DamagedRecords e) {
            reading.outcome = DamageRejection.of(e, offsets.highWatermark()).outcome(offsets);
            return true;
        } catch (StorageFailure e) {
            LeaderReplica.Offline offline = leader.offline();
            LeaderReplica.Offline why = offline == null ? leader.readFailed(e, context) : offline;
            reading.outcome = new FetchOutcome.Rejected(why.fault(), why.detail(), offsets);
            return true;
        }
    }

    /** See {@link UnsettledLeader}. */
    private boolean isWaitingForFollowers(LeaderReplica leader, PartitionOffsets offsets) {
        return !leader.inherited().knowsHighWatermark(offsets) && waitEndNanos(leader) - clock.nanos() > 0;
    }

    private long waitEndNanos(LeaderReplica leader) {
        return leader.startNanos() + context.config().highWatermarkWaitMs() * NANOS_PER_MS;
    }

    private PartitionLookup.Found opened(PartitionLookup.Found.Opening opening, long deadlineNanos) {
        try {
            return opening.opened().get(Math.max(0, deadlineNanos - clock.nanos()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // reported as not available
        }
        return opening;
    }

    private Optional<FetchOutcome> validatePosition(
            FetchPosition position, LeaderReplica leader, PartitionOffsets offsets, RemoteFetch remote) {
        LeaderReplica.Offline why = leader.offline();
        if (why != null) {
            return Optional.of(new FetchOutcome.Rejected(why.fault(), why.detail(), offsets));
        }
        Optional<Fault> fence = EpochFence.check(position.currentLeaderEpoch(), offsets.leaderEpoch());
        if (fence.isPresent()) {
            String detail = EpochFence.detail(position.currentLeaderEpoch(), offsets.leaderEpoch());
            return Optional.of(new FetchOutcome.Rejected(fence.get(), detail, offsets));
        }
        if (isWaitingForFollowers(leader, offsets)
                || (leader.inherited().mayHaveLostTail()
                        && position.offset() > leader.inherited().end())) {
            return Optional.of(UnsettledLeader.fetchRejected(offsets));
        }
        if (position.lastFetchedEpoch() >= 0) {
            CompletableFuture<EpochEnd> lookup = RemotePart.endOffsetFor(leader, context, position.lastFetchedEpoch());
            if (lookup.state() != Future.State.SUCCESS) {
                return Optional.of(remote.unfinished(lookup, offsets));
            }
            EpochEnd end = lookup.resultNow();
            if (end.epoch() < 0) {
                return Optional.of(outOfRange(position, offsets));
            }
            if (end.epoch() < position.lastFetchedEpoch() || end.endOffset() < position.offset()) {
                return Optional.of(new FetchOutcome.Diverged(end, offsets));
            }
        }
        if (position.offset() > offsets.logEndOffset() && context.mayBeStaleLeader()) {
            // isolated: another leader may have appended records from here on
            return Optional.of(new FetchOutcome.Rejected(
                    Fault.LEADER_NOT_AVAILABLE,
                    "Offset " + position.offset()
                            + " is beyond the end of the log, and no controller has confirmed recently that this node"
                            + " still leads the partition.",
                    offsets));
        }
        // between high watermark and log end nothing is visible yet, but the offset is valid (as in Kafka)
        return position.offset() < offsets.logStartOffset() || position.offset() > offsets.logEndOffset()
                ? Optional.of(outOfRange(position, offsets))
                : Optional.empty();
    }

    private static FetchOutcome outOfRange(FetchPosition position, PartitionOffsets offsets) {
        return new FetchOutcome.Rejected(
                Fault.OFFSET_OUT_OF_RANGE,
                "Offset " + position.offset() + " is out of range; the log has " + offsets.logStartOffset() + " to "
                        + offsets.logEndOffset() + ".",
                offsets);
    }

    private boolean readData(
            PartitionRead reading,
            RemoteFetch remote,
            LeaderReplica leader,
            PartitionOffsets offsets,
            int bytesLeft,
            boolean atLeastOne,
            Isolation isolation) {
        FetchPosition position = reading.position;
        long end = isolation == Isolation.READ_COMMITTED ? offsets.lastStableOffset() : offsets.highWatermark();
        if (!leader.inherited().knowsHighWatermark(offsets)) {
            end = position.offset() < end ? UnsettledLeader.readableEnd(leader.log(), end) : end;
            if (position.offset() >= end) {
                reading.outcome = UnsettledLeader.endUnknown(offsets);
                return false;
            }
        }
        int bytes = Math.min(position.maxBytes(), bytesLeft);
        if (position.offset() >= end || (bytes == 0 && !atLeastOne)) {
            reading.outcome = new FetchOutcome.Data(LogSlice.empty(position.offset()), offsets, List.of());
            return false;
        }
        long from = position.offset();
        while (true) {
            if (from >= leader.localStart()) {
                reading.outcome = readLocal(leader.log(), from, end, bytes, atLeastOne, isolation, offsets);
                // retention may have deleted the segment or its aborted transactions meanwhile
                if (from >= leader.localStart()) {
                    break;
                }
                closeAll(List.of(reading));
            }
            RemotePart part = RemotePart.of(leader, context);
            long start = part == null ? leader.localStart() : part.log().logStart();
            if (part == null || from < start) {
                reading.outcome = outOfRange(
                        position,
                        new PartitionOffsets(
                                start,
                                offsets.lastStableOffset(),
                                offsets.highWatermark(),
                                offsets.logEndOffset(),
                                offsets.leaderEpoch()));
                return true;
            }
            reading.outcome = remote.read(part, from, end, bytes, atLeastOne, isolation, offsets);
            from = part.log().remoteEnd();
            if (!(reading.outcome instanceof FetchOutcome.Data gap
                    && gap.slice().isEmpty()
                    && gap.slice().nextOffset() == from)) {
                break;
            }
        }
        // a slice ends with its segment or object: the next one already has more, so waiting gains nothing
        return reading.outcome instanceof FetchOutcome.Data data
                && data.hasRecords()
                && data.slice().nextOffset() < end;
    }

    private static FetchOutcome readLocal(
            Log log,
            long from,
            long end,
            int bytes,
            boolean atLeastOne,
            Isolation isolation,
            PartitionOffsets offsets) {
        LogSlice slice = log.read(from, bytes, end, atLeastOne);
        try {
            List<AbortedTransaction> aborted = isolation == Isolation.READ_COMMITTED && !slice.isEmpty()
                    ? log.abortedIn(slice.baseOffset(), slice.nextOffset())
                    : List.of();
            return new FetchOutcome.Data(slice, offsets, aborted);
        } catch (RuntimeException e) {
            slice.close();
            throw e;
        }
    }
}
