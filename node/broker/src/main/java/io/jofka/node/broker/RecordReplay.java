package io.jofka.node.broker;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.LostRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the committed records of a partition one by one, for callers that rebuild state from them. Thread-safe; blocks.
 */
public record RecordReplay(FetchService log) {
    private static final int PAGE_BYTES = 1 << 20;

    /** How far a partition was read. */
    public sealed interface Read {
        /** Everything up to the high watermark, which is {@code next}. */
        record All(long next) implements Read {}

        record Failed(String detail) implements Read {}
    }

    /**
     * Passes on all records from the offset on, except control records. Their bytes are valid only during the call.
     *
     * @param waitMs how long to wait if nothing is committed after the offset yet
     */
    public Read read(TopicPartition partition, long from, int waitMs, Consumer<LogRecord> into) {
        return read(partition, from, waitMs, into, () -> {});
    }

    /** @param lost called where an operator has accepted the loss of records */
    public Read read(TopicPartition partition, long from, int waitMs, Consumer<LogRecord> into, Runnable lost) {
        long offset = from;
        while (true) {
            FetchPosition position = new FetchPosition(partition, offset, PAGE_BYTES);
            FetchRequest request = new FetchRequest(
                    List.of(position), 1, PAGE_BYTES, offset == from ? waitMs : 0, Isolation.READ_UNCOMMITTED);
            switch (log.fetch(request).getFirst()) {
                case FetchOutcome.Data data -> {
                    try (var slice = data.slice()) {
                        if (slice.isEmpty()) {
                            return data.offsets().highWatermark() > offset
                                    ? new Read.Failed("the topic's log ends before its high watermark")
                                    : new Read.All(offset);
                        }
                        replay(slice.toBuffer(), into, lost);
                        offset = slice.nextOffset();
                    } catch (BadBatch damaged) {
                        return new Read.Failed("the topic is damaged at offset " + offset);
                    }
                }
                case FetchOutcome.Rejected rejected -> {
                    if (rejected.offsets().logStartOffset() <= offset) {
                        return new Read.Failed(rejected.detail());
                    }
                    offset = rejected.offsets().logStartOffset();
                }
                case FetchOutcome.Diverged diverged -> {
                    return new Read.Failed("the topic's log has diverged");
                }
            }
        }
    }

    /** Passes on the record at this offset, unless the log does not have it. */
    public Read readOne(TopicPartition partition, long offset, Consumer<LogRecord> into) {
        FetchRequest request =
                new FetchRequest(List.of(new FetchPosition(partition, offset, 1)), 0, 1, 0, Isolation.READ_UNCOMMITTED);
        return switch (log.fetch(request).getFirst()) {
            case FetchOutcome.Data data -> {
                try (var slice = data.slice()) {
                    if (slice.isEmpty() && offset < data.offsets().logEndOffset()) {
                        yield new Read.Failed("offset " + offset + " is not known to be committed yet");
                    }
                    replay(
                            slice.toBuffer(),
                            record -> {
                                if (record.offset() == offset) {
                                    into.accept(record);
                                }
                            },
                            () -> {});
                    yield new Read.All(offset + 1);
                } catch (BadBatch damaged) {
                    yield new Read.Failed("the topic is damaged at offset " + offset);
                }
            }
            case FetchOutcome.Rejected rejected ->
                rejected.fault() == Fault.OFFSET_OUT_OF_RANGE
                        ? new Read.All(offset + 1)
                        : new Read.Failed(rejected.detail());
            case FetchOutcome.Diverged diverged -> new Read.Failed("the topic's log has diverged");
        };
    }

    private static void replay(ByteBuffer batches, Consumer<LogRecord> into, Runnable lost) {
        for (BatchReader batch : BatchSequence.of(batches, InflationLimits.defaults())) {
            if (LostRecords.isPlaceholder(batch.header())) {
                lost.run();
            } else if (!batch.header().isControl()) {
                batch.forEach(into);
            }
        }
    }
}
