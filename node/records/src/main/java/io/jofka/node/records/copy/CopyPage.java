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
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The records that one request copies: either dead letters or other records, since their retries are recognized in different ways.
 * They count against the node's memory until it is closed. Not thread-safe.
 */
final class CopyPage implements RecordSink, AutoCloseable {
    private final AdmissionLimit memory;
    private final int maxBytes;
    private final String sourceName;
    private final TopicImage target;
    private final Options options;
    private final SentLetters sent;
    private final List<CopiedRecord> records = new ArrayList<>();
    /** For each position, the first offset that did not fit. */
    private final Map<Position, Long> deferred = new HashMap<>();

    private @Nullable Problem failure;
    private long bytes;
    private int otherOrigins;
    private int sentBefore;
    private int sentByEarlierAttempt;

    /** Null until a record has decided it. */
    private @Nullable Boolean hasLetters;

    /**
     * @param takesAnyOrigin whether it also copies the dead letters of other topics than the target
     * @param sendsAgain whether it also copies dead letters that were sent to the target before
     */
    record Options(boolean keepsPartitions, boolean takesAnyOrigin, boolean sendsAgain) {}

    /** @param maxBytes only the first record may exceed this */
    CopyPage(
            AdmissionLimit memory,
            int maxBytes,
            String sourceName,
            TopicImage target,
            Options options,
            SentLetters sent) {
        this.options = options;
        this.sent = sent;
        this.sourceName = sourceName;
        this.target = target;
        this.memory = memory;
        this.maxBytes = maxBytes;
    }

    @Override
    public void record(Position position, LogRecord record) {
        try {
            if (failure != null || !deferred.isEmpty() || !add(position.partition(), record)) {
                deferred.putIfAbsent(position, record.offset());
            }
        } catch (ProblemException e) {
            // the search would take it for the end of a page
            failure = e.problem();
        }
    }

    /** Returns false if the record belongs to the next page. */
    boolean add(TopicPartition source, LogRecord record) {
        // a letter that was replayed to its topic keeps its headers, but is an ordinary record there
        Optional<String> origin = DeadLetterOrigin.of(record.headers())
                .map(DeadLetterOrigin::topic)
                .filter(topic -> !topic.equals(sourceName));
        if (!options.takesAnyOrigin() && origin.isPresent() && !origin.get().equals(target.name())) {
            otherOrigins++;
            return true;
        }
        if (hasLetters != null && hasLetters != origin.isPresent()) {
            return false;
        }
        hasLetters = origin.isPresent();
        if (hasLetters && !options.sendsAgain()) {
            SentLetters.Sender sender = sent.senderOf(source, record.offset());
            sentBefore += sender == SentLetters.Sender.OTHER_REQUEST ? 1 : 0;
            sentByEarlierAttempt += sender == SentLetters.Sender.THIS_REQUEST ? 1 : 0;
            if (sender != SentLetters.Sender.NOBODY) {
                return true;
            }
        }
        if (hasLetters && records.size() == SentLetters.MAX_CHANGED_ROWS) {
            return false;
        }
        long size = BatchBuilder.upperBound(record.key(), record.value(), record.headers());
        if (!records.isEmpty() && bytes + size > maxBytes) {
            return false;
        }
        memory.acquire(size);
        bytes += size;
        int partition = options.keepsPartitions()
                ? source.partition()
                : DeadLetterOrigin.partitionIn(
                        target.name(), target.partitions().size(), record.headers());
        records.add(new CopiedRecord(source, record.copy(), partition));
        return true;
    }

    /** Whether it has records to copy, and these are dead letters. */
    boolean hasLetters() {
        return Boolean.TRUE.equals(hasLetters) && !records.isEmpty();
    }

    /** The number of records that this request has copied, in all its attempts. */
    int copied() {
        return records.size() + sentByEarlierAttempt;
    }

    /** The number of dead letters that were left out because another request has sent them. */
    int sentBefore() {
        return sentBefore;
    }

    /** The number of dead letters of other topics that were left out. */
    int otherOrigins() {
        return otherOrigins;
    }

    @Override
    public void unreadable(Position position, long offset, long lastOffset, String why) {
        failure = Problem.of(
                Fault.INVALID_RECORD,
                "The record at offset " + offset + " of partition "
                        + position.partition().partition() + " is unreadable: " + why);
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
        if (failure != null) {
            throw new ProblemException(failure);
        }
        return records;
    }

    @Override
    public void close() {
        memory.release(bytes);
    }
}
