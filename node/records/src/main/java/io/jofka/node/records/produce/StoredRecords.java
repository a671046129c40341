package io.jofka.node.records.produce;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.ProblemException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Compares the records of a repeated request with those that the first one stored. Thread-safe. */
record StoredRecords(FetchService log) {
    private static final int WAIT_MS = 2_000;

    /**
     * Returns the stored timestamps, or empty if the records are different. Records that are already deleted count as the
     * same.
     *
     * @param sent one batch
     */
    Optional<long[]> timestamps(TopicPartition partition, Appended original, ByteBuffer sent) {
        List<LogRecord> expected = records(sent, 0, Long.MAX_VALUE);
        FetchPosition position = new FetchPosition(partition, original.baseOffset(), 1);
        FetchOutcome outcome = log.fetchLoaded(
                        new FetchRequest(List.of(position), 1, 1, WAIT_MS, Isolation.READ_UNCOMMITTED))
                .getFirst();
        if (!(outcome instanceof FetchOutcome.Data data)) {
            return outcome instanceof FetchOutcome.Rejected rejected && rejected.fault() == Fault.OFFSET_OUT_OF_RANGE
                    ? Optional.of(new long[0])
                    : unreadable();
        }
        try (var slice = data.slice()) {
            if (slice.isEmpty()) {
                return unreadable();
            }
            List<LogRecord> stored = records(slice.toBuffer(), original.baseOffset(), original.lastOffset());
            boolean same = stored.size() == expected.size();
            for (int i = 0; same && i < stored.size(); i++) {
                same = isSame(stored.get(i), expected.get(i));
            }
            return same
                    ? Optional.of(
                            stored.stream().mapToLong(LogRecord::timestampMs).toArray())
                    : Optional.empty();
        } catch (BadBatch damaged) {
            return unreadable();
        }
    }

    private static Optional<long[]> unreadable() {
        throw new ProblemException(
                Fault.LEADER_NOT_AVAILABLE,
                "The records of the first request cannot be compared at the moment; repeat the request.");
    }

    private static List<LogRecord> records(ByteBuffer batches, long from, long to) {
        List<LogRecord> records = new ArrayList<>();
        for (BatchReader batch : BatchSequence.of(batches, InflationLimits.defaults())) {
            for (LogRecord one : batch) {
                if (one.offset() >= from && one.offset() <= to) {
                    records.add(one);
                }
            }
        }
        return records;
    }

    private static boolean isSame(LogRecord one, LogRecord other) {
        return Objects.equals(one.key(), other.key())
                && Objects.equals(one.value(), other.value())
                && stableHeaders(one).equals(stableHeaders(other));
    }

    /** Clients often send each attempt with a trace of its own, and a delay counts from each attempt. */
    private static List<RecordHeader> stableHeaders(LogRecord one) {
        return one.headers().stream()
                .filter(header ->
                        !TraceHeaders.isTrace(header) && !header.name().equals(DueTime.HEADER))
                .toList();
    }
}
