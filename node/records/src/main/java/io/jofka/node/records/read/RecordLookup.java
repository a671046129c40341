package io.jofka.node.records.read;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads committed records by their offsets. Thread-safe. */
public record RecordLookup(DataContext context, FetchService log) {
    private static final int RECORD_BYTES = 16 << 10;
    private static final int RANGE_BYTES = 1 << 20;

    /** A new leader may not yet know that a record is committed. */
    private static final int WAIT_MS = 1_000;

    /**
     * Returns a copy of the record, or throws a problem.
     *
     * @param pointer the part of the request that names the record
     */
    public LogRecord require(TopicImage topic, int partition, long offset, String pointer) {
        List<LogRecord> found = new ArrayList<>(1);
        if (!read(topic, partition, offset, offset, record -> found.add(record.copy())) || found.isEmpty()) {
            throw notFound(partition, offset, pointer);
        }
        return found.getFirst();
    }

    private static ProblemException notFound(int partition, long offset, String pointer) {
        return ProblemException.at(
                Fault.NOT_FOUND,
                pointer,
                "There is no committed record at offset " + offset + " of partition " + partition + ".");
    }

    /** Passes on the records from the first offset to the last. Returns false if the log does not have all these offsets. */
    public boolean read(TopicImage topic, int partition, long first, long last, Consumer<LogRecord> records) {
        if (first < 0 || topic.partition(partition).isEmpty()) {
            return false;
        }
        Position position = new Position(topic.name(), new TopicPartition(topic.id(), partition), first);
        while (position.next() <= last) {
            long from = position.next();
            ReadOptions options = new ReadOptions(
                    (int) Math.min(last - from, context.limits().maxReadRecords() - 1) + 1,
                    from == last
                            ? RECORD_BYTES
                            : Math.min(RANGE_BYTES, context.limits().maxReadBytes()),
                    WAIT_MS,
                    Isolation.READ_COMMITTED,
                    "");
            MultiPartitionReader.Result page = MultiPartitionReader.of(context, log)
                    .read(List.of(position), options, new Sink(first, last, records));
            for (MultiPartitionReader.Unavailable unavailable : page.unavailable()) {
                if (unavailable.problem().fault() != Fault.OFFSET_OUT_OF_RANGE) {
                    throw new ProblemException(unavailable.problem());
                }
            }
            if (position.next() == from || !page.deletedRanges().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private record Sink(long first, long last, Consumer<LogRecord> records) implements RecordSink {
        @Override
        public void record(Position position, LogRecord record) {
            if (record.offset() <= last) {
                records.accept(record);
            }
        }

        @Override
        public void unreadable(Position position, long offset, long lastOffset, String why) {
            if (offset <= last) {
                throw new ProblemException(
                        Fault.INVALID_RECORD,
                        "The record at offset " + Math.max(first, offset) + " of partition "
                                + position.partition().partition() + " is unreadable: " + why);
            }
        }

        @Override
        public long decodedBytes() {
            return 0;
        }
    }
}
