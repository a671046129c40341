package io.jofka.node.records.search;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome.Rejected;
import io.jofka.node.records.read.MultiPartitionReader;
import io.jofka.node.records.read.Position;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Finds the matches of one partition, newest first, from its position down to its bound. Logs can only be read forwards, so
 * it scans windows of offsets. They grow while that is cheap. Not thread-safe.
 */
final class BackwardScan {
    /** The scan with the newest match first, or one that could still find a newer match. */
    static final Comparator<BackwardScan> NEWEST_FIRST = Comparator.comparingLong(BackwardScan::newestMs)
            .thenComparing(BackwardScan::hasMatch)
            .reversed()
            .thenComparingInt(scan -> scan.position.partition().partition());

    private static final int INITIAL_WINDOW_SIZE = 16;
    private static final int FIRST_FETCH_BYTES = 16 << 10;
    private static final int GROWTH = 4;
    private static final int SMALL_BYTES = 4 << 20;
    private static final long SMALL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** A window is abandoned at this multiple of a small one, for example in dense records after a gap. */
    private static final int ABANDON_FACTOR = 2 * GROWTH;

    final Position position;
    private final WindowScanner scanner;
    private final long maxBytes;
    private Window window;
    /** The position as a mark of the window. */
    private Window.Mark reached;

    private long windowSize = INITIAL_WINDOW_SIZE;
    private int fetchBytes = FIRST_FETCH_BYTES;

    /** @param maxBytes memory for matches; at least one is kept */
    BackwardScan(WindowScanner scanner, Position position, long maxBytes) {
        this.scanner = scanner;
        this.position = position;
        this.maxBytes = maxBytes;
        this.window = new Window(scanner.budget, position, position.next(), position.next(), true, 1, maxBytes);
        this.reached = window.mark();
    }

    boolean isOpen() {
        return position.rejected() == null && position.next() > position.bound();
    }

    boolean hasMatch() {
        return !window.matches.isEmpty();
    }

    Window.Match match() {
        return window.matches.getLast();
    }

    private long newestMs() {
        return hasMatch() ? match().record().timestampMs() : window.olderMs;
    }

    /** Returns the newest match and moves the position past it. */
    Window.Match take() {
        Window.Match match = window.take(true);
        advance();
        return match;
    }

    /** Drops a match that is too large to be kept while other partitions have their turn. It is found again. */
    void trim() {
        if (window.isOversized()) {
            window.clear();
            windowSize = 1;
        }
    }

    /** Ends the scan as if it had found nothing. */
    void discard() {
        window.clear();
        position.moveTo(0);
    }

    /** Scans the next window. Call while the scan is open and has no match. */
    void scan(int maxMatches, Consumer<MultiPartitionReader.DeletedRange> deleted) {
        long from = Math.max(position.bound(), position.next() - windowSize);
        SearchBudget budget = scanner.budget;
        Window next = new Window(budget, position, from, position.next(), true, maxMatches, maxBytes);
        long startNanos = budget.busyNanos();
        long smallBytes = budget.withinQuota(SMALL_BYTES);
        IntPredicate exceeds =
                times -> next.storedBytes > times * smallBytes || budget.busyNanos() - startNanos > times * SMALL_NANOS;
        BooleanSupplier isTooLarge = () -> next.end - next.next > 1 && exceeds.test(ABANDON_FACTOR);
        do {
            scanner.scan(next, fetchBytes, isTooLarge);
            fetchBytes = Math.min(WindowScanner.FETCH_BYTES, 2 * fetchBytes);
        } while (next.next < next.end && position.rejected() == null && !isTooLarge.getAsBoolean());
        if (next.next < next.end) {
            abandon(next, deleted);
            return;
        }
        if (next.start.offset() > from) {
            windowSize = next.end - next.start.offset();
        } else if (!exceeds.test(1)) {
            windowSize = GROWTH * Math.min(windowSize, Long.MAX_VALUE / GROWTH);
        }
        window = next;
        reached = next.mark();
        advance();
    }

    private void advance() {
        Window.Mark to = hasMatch() ? match().after() : window.start;
        scanner.move(position, reached, to);
        reached = to;
    }

    /** An incomplete window is useless, since its newest records are missing. The next one starts later. */
    private void abandon(Window incomplete, Consumer<MultiPartitionReader.DeletedRange> deleted) {
        incomplete.clear();
        long left = incomplete.end - incomplete.next;
        Rejected rejected = position.rejected();
        if (rejected == null || (rejected.fault() == Fault.RECORDS_LOST && left > 1)) {
            windowSize = Math.max(1, left / 2);
            position.rejected(null);
        } else if (rejected.fault() == Fault.OFFSET_OUT_OF_RANGE
                && incomplete.next < rejected.offsets().logStartOffset()) {
            long start = Math.min(position.next(), rejected.offsets().logStartOffset());
            deleted.accept(new MultiPartitionReader.DeletedRange(position, position.bound(), start));
            position.bound(start);
            position.rejected(null);
        }
    }
}
