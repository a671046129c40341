package io.jofka.cli.backup;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.PartitionProducer;
import io.jofka.cli.backup.Manifest.SavedPartition;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.consume.FetchedPartition;
import io.jofka.sdk.error.ProblemException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Copies the committed batches of one partition, in one pass or several. Not thread-safe. */
final class PartitionBackup {
    private final Admin admin;
    private final BatchClient batches;
    private final String topic;
    private final int partition;
    private final boolean isCompacted;
    private final BatchFile file;
    private long start;
    private long next;
    private long records;
    private int largestBatch;
    /** Offsets that were deleted between those that are saved. */
    private long missed;
    /** The first offset that was left out because its commit is too late. */
    private long firstExcluded = Long.MAX_VALUE;

    private @Nullable Mark mark;

    private record Mark(BatchFile.Mark file, long start, long next, long records, long missed) {}

    PartitionBackup(
            Admin admin, BatchClient batches, String topic, int partition, boolean isCompacted, BatchFile file) {
        this.admin = admin;
        this.batches = batches;
        this.topic = topic;
        this.partition = partition;
        this.isCompacted = isCompacted;
        this.file = file;
    }

    SavedPartition saved() {
        return new SavedPartition(start, next, records);
    }

    int largestBatch() {
        return largestBatch;
    }

    long missed() {
        return missed;
    }

    /** Remembers what is saved now, for {@link #reset}. */
    void mark() {
        mark = new Mark(file.mark(), start, next, records, missed);
    }

    void reset() {
        Mark to = Objects.requireNonNull(mark);
        file.reset(to.file());
        start = to.start();
        next = to.next();
        records = to.records();
        missed = to.missed();
        firstExcluded = Long.MAX_VALUE;
    }

    /** Whether records were deleted before they were read, since the mark. */
    boolean hasMissedRecords() {
        return mark != null && (missed > mark.missed() || start > mark.start());
    }

    /** Whether a record that was left out may have replaced one that belongs in the backup. */
    boolean mayLackCompactedRecords() {
        return firstExcluded != Long.MAX_VALUE
                && admin.topics().segments(topic, partition).stream()
                        .anyMatch(segment -> segment.baseOffset() > firstExcluded);
    }

    /**
     * Continues up to {@code end} at least, and waits for the transactions before it. A compacted partition is read up to
     * the end of the last response, since later records may have replaced earlier ones meanwhile.
     *
     * @param copied called with the number of records of each response
     */
    void copy(long end, TaskCommits commits, LongConsumer copied) throws IOException, InterruptedException {
        long movedNanos = System.nanoTime();
        for (long until = end; next < until; ) {
            FetchedPartition part = batches.read(topic, partition, next);
            if (part.logStart() > next
                    && part.problem()
                            .filter(why -> why.code().equals(Fault.OFFSET_OUT_OF_RANGE.name()))
                            .isPresent()) {
                skipTo(part.logStart());
                continue;
            }
            BatchClient.check(topic, partition, part);
            if (part.nextOffset() > next) {
                copied.accept(write(part.bytes(), commits));
                next = part.nextOffset();
                movedNanos = System.nanoTime();
            } else if (System.nanoTime() - movedNanos > batches.timeout().toNanos()) {
                throw new IOException(stalled(part, until));
            }
            until = isCompacted ? Math.max(until, part.lastStable()) : until;
        }
    }

    private void skipTo(long logStart) {
        if (records == 0) {
            start = logStart;
        } else {
            missed += logStart - next;
        }
        next = logStart;
    }

    private long write(ByteBuffer bytes, TaskCommits commits) throws IOException {
        long before = records;
        int from = bytes.position();
        int at = from;
        for (BatchReader batch : BatchSequence.of(bytes, SavedLog.ANY_SIZE)) {
            BatchHeader header = batch.header();
            if (commits.excludes(header) && !header.isControl()) {
                file.append(bytes.slice(from, at - from));
                from = at + header.sizeBytes();
                firstExcluded = Math.min(firstExcluded, header.baseOffset());
            } else if (!header.isControl()) {
                largestBatch = Math.max(largestBatch, header.sizeBytes());
                // the first batch may begin before the first offset
                records += header.baseOffset() >= start
                        ? header.recordCount()
                        : batch.toList().stream()
                                .filter(record -> record.offset() >= start)
                                .count();
            }
            at += header.sizeBytes();
        }
        file.append(bytes.slice(from, at - from));
        return records - before;
    }

    private String stalled(FetchedPartition part, long end) {
        String name = topic + "-" + partition;
        if (part.lastStable() >= part.highWatermark()) {
            return "Partition " + name + " has no records at offset " + next + ", although it ends at " + end + ".";
        }
        return "The records of " + name + " from offset " + next + " on are behind " + openTransaction()
                + ", which has not ended within " + batches.timeout().toSeconds()
                + " s. Raise --timeout, or end it with 'jofka transaction abort'.";
    }

    private String openTransaction() {
        try {
            Set<Long> producers = admin.topics().producers(topic, partition).stream()
                    .filter(one -> Objects.requireNonNullElse(one.openTransactionStartOffset(), Long.MAX_VALUE) <= next)
                    .map(PartitionProducer::producerId)
                    .collect(Collectors.toSet());
            return admin.transactions().list().stream()
                    .filter(one -> producers.contains(one.producerId()))
                    .findFirst()
                    .map(one -> "the open transaction of '" + one.transaction() + "'")
                    .orElse("an open transaction of the producer " + producers);
        } catch (ProblemException notAllowed) {
            return "an open transaction";
        }
    }
}
