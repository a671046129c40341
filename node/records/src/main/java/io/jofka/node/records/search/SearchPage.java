package io.jofka.node.records.search;

import io.jofka.node.records.read.MultiPartitionReader;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordSink;
import io.jofka.node.rest.data.exchange.DataContext;
import java.util.ArrayList;
import java.util.List;

/** The limits of a page, and what it has returned so far. Not thread-safe. */
final class SearchPage {
    /** Even the shortest timeout lets a search advance this far. */
    static final int MIN_OFFSETS = 100;

    final ReadOptions options;
    final List<MultiPartitionReader.DeletedRange> deletedRanges = new ArrayList<>(0);
    private final DataContext context;
    private final WindowScanner scanner;
    private final RecordSink sink;
    private final long timeoutNanos;
    private final long passedBefore;
    private final long decodedBefore;
    private long deadlineNanos;
    private int records;
    private long bytes;

    SearchPage(DataContext context, WindowScanner scanner, ReadOptions options, RecordSink sink, long timeoutNanos) {
        this.context = context;
        this.scanner = scanner;
        this.options = options;
        this.sink = sink;
        this.timeoutNanos = timeoutNanos;
        this.passedBefore = scanner.advancedOffsets();
        this.decodedBefore = sink.decodedBytes();
        restartTimeout();
    }

    void restartTimeout() {
        deadlineNanos = context.clock().nanos() + timeoutNanos;
    }

    boolean isPastDeadline() {
        return scanner.budget.isPast(deadlineNanos);
    }

    boolean mayScan() {
        return !isFull() && (advancedOffsets() < MIN_OFFSETS || !isPastDeadline());
    }

    boolean isFull() {
        return remainingRecords() == 0 || Math.max(bytes, sink.decodedBytes() - decodedBefore) >= options.maxBytes();
    }

    int records() {
        return records;
    }

    int remainingRecords() {
        return options.maxRecords() - records;
    }

    /** By how many offsets the positions have moved. */
    int advancedOffsets() {
        return (int) Math.min(Integer.MAX_VALUE / 2, scanner.advancedOffsets() - passedBefore);
    }

    void send(Position position, Window.Match match) {
        scanner.budget.releaseSlot();
        if (match.unreadable().isEmpty()) {
            sink.record(position, match.record());
        } else {
            sink.unreadable(position, match.before().offset(), match.after().offset() - 1, match.unreadable());
        }
        records++;
        bytes += match.bytes();
        context.metrics().read(1, match.bytes());
        context.metrics().read(position.partition(), "", 1, match.bytes());
    }
}
