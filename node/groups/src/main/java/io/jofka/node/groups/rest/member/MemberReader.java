package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.broker.FetchService.FetchOutcome.Rejected;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupResponse.ConsumerHeartbeatResult;
import io.jofka.node.records.read.MultiPartitionReader;
import io.jofka.node.records.read.MultiPartitionReader.DeletedRange;
import io.jofka.node.records.read.MultiPartitionReader.Unavailable;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordSink;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads the next records from the partitions of a member. While there are none, it waits for new records and for a new
 * assignment at the same time, and applies the new assignment. Thread-safe; blocks.
 */
record MemberReader(MultiPartitionReader reader, MemberCalls calls, InterruptibleFetch newRecords, Clock clock) {
    /**
     * Maximum time that the coordinator holds a heartbeat. During this time, it considers the member alive even if its
     * client has disconnected.
     */
    private static final int LISTEN_MS = 10_000;
    /**
     * Pause before the next heartbeat if the last one was answered early without a change: another request of the
     * member may be in progress.
     */
    private static final int PAUSE_MS = 500;

    /** The result of a read, without the records. */
    record Page(int records, boolean atEnd, List<DeletedRange> lags, List<Unavailable> unavailable) {}

    /**
     * Reads at most one page of records. Returns without records if the member's partitions change. {@code
     * withoutPosition} are partitions that currently have no position. Throws a problem if none of the member's
     * partitions can be read.
     *
     * @param rebalance takes a new assignment, and returns the partitions without a position
     */
    Page read(
            MemberSession session,
            List<Unavailable> withoutPosition,
            ReadOptions options,
            RecordSink sink,
            Supplier<List<Unavailable>> rebalance) {
        long deadline = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(options.waitMs());
        List<Unavailable> missing = withoutPosition;
        boolean changed = false;
        boolean listens = true;
        while (true) {
            CallerAccess caller = CallerAccess.current();
            caller.requireValid();
            // a member over its quota reads nothing, but its heartbeats continue
            long pauseMs =
                    Math.ceilDiv(caller.delayNanos(QuotaKey.CONSUMER_BYTE_RATE), TimeUnit.MILLISECONDS.toNanos(1));
            List<Position> positions = pauseMs > 0 ? new ArrayList<>() : session.rotatedPositions();
            Page page = pauseMs > 0
                    ? new Page(0, false, List.of(), missing)
                    : readPage(session, positions, options, sink, missing);
            int leftMs = (int) TimeUnit.NANOSECONDS.toMillis(deadline - clock.nanos());
            boolean done = page.records() > 0 || changed || !page.lags().isEmpty();
            if (done || leftMs <= 0 || Thread.currentThread().isInterrupted()) {
                return page;
            }
            int waitMs =
                    (int) Math.min(pauseMs > 0 ? Math.min(pauseMs, leftMs) : leftMs, listens ? LISTEN_MS : PAUSE_MS);
            CompletableFuture<Outcome<ConsumerHeartbeatResult>> heartbeat =
                    listens && session.isMember() ? calls.awaitChange(session, waitMs) : new CompletableFuture<>();
            positions.removeIf(position -> position.rejected() != null);
            newRecords.await(positions, options.isolation(), heartbeat, waitMs);
            listens = !heartbeat.isDone();
            if (heartbeat.isDone() && calls.applyHeartbeat(session, heartbeat.join())) {
                PartitionSet oldAssignment = session.assigned();
                missing = rebalance.get();
                changed = !session.assigned().equals(oldAssignment);
                listens = true;
            } else if (session.withoutPosition().size() > missing.size()) {
                // their offsets were pending
                missing = calls.initializePositions(session);
            }
        }
    }

    private Page readPage(
            MemberSession session,
            List<Position> positions,
            ReadOptions options,
            RecordSink sink,
            List<Unavailable> missing) {
        ReadOptions withoutWait = options.withWait(0).of(session.memberId().group());
        MultiPartitionReader.Result result = reader.read(positions, withoutWait, sink);
        List<DeletedRange> lags = new ArrayList<>(result.deletedRanges());
        // A member that starts at the beginning of a log did not miss the records deleted earlier.
        lags.removeIf(lag -> lag.fromOffset() == 0 && session.isFresh(lag.position()));
        positions.stream()
                .filter(position -> position.isAtEnd(options.isolation()))
                .forEach(session::sawEnd);
        List<Unavailable> unavailable = new ArrayList<>(missing);
        boolean truncated = false;
        for (Unavailable partition : result.unavailable()) {
            if (isTruncated(partition.position()) && reset(session, partition.position(), options.isolation(), lags)) {
                truncated = true;
            } else {
                unavailable.add(partition);
            }
        }
        if (truncated && result.records() == 0) {
            Page next = readPage(session, positions, options, sink, missing);
            lags.addAll(next.lags());
            return new Page(next.records(), next.atEnd(), lags, next.unavailable());
        }
        int partitions = positions.size() + missing.size();
        if (partitions > 0 && unavailable.size() == partitions && result.records() == 0) {
            throw new ProblemException(unavailable.getFirst().problem());
        }
        boolean atEnd = session.withoutPosition().size() <= missing.size()
                && positions.stream().allMatch(position -> position.isAtEnd(options.isolation()));
        return new Page(result.records(), atEnd, lags, unavailable);
    }

    /** Whether the log was truncated below the position. */
    private static boolean isTruncated(Position position) {
        Rejected rejected = position.rejected();
        return rejected != null
                && rejected.fault() == Fault.OFFSET_OUT_OF_RANGE
                && rejected.offsets().logEndOffset() >= 0
                && position.next() > rejected.offsets().logEndOffset();
    }

    private static boolean reset(
            MemberSession session, Position position, Isolation isolation, List<DeletedRange> lags) {
        long oldPosition = position.next();
        long newPosition = switch (session.reset()) {
            case EARLIEST -> position.offsets().logStartOffset();
            case LATEST -> Position.end(position.offsets(), isolation);
            case NONE -> oldPosition;
        };
        if (newPosition != oldPosition) {
            session.set(position.partition(), newPosition);
            lags.add(new DeletedRange(position, oldPosition, newPosition));
        }
        return newPosition != oldPosition;
    }
}
