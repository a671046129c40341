package io.jofka.node.records.read;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/** Finds the next record after an offset, and its timestamp. Thread-safe; call on virtual threads. */
public record RecordTimes(FetchService log) {

    public static final int MAX_MARKERS = 32;
    private static final int MAX_MARKER_BYTES = 128;
    private static final int MAX_FETCHES = 3;
    private static final int LATER_FETCH_BYTES = 16 << 10;

    /**
     * Timestamp of the first record at or after an offset, in ms since 1970; empty if there is none to read now. Records of open
     * transactions count, and transaction markers do not.
     */
    public OptionalLong firstTimestampFrom(TopicPartition partition, long offset) {
        long next = offset;
        for (int fetches = 0; fetches < MAX_FETCHES; fetches++) {
            int bytes = fetches == 0 ? 1 : LATER_FETCH_BYTES;
            List<FetchPosition> requested = List.of(new FetchPosition(partition, next, bytes));
            FetchOutcome outcome = log.fetchLoaded(new FetchRequest(requested, 0, bytes, 0, Isolation.READ_UNCOMMITTED))
                    .getFirst();
            if (!(outcome instanceof FetchOutcome.Data data)) {
                break;
            }
            try (var slice = data.slice()) {
                OptionalLong found = slice.isEmpty() ? OptionalLong.empty() : first(slice.toBuffer(), offset);
                if (slice.isEmpty() || found.isPresent()) {
                    return found;
                }
                next = slice.nextOffset();
            }
        }
        return OptionalLong.empty();
    }

    /** Whether a few offsets, up to but not including {@code end}, are known to hold only transaction markers. */
    public boolean hasOnlyMarkers(TopicPartition partition, long first, long end) {
        if (end <= first || end - first > MAX_MARKERS) {
            return false;
        }
        int bytes = (int) (end - first) * MAX_MARKER_BYTES;
        List<FetchOutcome> outcomes = log.fetch(new FetchRequest(
                List.of(new FetchPosition(partition, first, bytes)), 0, bytes, 0, Isolation.READ_UNCOMMITTED));
        try {
            if (!(outcomes.getFirst() instanceof FetchOutcome.Data data)
                    || data.slice().isEmpty()
                    || data.slice().nextOffset() < end) {
                return false;
            }
            for (BatchReader batch : BatchSequence.of(data.slice().toBuffer(), InflationLimits.defaults())) {
                if (!batch.header().isControl() && batch.header().baseOffset() < end) {
                    return false;
                }
            }
            return true;
        } catch (BadBatch | StorageFailure unreadable) {
            return false;
        } finally {
            FetchOutcome.close(outcomes);
        }
    }

    private static OptionalLong first(ByteBuffer bytes, long offset) {
        try {
            for (BatchReader batch : BatchSequence.of(bytes, InflationLimits.defaults())) {
                for (LogRecord record : batch) {
                    if (record.offset() >= offset && !batch.header().isControl()) {
                        return OptionalLong.of(record.timestampMs());
                    }
                }
            }
        } catch (BadBatch unreadable) {
            // treated as no record
        }
        return OptionalLong.empty();
    }
}
