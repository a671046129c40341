package io.jofka.cli.backup;

import io.jofka.api.batch.BatchAppender;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.CutReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.cli.backup.Manifest.SavedPartition;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.consume.FetchedPartition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Restores one partition with its offsets, and continues where an earlier attempt stopped. Not thread-safe. */
final class PartitionRestore {

    private final BatchClient client;
    private final BackupDirectory files;
    private final String savedTopic;
    private final String topic;
    private final int partition;
    private final SavedPartition saved;
    /** The offsets that the partition has before the restore. */
    private long start;

    private long end;

    PartitionRestore(BatchClient client, BackupDirectory files, SavedTopic savedTopic, String topic, int partition) {
        this.client = client;
        this.files = files;
        this.savedTopic = savedTopic.name();
        this.topic = topic;
        this.partition = partition;
        this.saved = savedTopic.partitions().get(partition);
    }

    /**
     * Sets what the partition has now. Returns false unless that is a beginning of the backup.
     *
     * @param isCompacted whether it may lack records other than its last one
     */
    boolean isContinuable(long from, long to, boolean isCompacted) throws IOException, InterruptedException {
        start = from;
        end = to;
        try (SavedLog log = files.readLog(savedTopic, partition)) {
            LogRecord expected = log.nextRecord(saved.startOffset());
            if (expected != null && expected.offset() < start) {
                return false;
            }
            for (long next = start; next < end; ) {
                FetchedPartition part = client.read(topic, partition, next, true);
                BatchClient.check(topic, partition, part);
                for (BatchReader batch : BatchSequence.of(part.bytes(), CutReader.ANY_SIZE)) {
                    for (LogRecord record : batch.header().isControl() ? List.<LogRecord>of() : batch) {
                        if (record.offset() < next) {
                            continue;
                        }
                        expected = isCompacted && expected != null && expected.offset() < record.offset()
                                ? log.nextRecord(record.offset())
                                : expected;
                        if (!record.equals(expected)) {
                            return false;
                        }
                        expected = log.nextRecord(0);
                    }
                }
                if (part.nextOffset() <= next) {
                    return false;
                }
                next = part.nextOffset();
            }
            return expected == null || expected.offset() >= end;
        }
    }

    /** Returns the first objection to a batch that is still to be restored. */
    Optional<String> find(Function<BatchReader, Optional<String>> objection) throws IOException {
        try (SavedLog log = files.readLog(savedTopic, partition)) {
            for (BatchReader batch = log.next(); batch != null; batch = log.next()) {
                Optional<String> found =
                        batch.header().isControl() || batch.header().nextOffset() <= end
                                ? Optional.empty()
                                : objection.apply(batch);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    long end() {
        return end;
    }

    /** Whether some offsets have no records. */
    boolean hasGaps() {
        return saved.records() < saved.endOffset();
    }

    /** Whether offsets before the first record have to be deleted. */
    boolean needsTruncation() {
        return start < saved.startOffset();
    }

    /** Restores what is missing. {@code copied} is called with the number of records of each batch. */
    void run(TopicAdmin topics, BatchAppender appender, long gap, LongConsumer copied) throws IOException {
        if (needsTruncation()) {
            appender.skipTo(saved.startOffset());
            appender.flush();
            topics.truncate(topic, partition, saved.startOffset());
        }
        try (SavedLog log = files.readLog(savedTopic, partition)) {
            for (BatchReader batch = log.next(); batch != null; batch = log.next()) {
                if (!batch.header().isControl()) {
                    appender.append(batch);
                    copied.accept(batch.header().recordCount());
                }
            }
        }
        appender.skipTo(saved.endOffset() + gap);
        appender.flush();
    }
}
