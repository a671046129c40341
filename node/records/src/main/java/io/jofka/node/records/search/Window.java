package io.jofka.node.records.search;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.records.read.Position;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A range of offsets that is scanned forwards, with copies of the records that matched. Not thread-safe. */
final class Window {
    /** Estimated memory of a record or a header, apart from its bytes. */
    private static final int OBJECT_BYTES = 200;

    /** An offset, and how many records of the window before it were scanned and made a filter fail. */
    record Mark(long offset, long scanned, long failed) {}

    /**
     * @param unreadable why the offsets between the marks are corrupt; empty for a record
     * @param bytes size of key, value and headers
     */
    record Match(Mark before, Mark after, LogRecord record, String unreadable, long bytes) {
        long memoryBytes() {
            return bytes + OBJECT_BYTES * (1L + record.headers().size());
        }
    }

    final Position position;
    final long end;
    final Deque<Match> matches = new ArrayDeque<>();
    /** The window holds all matches from this mark up to {@link #next}. */
    Mark start;
    /** The first offset that has not been scanned. */
    long next;

    long scanned;
    long failed;
    /** Approximate stored size of the offsets that were scanned. */
    long storedBytes;
    /** If timestamps are in order, no record before {@link #start} is newer than this. */
    long olderMs = Long.MAX_VALUE;

    private final SearchBudget budget;
    private final boolean keepsNewest;
    private final int maxMatches;
    private final long maxBytes;
    private long memoryBytes;

    /** @param keepsNewest whether a full window drops its oldest match instead of ending the scan */
    Window(
            SearchBudget budget,
            Position position,
            long from,
            long end,
            boolean keepsNewest,
            int maxMatches,
            long maxBytes) {
        this.budget = budget;
        this.position = position;
        this.start = new Mark(from, 0, 0);
        this.next = from;
        this.end = end;
        this.keepsNewest = keepsNewest;
        this.maxMatches = maxMatches;
        this.maxBytes = maxBytes;
    }

    Mark mark() {
        return new Mark(next, scanned, failed);
    }

    boolean isFull() {
        return !keepsNewest && (matches.size() >= maxMatches || isOversized());
    }

    boolean isOversized() {
        return memoryBytes > maxBytes;
    }

    /** Call before the record is counted as scanned. */
    void add(LogRecord record) {
        long bytes = size(record.key()) + size(record.value());
        for (RecordHeader header : record.headers()) {
            bytes += header.name().length() + size(header.value());
        }
        long offset = record.offset();
        add(new Match(
                new Mark(offset, scanned, failed),
                new Mark(offset + 1, scanned + 1, failed),
                record.copy(),
                "",
                bytes));
    }

    /** Reports the offsets from {@link #next} to {@code until}, exclusive. */
    void addUnreadable(long until, long timestampMs, BadBatch why) {
        if (next < Math.min(until, end)) {
            add(new Match(
                    mark(),
                    new Mark(Math.min(until, end), scanned, failed),
                    new LogRecord(next, timestampMs, null, null, List.of()),
                    String.valueOf(why.getMessage()),
                    0));
        }
    }

    private void add(Match match) {
        budget.reserve(match.memoryBytes());
        memoryBytes += match.memoryBytes();
        matches.add(match);
        while (keepsNewest && matches.size() > 1 && (matches.size() > maxMatches || isOversized())) {
            dropOldest();
        }
    }

    void skipTo(long offset) {
        next = Math.clamp(offset, next, end);
    }

    Match take(boolean newest) {
        Match match = newest ? matches.removeLast() : matches.removeFirst();
        memoryBytes -= match.memoryBytes();
        budget.release(match.memoryBytes());
        return match;
    }

    /** Drops all matches. The window then starts after the newest. */
    void clear() {
        while (!matches.isEmpty()) {
            dropOldest();
        }
    }

    private void dropOldest() {
        Match dropped = take(false);
        start = dropped.after();
        olderMs = dropped.record().timestampMs();
    }

    private static long size(@Nullable ByteBuffer data) {
        return data == null ? 0 : data.remaining();
    }
}
