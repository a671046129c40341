package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.ControlRecord.Outcome;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.LogIntegrity.OpenTransactionsAt;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Chooses the transaction markers for offsets that are given up (docs/operate/damage.md). Without its marker, a transaction
 * would get the outcome of its producer's next one when the log is replayed. Batches must be passed in log order. Not
 * thread-safe.
 */
final class MarkerPlan {
    private static final long NEVER = Long.MAX_VALUE;

    record Marker(long producerId, Outcome outcome) {}

    /** A transaction that is open before the lost offsets, and what the log has of it after them. */
    private static final class UndecidedTransaction {
        final long producerId;
        final long firstOffset;
        /** The producer's next marker, or its first batch of a later transaction. */
        long endedBy = NEVER;
        /** The end of the last missing offsets before {@link #endedBy}. */
        long gapEnd;

        boolean markerFollows;
        boolean commitFollows;
        /** Whether the batches prove that the marker that follows is that of this transaction. */
        boolean isOwnMarker;

        boolean continues;

        UndecidedTransaction(long producerId, long firstOffset) {
            this.producerId = producerId;
            this.firstOffset = firstOffset;
        }

        @Override
        public String toString() {
            return "producer " + producerId + " from offset " + firstOffset;
        }
    }

    /** The markers that have not been written yet, by offset. */
    final NavigableMap<Long, Marker> pending = new TreeMap<>();

    private final LogInternals log;
    private final OpenTransactionsAt snapshot;
    private final BooleanSupplier stopping;
    private final Map<Long, Long> firstOffsets = new HashMap<>();
    private final Map<Long, Short> epochs = new HashMap<>();

    MarkerPlan(LogInternals log, OpenTransactionsAt snapshot, BooleanSupplier stopping) {
        this.log = log;
        this.snapshot = snapshot;
        this.stopping = stopping;
    }

    /** Passes the valid batches of the log below the offset. */
    void replayBelow(long offset) {
        walk(log.startOffset(), walk -> {
            if (walk.baseOffset() < offset) {
                replay(walk.header());
            }
            return walk.nextOffset() < offset;
        });
    }

    void replay(BatchHeader header) {
        if (header.isControl()) {
            firstOffsets.remove(header.producerId());
        } else if (header.isTransactional() && header.recordCount() > 0) {
            firstOffsets.putIfAbsent(header.producerId(), header.baseOffset());
        }
        if (header.isTransactional()) {
            epochs.put(header.producerId(), header.producerEpoch());
        }
    }

    /** Readers skip a producer's records until they see the abort marker, so each entry of the index needs one. */
    void add(AbortedTransaction aborted) {
        pending.put(aborted.lastOffset(), new Marker(aborted.producerId(), Outcome.ABORT));
    }

    /** Removes the first pending marker and returns its batch. */
    ByteBuffer take(int leaderEpoch) {
        long offset = pending.firstKey();
        Marker marker = pending.pollFirstEntry().getValue();
        short epoch = epochs.getOrDefault(marker.producerId(), (short) 0);
        return new ControlRecord(marker.outcome(), 0).toBatch(offset, leaderEpoch, marker.producerId(), epoch, -1);
    }

    /**
     * Adds markers for the open transactions that the index does not list as aborted.
     *
     * @param to exclusive; {@code Long.MAX_VALUE} for a missing end
     * @return text for the cause that names the transactions with an unknown outcome; empty without any
     */
    String planForLostRange(long from, long to) {
        List<AbortedTransaction> later = log.aborted.overlapping(from, NEVER);
        long indexedTo = indexedTo();
        StringBuilder unknown = new StringBuilder();
        for (UndecidedTransaction open : undecided(later, from, to)) {
            boolean committed = isCommitted(open, later, indexedTo);
            boolean mayBeAborted = !committed && indexedTo < to && !open.isOwnMarker;
            if (open.commitFollows && !mayBeAborted) {
                continue;
            }
            if (committed && tryAddMarker(open, Outcome.COMMIT, from, to)) {
                continue;
            }
            boolean aborted = open.markerFollows && !open.commitFollows;
            if (mayBeAborted && !aborted) {
                // the replay or the rebuild of the index starts there, and must see the marker
                aborted = tryAddMarker(open, Outcome.ABORT, Math.max(from, indexedTo), to);
                if (!aborted && open.endedBy != NEVER) {
                    throw DirectoryHealth.damaged("The loss cannot be accepted: the outcome of the transaction of "
                            + open + " is unknown, and the lost offsets are too few for its abort marker");
                }
            }
            unknown.append("; the outcome of the transaction of ")
                    .append(open)
                    .append(
                            aborted
                                    ? " is unknown, its records before these offsets count as aborted"
                                    : " is unknown, it is left open");
        }
        return unknown.toString();
    }

    /** The index has all abort markers below this offset. */
    private long indexedTo() {
        return log.aborted.missingFrom().isPresent() ? log.aborted.endOffset() : NEVER;
    }

    /** Whether the transaction must have committed: it ended in a range for which the index lists all aborts. */
    private boolean isCommitted(UndecidedTransaction open, List<AbortedTransaction> later, long indexedTo) {
        return (open.endedBy != NEVER && open.gapEnd <= indexedTo)
                || later.stream().anyMatch(aborted -> aborted.lastStableOffset() > open.firstOffset)
                || (open.firstOffset < snapshot.offset() && snapshot.offset() <= indexedTo && !isInSnapshot(open));
    }

    private boolean isInSnapshot(UndecidedTransaction open) {
        return snapshot.firstOffsets().getOrDefault(open.producerId, NEVER) <= open.firstOffset;
    }

    private boolean tryAddMarker(UndecidedTransaction open, Outcome outcome, long from, long to) {
        long offset = from;
        while (pending.containsKey(offset)) {
            offset++;
        }
        if (offset < to) {
            pending.put(offset, new Marker(open.producerId, outcome));
        }
        return offset < to;
    }

    /** The open transactions whose markers may be among the lost offsets, those that must end first at the start. */
    private List<UndecidedTransaction> undecided(List<AbortedTransaction> later, long from, long to) {
        Map<Long, UndecidedTransaction> all = new HashMap<>();
        firstOffsets.forEach((producerId, first) -> all.put(producerId, new UndecidedTransaction(producerId, first)));
        all.values().removeIf(open -> snapshot.offset() >= to && isInSnapshot(open));
        lookAhead(new HashMap<>(all), to - from == 1, to);
        for (AbortedTransaction aborted : later) {
            UndecidedTransaction open = all.get(aborted.producerId());
            if (open != null && aborted.firstOffset() <= open.firstOffset) {
                all.remove(open.producerId);
            } else if (open != null && aborted.firstOffset() < open.endedBy) {
                open.endedBy = aborted.firstOffset();
                open.gapEnd = aborted.firstOffset();
                open.markerFollows = false;
                open.commitFollows = false;
            }
        }
        List<UndecidedTransaction> sorted = new ArrayList<>(all.values());
        sorted.sort(Comparator.<UndecidedTransaction>comparingLong(open -> open.endedBy)
                .thenComparingLong(open -> open.firstOffset));
        return sorted;
    }

    private void lookAhead(Map<Long, UndecidedTransaction> waiting, boolean oneIsLost, long from) {
        long[] next = {from};
        long[] gapEnd = {from};
        walk(waiting.isEmpty() ? NEVER : from, walk -> {
            gapEnd[0] = walk.baseOffset() > next[0] ? walk.baseOffset() : gapEnd[0];
            next[0] = walk.nextOffset();
            UndecidedTransaction open = waiting.get(walk.producerId());
            if (open == null) {
                return true;
            }
            int raised = walk.header().producerEpoch() - epochs.getOrDefault(open.producerId, (short) 0);
            if (!walk.isControl() && raised <= 0) {
                open.continues = true;
                return true;
            }
            open.endedBy = walk.baseOffset();
            open.gapEnd = gapEnd[0];
            open.markerFollows = walk.isControl();
            open.commitFollows = walk.isControl() && isCommit(walk.load());
            // a producer whose commits raise its epoch has one transaction in each epoch (KIP-890)
            open.isOwnMarker = open.commitFollows && raised == 1 && gapEnd[0] == from && (open.continues || oneIsLost);
            waiting.remove(open.producerId);
            return !waiting.isEmpty();
        });
    }

    private boolean isCommit(ByteBuffer batch) {
        return BatchReader.of(batch, 0, log.context.inflation()).toList().stream()
                .flatMap(record -> ControlRecord.parse(record).stream())
                .anyMatch(marker -> marker.outcome() == Outcome.COMMIT);
    }

    /** Visits the valid batches from the offset on, until the visitor returns false. */
    private void walk(long from, Predicate<BatchCursor> visitor) {
        for (Segment segment : log.segments()) {
            if (segment.endOffset() <= from || segment.sizeBytes() == 0) {
                continue;
            }
            try (SegmentReader reader = new SegmentReader(log, segment);
                    BatchCursor walk = BatchCursor.scan(reader, reader.before(Math.max(from, segment.baseOffset())))
                            .ignoringDamage()) {
                while (walk.next()) {
                    if (stopping.getAsBoolean()) {
                        throw new CancellationException("the repair was stopped");
                    }
                    if (walk.lastOffset() >= from && !visitor.test(walk)) {
                        return;
                    }
                }
            }
        }
    }
}
