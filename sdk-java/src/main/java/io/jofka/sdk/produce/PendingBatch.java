package io.jofka.sdk.produce;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.sdk.error.JofkaException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records of one partition that are sent together, and their callbacks. Not thread-safe; passed from thread to thread.
 */
final class PendingBatch {
    private final Compression compression;
    private final int level;
    private final long createdNanos;
    private final BatchBuilder builder;
    private final List<DeliveryCallback> callbacks = new ArrayList<>();
    private long heldBytes;
    private @Nullable ByteBuffer bytes;
    private SequenceNumbers.@Nullable BatchSequenceId sequenceId;
    private boolean isMaybeStored;
    private @Nullable JofkaException failure;
    private @Nullable JofkaException rejection;
    private boolean isEncoded;
    private boolean isUnknownTopic;
    private long unknownTopicSince;

    PendingBatch(Compression compression, int level, long createdNanos) {
        this.compression = compression;
        this.level = level;
        this.createdNanos = createdNanos;
        this.builder = new BatchBuilder(compression, level);
    }

    void append(PendingRecord record) {
        builder.appendBytes(record.timestampMs(), record.key(), record.value(), record.headers());
        callbacks.add(record.callback());
        heldBytes += record.heldBytes();
    }

    int records() {
        return callbacks.size();
    }

    int sizeBytes() {
        return builder.sizeBytes();
    }

    long heldBytes() {
        return heldBytes;
    }

    long createdNanos() {
        return createdNanos;
    }

    SequenceNumbers.@Nullable BatchSequenceId sequenceId() {
        return sequenceId;
    }

    void sequenceId(SequenceNumbers.@Nullable BatchSequenceId numbers) {
        sequenceId = numbers;
    }

    /** Whether the outcome of a request with this batch is unknown. */
    boolean isMaybeStored() {
        return isMaybeStored;
    }

    /** The last error. */
    @Nullable
    JofkaException failure() {
        return failure;
    }

    /** Time since a node first reported that it does not know the topic. */
    long unknownTopicNanos(long nowNanos) {
        unknownTopicSince = isUnknownTopic ? unknownTopicSince : nowNanos;
        isUnknownTopic = true;
        return nowNanos - unknownTopicSince;
    }

    void failed(JofkaException why) {
        failure = why;
        isMaybeStored |= why.isOutcomeUnknown();
    }

    /** Makes the batch part of the producer's open transaction. Call before {@link #bytes}. */
    void joinTransaction() {
        builder.transactional();
    }

    /** Returns the batch as it is sent. The first call compresses it. */
    ByteBuffer bytes(long producerId) {
        ByteBuffer built = bytes;
        SequenceNumbers.BatchSequenceId numbers = sequenceId;
        if (built == null) {
            if (numbers != null) {
                builder.producer(producerId, numbers.epoch(), numbers.first());
            }
            built = builder.build(0, -1);
            bytes = built;
        } else if (numbers != null) {
            BatchFields.setProducer(built, 0, producerId, numbers.epoch(), numbers.first());
        }
        return built;
    }

    /**
     * Splits the batch into two with half of the records each, for a topic with a smaller limit. Call {@link #bytes}
     * first.
     */
    List<PendingBatch> splitInHalf() {
        List<PendingBatch> halves = List.of(part(), part());
        List<PendingRecord> records = unpack();
        for (int i = 0; i < records.size(); i++) {
            halves.get(i < records.size() / 2 ? 0 : 1).append(records.get(i));
        }
        return distributeHeldBytes(halves);
    }

    /** The batches for the encoded records, in order. A record that has failed gets one of its own, which is never sent. */
    List<PendingBatch> encodedAs(List<BatchEncoder.Result> results) {
        List<PendingBatch> parts = new ArrayList<>();
        PendingBatch last = null;
        for (BatchEncoder.Result result : results) {
            if (last == null || last.rejection != null || result.failure() != null) {
                last = part();
                last.isEncoded = true;
                last.rejection = result.failure();
                parts.add(last);
            }
            last.append(result.record());
        }
        return distributeHeldBytes(parts);
    }

    /** Whether the records come from a {@link BatchEncoder}. */
    boolean isEncoded() {
        return isEncoded;
    }

    /** Why the batch must not be sent. */
    @Nullable
    JofkaException rejection() {
        return rejection;
    }

    private PendingBatch part() {
        PendingBatch part = new PendingBatch(compression, level, createdNanos);
        part.isEncoded = isEncoded;
        return part;
    }

    /** Together, the parts give back exactly what this batch has taken of the buffer. */
    private List<PendingBatch> distributeHeldBytes(List<PendingBatch> parts) {
        long left = heldBytes;
        for (PendingBatch part : parts) {
            part.heldBytes = Math.min(part.heldBytes, left);
            left -= part.heldBytes;
        }
        parts.getLast().heldBytes += left;
        return parts;
    }

    /** Call {@link #bytes} first. */
    List<PendingRecord> unpack() {
        ByteBuffer built = bytes;
        if (built == null) {
            throw new IllegalStateException("the batch was never sent");
        }
        List<PendingRecord> records = new ArrayList<>();
        for (LogRecord record :
                BatchReader.of(built, 0, new InflationLimits(Integer.MAX_VALUE - 8, Integer.MAX_VALUE))) {
            records.add(new PendingRecord(
                    record.timestampMs(),
                    bytes(record.key()),
                    bytes(record.value()),
                    record.headers(),
                    callbacks.get(records.size())));
        }
        return records;
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer part) {
        if (part == null) {
            return null;
        }
        byte[] bytes = new byte[part.remaining()];
        part.get(part.position(), bytes);
        return bytes;
    }

    void completeRecord(int record, int partition, long baseOffset, long appendTimeMs) {
        callbacks.get(record).stored(partition, baseOffset < 0 ? -1 : baseOffset + record, appendTimeMs);
    }

    void failRecord(int record, JofkaException why) {
        callbacks.get(record).failed(why);
    }
}
