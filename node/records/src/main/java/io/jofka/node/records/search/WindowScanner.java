package io.jofka.node.records.search;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchOutcome.Rejected;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.records.read.AbortedFilter;
import io.jofka.node.records.read.PagedRead;
import io.jofka.node.records.read.Position;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Fetches batches into one buffer and filters their records. Belongs to one search; not thread-safe. */
final class WindowScanner {
    /** Small enough to stay in the processor's cache between the check of the CRC and the scan. */
    static final int FETCH_BYTES = 256 << 10;

    private static final int RECORDS_PER_CHECK = 128;

    final SearchBudget budget;
    private final SearchContext node;
    private final RecordFilter filter;
    private final Isolation isolation;
    private final TimeRange times;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long scanned;
    private long failed;
    private long advancedOffsets;
    private String firstFailure = "";

    WindowScanner(SearchContext node, SearchBudget budget, RecordFilter filter, Isolation isolation, TimeRange times) {
        this.node = node;
        this.budget = budget;
        this.filter = filter;
        this.isolation = isolation;
        this.times = times;
    }

    /** Moves a position in either direction. Records count only now, since a part of a window may be scanned again. */
    void move(Position position, Window.Mark from, Window.Mark to) {
        scanned += Math.abs(to.scanned() - from.scanned());
        failed += Math.abs(to.failed() - from.failed());
        advancedOffsets += Math.abs(to.offset() - from.offset());
        position.moveTo(to.offset());
    }

    /** By how many offsets the positions have moved. */
    long advancedOffsets() {
        return advancedOffsets;
    }

    PagedRead.Progress progress(long remaining) {
        return new PagedRead.Progress(scanned, remaining, failed, firstFailure);
    }

    void releaseBuffer() {
        budget.release(buffer.capacity());
        buffer = ByteBuffer.allocate(0);
    }

    /**
     * Scans what one fetch returns of a window. If the fetch is rejected, marks the position instead.
     *
     * @param stop asked every few records whether to end early
     */
    void scan(Window window, int maxBytes, BooleanSupplier stop) {
        budget.awaitQuota();
        FetchOutcome.Data data = fetch(window.position, window.next, budget.withinQuota(maxBytes));
        if (data == null) {
            return;
        }
        try (LogSlice slice = data.slice()) {
            if (slice.isEmpty()) {
                skipGap(window, data.offsets());
                return;
            }
            int size = slice.sizeBytes();
            budget.recordBytesRead(size);
            budget.acquireSlot();
            if (size > buffer.capacity()) {
                releaseBuffer();
                int capacity = size + size / 8;
                budget.reserve(capacity);
                buffer = ByteBuffer.allocate(capacity);
            }
            long before = window.scanned;
            scanBatches(window, slice.toBuffer(buffer), data, stop);
            node.data().metrics().scanned(window.scanned - before, size);
        }
    }

    private FetchOutcome.@Nullable Data fetch(Position position, long offset, int maxBytes) {
        FetchRequest request = new FetchRequest(
                List.of(new FetchPosition(position.partition(), offset, maxBytes)), 0, maxBytes, 0, isolation);
        PartitionImage partition =
                node.images().current().partition(position.partition()).orElse(null);
        if (partition != null && partition.leader() == node.nodeId()) {
            // Checking the batches is much of the work, and this fetch never waits.
            budget.acquireSlot();
            List<FetchOutcome> here = node.log().fetch().fetchLocal(request);
            // In any other epoch the replica may follow, and then ignores transactions.
            if (here.getFirst() instanceof FetchOutcome.Data data
                    && data.offsets().leaderEpoch() == partition.leaderEpoch()) {
                return data;
            }
            FetchOutcome.close(here);
        }
        budget.checkCancelled();
        return dataOf(position, node.log().fetch().fetchLoaded(request).getFirst());
    }

    /** Marks the position and returns null if its fetch was rejected. */
    static FetchOutcome.@Nullable Data dataOf(Position position, FetchOutcome outcome) {
        return switch (outcome) {
            case FetchOutcome.Data data -> data;
            case Rejected rejected -> {
                position.rejected(rejected);
                yield null;
            }
            case FetchOutcome.Diverged diverged ->
                throw new IllegalStateException("no leader epoch was sent, yet " + diverged);
        };
    }

    /** Compaction may have removed the rest of a log. But a new leader also withholds its last batch, unless asked for it. */
    private void skipGap(Window window, PartitionOffsets offsets) {
        long end = Position.end(offsets, isolation);
        if (window.next >= end) {
            window.position.rejected(new Rejected(
                    Fault.OFFSET_OUT_OF_RANGE,
                    "The search includes offset " + (window.end - 1) + ", but the partition now ends at " + end + ".",
                    offsets));
            return;
        }
        FetchOutcome.Data last = fetch(window.position, end - 1, 1);
        if (last != null) {
            try (LogSlice slice = last.slice()) {
                if (slice.isEmpty()) {
                    window.skipTo(end);
                }
            }
        }
    }

    private void scanBatches(Window window, ByteBuffer bytes, FetchOutcome.Data data, BooleanSupplier stop) {
        AbortedFilter aborted = new AbortedFilter(isolation == Isolation.READ_COMMITTED ? data.aborted() : List.of());
        try {
            for (BatchReader batch : BatchSequence.of(bytes, InflationLimits.defaults())) {
                BatchHeader header = batch.header();
                window.skipTo(header.baseOffset());
                if (window.next == window.end || window.isFull()) {
                    return;
                }
                long offsets = Math.min(header.nextOffset(), window.end) - window.next;
                window.storedBytes += header.sizeBytes() * offsets / (header.lastOffsetDelta() + 1L);
                boolean isVisible = !aborted.excludes(batch) && !header.isControl() && header.recordCount() != 0;
                if (isVisible && !scanBatch(window, batch, stop)) {
                    return;
                }
                window.skipTo(header.nextOffset());
            }
        } catch (BadBatch damaged) {
            window.addUnreadable(data.slice().nextOffset(), Long.MAX_VALUE, damaged);
        }
        window.skipTo(data.slice().nextOffset());
    }

    /** Returns false if the scan ends within the batch. */
    private boolean scanBatch(Window window, BatchReader batch, BooleanSupplier stop) {
        BatchHeader header = batch.header();
        if (window.olderMs == Long.MAX_VALUE) {
            window.olderMs = header.maxTimestampMs();
        }
        budget.acquireSlot();
        try {
            BatchReader.Records records = batch.iterator();
            if (header.compression() == Compression.NONE) {
                return scanRecords(window, header, records, stop);
            }
            budget.reserve(records.data().capacity());
            try {
                return scanRecords(window, header, records, stop);
            } finally {
                budget.release(records.data().capacity());
            }
        } catch (BadBatch damaged) {
            window.addUnreadable(header.nextOffset(), header.maxTimestampMs(), damaged);
            return true;
        }
    }

    private boolean scanRecords(Window window, BatchHeader header, BatchReader.Records records, BooleanSupplier stop) {
        int partition = window.position.partition().partition();
        if (!filter.beginBatch(records) && window.next == header.baseOffset() && header.nextOffset() <= window.end) {
            window.scanned += header.recordCount();
            return true;
        }
        while (records.hasNext()) {
            records.advance();
            long offset = records.offset();
            if (offset >= window.end) {
                break;
            } else if (offset < window.next) {
                continue;
            }
            boolean matches = times.contains(records.timestampMs()) && accepts(window, partition, records);
            if (matches) {
                window.add(records.record());
            }
            window.next = offset + 1;
            if (++window.scanned % RECORDS_PER_CHECK == 0) {
                budget.acquireSlot();
                if (stop.getAsBoolean()) {
                    return false;
                }
            }
            if (matches && window.isFull()) {
                return false;
            }
        }
        return true;
    }

    private boolean accepts(Window window, int partition, BatchReader.Records record) {
        try {
            return filter.accepts(partition, record);
        } catch (RecordFilter.Failure failure) {
            window.failed++;
            if (firstFailure.isEmpty()) {
                firstFailure = "Partition " + partition + ", offset " + record.offset() + ": " + failure.getMessage();
            }
            return false;
        }
    }
}
