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
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/** Looks up the timestamps of records. Thread-safe; call on virtual threads. */
public record RecordTimes(FetchService log) {

    /** Timestamp of the first record at or after an offset, in ms since 1970; empty if there is none to read now. */
    public OptionalLong from(TopicPartition partition, long offset) {
        List<FetchPosition> requested = List.of(new FetchPosition(partition, offset, 1));
        FetchOutcome outcome = log.fetchLoaded(new FetchRequest(requested, 0, 1, 0, Isolation.READ_COMMITTED))
                .getFirst();
        if (!(outcome instanceof FetchOutcome.Data data)) {
            return OptionalLong.empty();
        }
        try (var slice = data.slice()) {
            return slice.isEmpty() ? OptionalLong.empty() : first(slice.toBuffer(), offset);
        }
    }

    private static OptionalLong first(ByteBuffer bytes, long offset) {
        try {
            for (BatchReader batch : BatchSequence.of(bytes, InflationLimits.defaults())) {
                for (LogRecord record : batch) {
                    if (record.offset() >= offset) {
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
