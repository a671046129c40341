package io.jofka.node.queues.machine;

import io.jofka.node.common.Invariant;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.Span;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A partition as one queue sees it. The coordinator knows its offsets, but none of its records.
 *
 * <pre>
 * logStart                 position                  scanOffset            end
 *    |  taken                 |  scanned                 |  not scanned     |
 *    |...[run]..[run][run]....|[span] [span][ span ]     |??????????????????|
 * </pre>
 *
 * <ul>
 *   <li>The <em>position</em> is the first offset that was never taken. A record is taken when it is first locked, or when it is
 *       set aside so that later ones can pass it. A taken record is open, or it has ended and has an outcome in {@link JobOutcomes}.
 *   <li>A <em>run</em> is an {@link InFlightRange}: consecutive open records in the same state. The position and the runs are stored.
 *   <li>A <em>scan</em> is a request to the leader of the partition for what follows the scan offset.
 *   <li>A <em>span</em> is a part of its result: consecutive records of one batch with the same due time and key. Markers, aborted
 *       records and compacted offsets are in no span. Spans are not stored, so a new coordinator scans again from the position.
 *   <li>The <em>window</em> is the number of spans to keep ready. The next scan starts when half of them are taken.
 * </ul>
 *
 * <p>Invariants:
 * <ol>
 *   <li>Runs lie below the position, and do not overlap.
 *   <li>The position is not beyond the scan offset.
 *   <li>The counters agree with the runs and spans.
 * </ol>
 *
 * <p>Scans have numbers because of this race:
 * <ol>
 *   <li>Scan 7 asks for the records from offset 100 on.
 *   <li>A reset moves the position back to 20, and scan 8 starts there.
 *   <li>The result of scan 7 arrives. Its spans would skip the offsets 20 to 99, so only that of scan 8 counts.
 * </ol>
 */
final class PartitionState {
    private static final int FIRST_WINDOW = 16;

    final TopicPartition id;
    final Partition message;

    /** Kept by {@link OpenRecords}: all open records, and those that can be locked now. */
    final ChunkedSortedSet<InFlightRange> open = new ChunkedSortedSet<>(InFlightRange.BY_OFFSET);

    final ChunkedSortedSet<InFlightRange> available = new ChunkedSortedSet<>(InFlightRange.DELIVERY_ORDER);

    /** The unfinished records that have a key, and the keys with a locked record. */
    final ChunkedSortedSet<InFlightRange> byKey = new ChunkedSortedSet<>(InFlightRange.BY_KEY);

    final Set<Long> lockedKeys = new HashSet<>();
    int locked;
    int readyRuns;
    long unfinished;

    long position;
    /** The leader epoch of the record before the position, by which a scan notices a truncation; -1 if it is unknown. */
    int epoch = -1;
    /** How many records the topic has deleted before they were done. */
    long expired;
    /** The revision of the metadata at which the queue got the topic. */
    long since;

    boolean isStored;

    /** Empty if this coordinator has never seen the topic. */
    String topic = "";
    /** Whether the position was restored, and the records after it have yet to be counted. */
    boolean isRestored;

    /** See {@link Position#getDeletedMinute}. */
    long deletedMinute;
    /** How long retention keeps a finished record. */
    long holdFinishedMs;
    /** Records before this offset are opened without a worker, because a request needs one of them. */
    long openUntil;

    /** Scanned records that are not taken yet. The first span may begin below the position. */
    final ArrayDeque<Span> spans = new ArrayDeque<>();

    long spanRecords;

    /** Offsets that were not scanned yet, and are known to have no records. */
    long skipped;

    long scanOffset;
    int scanEpoch = -1;

    /** Of the scan in progress; 0 if there is none. */
    long scanNumber;

    boolean wasScanned;

    /** Grows while spans are used up, so that a queue without workers needs little memory. */
    int window = FIRST_WINDOW;

    /** The readable end offset of the partition at the last scan. */
    long end;

    long logStart;

    String problem = "";

    PartitionState(TopicPartition id) {
        this.id = id;
        this.message = Ids.toProto(id);
    }

    /** Runs after every step of the queue, so it allocates nothing. {@link OpenRecords} checks that runs do not overlap. */
    void checkInvariants() {
        Invariant.check(open.isEmpty() || open.last().end() <= position, "a record beyond the position is open");
        Invariant.check(position <= scanOffset, "the position is beyond the scan offset");
        Invariant.check(spans.isEmpty() ? spanRecords == 0 : spanRecords > 0, "the count of scanned records is wrong");
        Invariant.check(
                lockedKeys.size() <= locked && locked <= unfinished && (unfinished == 0 || !open.isEmpty()),
                "the counts of open records are wrong");
    }

    /** Forgets what was scanned, and the scan in progress. */
    void scanAgain() {
        spans.clear();
        openUntil = 0;
        spanRecords = 0;
        scanOffset = position;
        scanEpoch = epoch;
        scanNumber = 0;
        wasScanned = false;
    }

    /** The first record of a span that is not taken. */
    long firstOf(Span span) {
        return Math.max(position, span.getFirst());
    }

    int remainingIn(Span span) {
        return (int) (span.getFirst() + span.getCount() - firstOf(span));
    }

    /** Moves the position past records of the first span, and returns them. */
    InFlightRange take(int count) {
        Span span = spans.getFirst();
        InFlightRange run = new InFlightRange(this, firstOf(span), span.getKeyHash());
        run.count = count;
        run.bytes = (int) ((long) span.getBytes() * count / span.getCount());
        run.timeMs = Math.max(span.getTimestampMs(), span.getDueMs());
        if (count == remainingIn(span)) {
            spans.removeFirst();
        }
        spanRecords -= count;
        position = run.end();
        epoch = span.getEpoch();
        return run;
    }

    /** The lowest unfinished record with this key. */
    @Nullable
    InFlightRange firstWithKey(long keyHash) {
        InFlightRange first = byKey.ceiling(new InFlightRange(this, Long.MIN_VALUE, keyHash));
        return first != null && first.keyHash == keyHash ? first : null;
    }

    /** The runs that have offsets from {@code offset} on. */
    ChunkedSortedSet.Tail<InFlightRange> from(long offset) {
        InFlightRange probe = new InFlightRange(this, offset, 0);
        InFlightRange before = open.floor(probe);
        return open.tail(before != null && before.end() > offset ? before : probe);
    }

    /** The lowest offset that is neither done nor dead. */
    long start() {
        return unfinished == 0
                ? position
                : open.stream().filter(InFlightRange::isUnfinished).findFirst().orElseThrow().first;
    }

    /** Records that were never taken. Those that were not scanned count by their offsets. */
    long backlog() {
        return spanRecords + unscanned();
    }

    long unscanned() {
        return Math.max(0, end - scanOffset - skipped);
    }

    Position.Builder stored() {
        return Position.newBuilder()
                .setOffset(position)
                .setEpoch(epoch)
                .setExpired(expired)
                .setSince(since)
                .setDeletedMinute(deletedMinute);
    }

    void restore(Position stored) {
        position = stored.getOffset();
        epoch = stored.getEpoch();
        expired = stored.getExpired();
        since = stored.getSince();
        deletedMinute = stored.getDeletedMinute();
        scanAgain();
    }
}
