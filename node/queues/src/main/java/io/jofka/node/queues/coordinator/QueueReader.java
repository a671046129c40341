package io.jofka.node.queues.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads single records from any node. It keeps the last batches for a moment, since workers take the records of a batch
 * one by one. Thread-safe; blocks.
 */
public final class QueueReader {
    static final InflationLimits INFLATION = InflationLimits.defaults();

    private static final int MIN_FETCH_BYTES = 32 << 10;
    private static final int MAX_FETCH_BYTES = 1 << 20;
    private static final int MAX_CACHED_BYTES = 16 << 20;
    private static final int MAX_CACHED_CHUNKS = 128;
    private static final int RECORD_BYTES = 160;
    private static final long CACHED_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Result for an offset that holds another record after a truncation, which the next scan also detects. */
    public static final Found REPLACED =
            new Found.Unavailable(Fault.LEADER_NOT_AVAILABLE, "The log has been truncated.");

    /** What is at an offset. */
    public sealed interface Found {
        record Present(LogRecord record, int sizeBytes) implements Found {}

        /** Compaction has removed the record. */
        record Removed() implements Found {}

        /** Retention has deleted the record. */
        record Expired() implements Found {}

        record Undecodable(String why) implements Found {}

        record Unavailable(Fault fault, String detail) implements Found {}
    }

    /**
     * What is at the offsets from {@code first} to before {@code next}.
     *
     * @param records sorted by offset
     * @param batchEpoch the leader epoch of all of them; -1 if there are none
     * @param otherwise what is at the offsets between them
     */
    private record Chunk(long first, long next, List<LogRecord> records, int batchEpoch, Found otherwise, long bytes) {
        static Chunk filled(long first, long next, Found all) {
            return new Chunk(first, next, List.of(), -1, all, 0);
        }

        boolean has(long offset) {
            return offset >= first && offset < next;
        }

        Found at(long offset) {
            int low = 0;
            int high = records.size() - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                LogRecord record = records.get(middle);
                if (record.offset() == offset) {
                    return new Found.Present(record, sizeOf(record));
                }
                low = record.offset() < offset ? middle + 1 : low;
                high = record.offset() > offset ? middle - 1 : high;
            }
            return otherwise;
        }
    }

    private record Cached(TopicPartition partition, int leaderEpoch, long readNanos, Chunk chunk) {}

    private final FetchService log;
    private final OffsetService offsets;
    private final MetadataImages images;
    private final Clock clock;

    /** From where a partition can be read without the object store. */
    private final ToLongFunction<TopicPartition> localStarts;

    @GuardedBy("this")
    private final ArrayDeque<Cached> newestFirst = new ArrayDeque<>();

    @GuardedBy("this")
    private long cachedBytes;

    QueueReader(
            FetchService log,
            OffsetService offsets,
            MetadataImages images,
            Clock clock,
            ToLongFunction<TopicPartition> localStarts) {
        this.localStarts = localStarts;
        this.log = log;
        this.offsets = offsets;
        this.images = images;
        this.clock = clock;
    }

    /** Reads the records of one request, which waits only once for a partition that is unavailable. Not thread-safe. */
    public final class Cursor {
        private final Map<TopicPartition, Chunk> last = new HashMap<>(4);

        /** The part of a range to which the last result for its partition applies. */
        Range affected(TopicPartition partition, Range range) {
            return range.toBuilder()
                    .setCount((int) Math.min(
                            range.getCount(),
                            Objects.requireNonNull(last.get(partition)).next() - range.getFirst()))
                    .build();
        }

        public Found read(TopicPartition partition, Range range, long offset) {
            Chunk chunk = last.get(partition);
            if (chunk == null || !chunk.has(offset)) {
                last.values().removeIf(known -> !known.records().isEmpty());
                chunk = chunk(partition, offset, Math.clamp(range.getBytes(), MIN_FETCH_BYTES, MAX_FETCH_BYTES));
                last.put(partition, chunk);
            }
            Found found = chunk.at(offset);
            boolean isNewer = range.getMaxEpoch() >= 0 && chunk.batchEpoch() > range.getMaxEpoch();
            return isNewer && found instanceof Found.Present ? REPLACED : found;
        }
    }

    public Cursor cursor() {
        return new Cursor();
    }

    private Chunk chunk(TopicPartition partition, long offset, int maxBytes) {
        int epoch = images.current()
                .partition(partition)
                .map(PartitionImage::leaderEpoch)
                .orElse(-1);
        long nowNanos = clock.nanos();
        Chunk cached = cached(partition, offset, epoch, nowNanos);
        if (cached != null && isInLog(partition, offset)) {
            return cached;
        }
        Chunk chunk = fetch(partition, offset, maxBytes);
        if (chunk.records().size() > 1 && chunk.bytes() <= MAX_CACHED_BYTES / 2) {
            keep(new Cached(partition, epoch, nowNanos, chunk));
        }
        return chunk;
    }

    private synchronized @Nullable Chunk cached(TopicPartition partition, long offset, int epoch, long nowNanos) {
        for (Cached one : newestFirst) {
            if (one.chunk.has(offset)
                    && one.partition.equals(partition)
                    && one.leaderEpoch == epoch
                    && nowNanos - one.readNanos < CACHED_NANOS) {
                return one.chunk;
            }
        }
        return null;
    }

    /** Asks the leader, since no other node is told when records are deleted. */
    private boolean isInLog(TopicPartition partition, long offset) {
        return offsets.offsets(partition, -1) instanceof Outcome.Ok<PartitionOffsets>(PartitionOffsets known)
                && offset >= known.logStartOffset();
    }

    private synchronized void keep(Cached newest) {
        newestFirst.addFirst(newest);
        cachedBytes += newest.chunk.bytes();
        while (cachedBytes > MAX_CACHED_BYTES
                || newestFirst.size() > MAX_CACHED_CHUNKS
                || newest.readNanos - newestFirst.getLast().readNanos > CACHED_NANOS) {
            cachedBytes -= newestFirst.removeLast().chunk.bytes();
        }
    }

    /** Reads whole batches from an offset on. The caller closes the slice. */
    public static FetchOutcome fetch(FetchService log, TopicPartition partition, long offset, int maxBytes) {
        List<FetchService.FetchPosition> position =
                List.of(new FetchService.FetchPosition(partition, offset, maxBytes));
        return log.fetchLoaded(new FetchService.FetchRequest(
                        position, 0, maxBytes, 0, FetchService.Isolation.READ_UNCOMMITTED))
                .getFirst();
    }

    /**
     * Whether the log has other records at some offsets of the range. For callers that do not open batches.
     *
     * @param leaderEpoch with which they were read
     */
    public static boolean isReplaced(FetchService log, Range range, int leaderEpoch) {
        if (range.getMaxEpoch() < 0 || leaderEpoch <= range.getMaxEpoch()) {
            return false;
        }
        long end = Undelivered.last(range) + 1;
        List<FetchOutcome> outcomes = log.fetchLoaded(new FetchService.FetchRequest(
                List.of(new FetchService.FetchPosition(Ids.of(range.getPartition()), end, -1, range.getMaxEpoch(), 0)),
                0,
                0,
                0,
                FetchService.Isolation.READ_UNCOMMITTED));
        FetchOutcome.close(outcomes);
        return outcomes.getFirst() instanceof FetchOutcome.Diverged diverged
                && diverged.end().endOffset() < end;
    }

    /** What a fetch without batches says about the record at its offset. */
    public static Found absent(FetchOutcome outcome, long offset) {
        return switch (outcome) {
            case FetchOutcome.Data data when offset < data.offsets().highWatermark() -> new Found.Removed();
            case FetchOutcome.Rejected rejected
            when rejected.fault() != Fault.OFFSET_OUT_OF_RANGE ->
                new Found.Unavailable(rejected.fault(), rejected.detail());
            case FetchOutcome.Rejected rejected
            when offset < rejected.offsets().logStartOffset() -> new Found.Expired();
            case FetchOutcome _ ->
                new Found.Unavailable(
                        Fault.LEADER_NOT_AVAILABLE, "The leader does not have offset " + offset + " yet.");
        };
    }

    private Chunk fetch(TopicPartition partition, long first, int maxBytes) {
        FetchOutcome outcome = fetch(log, partition, first, maxBytes);
        try {
            if (outcome instanceof FetchOutcome.Data data && !data.slice().isEmpty()) {
                return decode(first, data.slice().toBuffer());
            }
            Found absent = absent(outcome, first);
            long next = first + 1;
            if (absent instanceof Found.Unavailable(Fault fault, String _)) {
                next = fault == Fault.REMOTE_UNAVAILABLE
                        ? Math.max(next, localStarts.applyAsLong(partition))
                        : Long.MAX_VALUE;
            }
            return Chunk.filled(first, next, absent);
        } catch (StorageFailure | BadBatch failure) {
            Found damaged = new Found.Unavailable(Fault.RECORDS_DAMAGED, String.valueOf(failure.getMessage()));
            return Chunk.filled(first, Long.MAX_VALUE, damaged);
        } finally {
            FetchOutcome.close(List.of(outcome));
        }
    }

    private static Chunk decode(long first, ByteBuffer batches) {
        List<LogRecord> records = new ArrayList<>();
        long next = first;
        long bytes = batches.remaining();
        int epoch = -1;
        for (BatchReader batch : BatchSequence.of(batches, INFLATION)) {
            BatchHeader header = batch.header();
            if (next > first && (bytes > 2L * MAX_FETCH_BYTES || header.leaderEpoch() != epoch)) {
                break;
            }
            epoch = header.leaderEpoch();
            try {
                for (LogRecord record : header.isControl() ? List.<LogRecord>of() : batch.toList()) {
                    records.add(record);
                    bytes += RECORD_BYTES + (header.compression() == Compression.NONE ? 0 : sizeOf(record));
                }
                next = header.nextOffset();
            } catch (BadBatch failure) {
                if (next == first && header.baseOffset() <= next) {
                    Found undecodable = new Found.Undecodable(String.valueOf(failure.getMessage()));
                    return Chunk.filled(first, header.nextOffset(), undecodable);
                }
                next = header.baseOffset();
                break;
            }
        }
        return new Chunk(first, next, records, epoch, new Found.Removed(), bytes);
    }

    private static int sizeOf(LogRecord record) {
        return (int) BatchBuilder.upperBound(record.key(), record.value(), record.headers());
    }
}
