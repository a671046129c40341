package io.jofka.node.records.copy;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.DeadLetterOrigin;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.produce.CopiedRecord;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.RecordSink;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The records that one request copies. They count against the node's memory until it is closed. Not thread-safe. */
final class CopyPage implements RecordSink, AutoCloseable {
    private final AdmissionLimit memory;
    private final int maxBytes;
    private final String sourceName;
    private final TopicImage target;
    private final boolean keepsPartitions;
    private final boolean takesAnyOrigin;
    private final List<CopiedRecord> records = new ArrayList<>();
    /** For each position, the first offset that did not fit. */
    private final Map<Position, Long> deferred = new HashMap<>();

    private @Nullable String unreadable;
    private long bytes;
    private int otherOrigins;

    /**
     * @param maxBytes only the first record may exceed this
     * @param takesAnyOrigin whether it also copies the dead letters of other topics than the target
     */
    CopyPage(
            AdmissionLimit memory,
            int maxBytes,
            String sourceName,
            TopicImage target,
            boolean keepsPartitions,
            boolean takesAnyOrigin) {
        this.takesAnyOrigin = takesAnyOrigin;
        this.sourceName = sourceName;
        this.target = target;
        this.keepsPartitions = keepsPartitions;
        this.memory = memory;
        this.maxBytes = maxBytes;
    }

    @Override
    public void record(Position position, LogRecord record) {
        if (!deferred.isEmpty() || !add(position.partition(), record)) {
            deferred.putIfAbsent(position, record.offset());
        }
    }

    /** A letter that was replayed to its topic keeps its headers, but is an ordinary record there. */
    private boolean isOfOtherTopic(LogRecord record) {
        return DeadLetterOrigin.of(record.headers())
                .filter(origin ->
                        !origin.topic().equals(target.name()) && !origin.topic().equals(sourceName))
                .isPresent();
    }

    /** Returns false if the page has no room for the record. */
    boolean add(TopicPartition source, LogRecord record) {
        if (!takesAnyOrigin && isOfOtherTopic(record)) {
            otherOrigins++;
            return true;
        }
        long size = BatchBuilder.upperBound(record.key(), record.value(), record.headers());
        if (!records.isEmpty() && bytes + size > maxBytes) {
            return false;
        }
        memory.acquire(size);
        bytes += size;
        int partition = keepsPartitions
                ? source.partition()
                : DeadLetterOrigin.partitionIn(
                        target.name(), target.partitions().size(), record.headers());
        records.add(new CopiedRecord(source, record.copy(), partition));
        return true;
    }

    /** The number of dead letters that were left out. */
    int otherOrigins() {
        return otherOrigins;
    }

    @Override
    public void unreadable(Position position, long offset, long lastOffset, String why) {
        unreadable = "The record at offset " + offset + " of partition "
                + position.partition().partition() + " is unreadable: " + why;
    }

    @Override
    public long decodedBytes() {
        return 0;
    }

    /** Moves the positions back to the records that did not fit, so that the next page starts with them. */
    void rewind() {
        deferred.forEach(Position::moveTo);
    }

    /** Throws a problem if one could not be read. */
    List<CopiedRecord> records() {
        if (unreadable != null) {
            throw new ProblemException(Fault.INVALID_RECORD, unreadable);
        }
        return records;
    }

    @Override
    public void close() {
        memory.release(bytes);
    }
}
