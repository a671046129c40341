package io.jofka.node.records.read;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.storage.LogSlice;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Finds the offset at which a read of one partition starts. The last K records are counted, since transaction markers,
 * compaction and recoveries leave offsets without records. Used for one request; blocks.
 */
public final class StartOffsetFinder {
    /** After reading this much, each further offset counts as a record. */
    private static final int MAX_BYTES = 64 << 20;

    private static final int FETCH_BYTES = 128 << 10;

    private final DataContext context;
    private final FetchService log;
    private final TopicPartition partition;
    private final Isolation isolation;
    private long bytes;

    public StartOffsetFinder(DataContext context, FetchService log, TopicPartition partition, Isolation isolation) {
        this.context = context;
        this.log = log;
        this.partition = partition;
        this.isolation = isolation;
    }

    public long find(OffsetSpec spec, OffsetService offsets) {
        if (!(spec instanceof OffsetSpec.FromEnd(long count))) {
            return spec.resolve(offsets, partition, isolation);
        }
        PartitionOffsets now = Lookups.getOrThrow(offsets.offsets(partition, -1));
        long first = now.logStartOffset();
        long start = Position.end(now, isolation);
        long missing = count;
        long step = count;
        while (missing > 0 && start - missing > first && bytes < MAX_BYTES) {
            step = Math.min(step, start - first);
            long found = count(start - step, start, missing);
            if (found > missing) {
                step = Math.max(1, step / 2);
            } else if (bytes < MAX_BYTES) {
                start -= step;
                missing -= found;
                step *= 2;
            }
        }
        return Math.max(first, start - missing);
    }

    /**
     * Reads from the offset that was found for a request. If retention has deleted that meanwhile, it reads from the start of the log, unless
     * the client has named the offset. Throws a problem for any other rejection.
     */
    static void readFrom(OffsetSpec spec, long found, LongFunction<Optional<FetchOutcome.Rejected>> read) {
        long start = found;
        for (Optional<FetchOutcome.Rejected> rejected = read.apply(start);
                rejected.isPresent();
                rejected = read.apply(start)) {
            if (spec instanceof OffsetSpec.At || !isDeleted(start, rejected.get())) {
                throw new ProblemException(PartitionRead.problem(rejected.get()));
            }
            start = rejected.get().offsets().logStartOffset();
        }
    }

    private static boolean isDeleted(long offset, FetchOutcome.Rejected rejected) {
        return rejected.fault() == Fault.OFFSET_OUT_OF_RANGE
                && offset < rejected.offsets().logStartOffset();
    }

    /** The number of visible records between two offsets, or any number above the limit. */
    private long count(long from, long to, long limit) {
        Position position = new Position("", partition, from);
        Counter counter = new Counter(to);
        AdmissionLimit memory = context.admission().readBytes();
        BatchScanner scanner = new BatchScanner(
                new ReadOptions(Integer.MAX_VALUE, FETCH_BYTES, 0, isolation, ""),
                PageReader.inflation(context),
                memory,
                counter);
        while (position.next() < to && counter.records <= limit && bytes < MAX_BYTES) {
            FetchOutcome.Data data = fetch(position.next());
            try (LogSlice slice = data.slice()) {
                if (slice.isEmpty()) {
                    break;
                }
                int size = slice.sizeBytes();
                bytes += size;
                memory.acquire(size);
                try {
                    scanner.scan(position, slice.toBuffer(), data.aborted(), slice.nextOffset());
                } finally {
                    memory.release(size);
                }
            }
        }
        return counter.records;
    }

    private FetchOutcome.Data fetch(long offset) {
        FetchRequest request = new FetchRequest(
                List.of(new FetchPosition(partition, offset, FETCH_BYTES)), 0, FETCH_BYTES, 0, isolation);
        return switch (log.fetchLoaded(request).getFirst()) {
            case FetchOutcome.Data data -> data;
            case FetchOutcome.Rejected rejected
            when isDeleted(offset, rejected) -> fetch(rejected.offsets().logStartOffset());
            case FetchOutcome.Rejected rejected -> throw new ProblemException(PartitionRead.problem(rejected));
            case FetchOutcome.Diverged diverged ->
                throw new IllegalStateException("no leader epoch was sent, yet " + diverged);
        };
    }

    private static final class Counter implements RecordSink {
        private final long end;
        private long records;

        Counter(long end) {
            this.end = end;
        }

        @Override
        public void record(Position position, LogRecord record) {
            records += record.offset() < end ? 1 : 0;
        }

        @Override
        public void unreadable(Position position, long offset, long lastOffset, String why) {
            records += Math.max(0, Math.min(end, lastOffset + 1) - offset);
        }

        @Override
        public long decodedBytes() {
            return 0;
        }
    }
}
