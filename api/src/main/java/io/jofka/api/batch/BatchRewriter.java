package io.jofka.api.batch;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Rewrites stored batches, for compaction and for topics with another codec. Only the codec, the set of records, the
 * max timestamp and, if requested, the delete horizon change. Offsets, offset deltas, base and log-append timestamps,
 * leader epoch and producer fields stay the same. Records are copied as bytes, not decoded. Not thread-safe.
 */
public final class BatchRewriter {
    private final Compression codec;
    private final int level;
    private final InflationLimits limits;

    /** Codec and level for the new batches, as in {@link BatchBuilder}. */
    public BatchRewriter(Compression codec, int level, InflationLimits limits) {
        this.codec = codec;
        this.level = level;
        this.limits = limits;
    }

    /**
     * Returns the batch at {@code position} with all its records, compressed with the new codec.
     *
     * @throws BadBatch if the batch is unreadable
     */
    public ByteBuffer recompress(ByteBuffer buffer, int position) {
        return rewrite(buffer, position, record -> true, OptionalLong.empty());
    }

    /**
     * Returns the batch with only the records that {@code keep} accepts, in a new heap buffer from position 0 to the
     * limit. The batch may have no records left: it still covers its offsets and keeps producer and sequence, which
     * KIP-98 requires for the last batch of a producer.
     *
     * @param deleteHorizonMs time after which tombstones may be removed, in milliseconds since 1970; ignored if the
     *     batch already has one (KIP-534)
     * @throws BadBatch if the batch is unreadable
     */
    public ByteBuffer rewrite(
            ByteBuffer buffer, int position, Predicate<LogRecord> keep, OptionalLong deleteHorizonMs) {
        BatchReader reader = BatchReader.of(buffer, position, limits);
        BatchHeader header = reader.header();
        boolean moveBase = deleteHorizonMs.isPresent() && !header.hasDeleteHorizon();
        long baseTimestamp = moveBase ? deleteHorizonMs.getAsLong() : header.baseTimestampMs();
        BatchReader.Records records = reader.iterator();
        Kept kept = new Kept(header.sizeBytes());
        long maxTimestamp = -1;
        while (records.hasNext()) {
            LogRecord record = records.next();
            if (keep.test(record)) {
                kept.add(records.cursor, header.baseTimestampMs() - baseTimestamp);
                maxTimestamp = Math.max(maxTimestamp, record.timestampMs());
            }
        }
        // in a batch without records, the time shows when the producer wrote last
        boolean keepsTime = header.isLogAppendTime() || kept.count == 0 || kept.count == header.recordCount();
        // Kafka's consumer fails on a batch that names a codec and has no compressed bytes
        Compression used = kept.count == 0 ? Compression.NONE : codec;
        int flags = (header.attributes() & ~BatchFields.CODEC_MASK) | used.id();
        if (moveBase) {
            flags |= BatchFields.DELETE_HORIZON_FLAG;
        }
        ByteBuffer batch = BatchBytes.finish(kept.bytes, kept.size, used, level);
        BatchHeader rewritten = new BatchHeader(
                header.baseOffset(),
                batch.limit(),
                header.leaderEpoch(),
                (short) flags,
                header.lastOffsetDelta(),
                baseTimestamp,
                keepsTime ? header.maxTimestampMs() : maxTimestamp,
                header.producerId(),
                header.producerEpoch(),
                header.baseSequence(),
                kept.count);
        BatchBytes.putHeader(batch, rewritten);
        return batch;
    }

    /** The remaining records, after the room for a header. */
    private static final class Kept {
        private byte[] bytes;
        private int size = BatchFields.HEADER_SIZE;
        private int count;

        Kept(int guess) {
            bytes = new byte[Math.max(guess, BatchFields.HEADER_SIZE)];
        }

        void add(RecordCursor record, long timestampShift) {
            if (timestampShift == 0) {
                copy(record, record.recordStart);
            } else {
                long delta = record.timestampDelta + timestampShift;
                int length = 1 + Varints.sizeOf(delta) + record.recordEnd - record.offsetDeltaStart;
                ensure(16);
                size = Varints.put(bytes, size, length);
                bytes[size++] = 0; // record attributes
                size = Varints.put(bytes, size, delta);
                copy(record, record.offsetDeltaStart);
            }
            count++;
        }

        private void copy(RecordCursor record, int from) {
            int length = record.recordEnd - from;
            ensure(length);
            record.data.get(from, bytes, size, length);
            size += length;
        }

        private void ensure(int more) {
            if (more > bytes.length - size) {
                bytes = Arrays.copyOf(
                        bytes, Math.max(Math.addExact(size, more), (int) Math.min(2L * bytes.length, 1 << 30)));
            }
        }
    }
}
