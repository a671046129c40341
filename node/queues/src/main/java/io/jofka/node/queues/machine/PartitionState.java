package io.jofka.node.queues.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.Span;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A partition as one queue sees it. Records below the position are open or done. From there to the scan offset, they are
 * known as spans, and the rest is unknown.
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
    int epoch = -1;
    long expired;
    long since;
    boolean isStored;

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

    /** How many spans it keeps. Grows while they are used up, so that a queue without workers needs little memory. */
    int window = FIRST_WINDOW;

    /** The readable end offset of the partition at the last scan. */
    long end;

    long logStart;

    String problem = "";

    PartitionState(TopicPartition id) {
        this.id = id;
        this.message = Ids.toProto(id);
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
