package io.jofka.streams.run;

import io.jofka.api.model.Partition;
import io.jofka.api.model.PartitionOffset;
import io.jofka.api.model.Topic;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.streams.engine.InputFingerprint;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides where a task continues if an input has lost records, or was created again. If it goes back to the beginning,
 * the task itself checks that the records there are new.
 */
final class InputOffsetResolver {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 300;
    private static final long LATEST_MS = Instant.parse("9999-12-31T00:00:00Z").toEpochMilli();

    private final JofkaClient client;
    private final TopicAdmin topics;
    private final Plan plan;

    InputOffsetResolver(JofkaClient client, Plan plan) {
        this.client = client;
        this.topics = client.admin().topics();
        this.plan = plan;
    }

    /** Returns the offset at which to continue after a fetch was out of range. Throws if there is no safe one. */
    long resolve(TopicPartition partition, long position, Task task) {
        Partition log = topics.partition(partition.topic(), partition.partition());
        Long start = log.logStartOffset();
        Long end = log.logEndOffset();
        if (start == null || end == null || (start <= position && position <= end)) {
            return position;
        }
        if (position < start) {
            task.errors()
                    .reportSkipped(
                            partition.topic(),
                            "Offsets " + position + " to " + (start - 1) + " of " + partition
                                    + " were deleted before they were read. The task continues at " + start + ".");
            task.skipTo(partition.topic(), start);
        } else {
            requireCreatedAgain(partition, end, position);
        }
        return start;
    }

    /** A partition may end before the position only if its topic was created again. */
    private void requireCreatedAgain(TopicPartition partition, long end, long position) {
        if (!isNewerThanState(partition.topic())) {
            throw new TaskFailure(
                    partition + " ends at offset " + end + ", but the application has read it up to " + position
                            + ": the topic has lost records that are in the state. Restore all its topics from one backup, or "
                            + StateLog.resetAdvice(plan.application()),
                    null);
        }
    }

    /** Returns the offset at which a task starts: its position, unless the topic was replaced by one with other records. */
    long start(TopicPartition partition, long position, long logStart, long logEnd, Task task) {
        Topic topic = topics.get(partition.topic());
        InputFingerprint processed = task.open(topic.name(), topic.id());
        if (position < 0) {
            // stored at once, so that records that are deleted before the first one is processed are noticed
            task.skipTo(topic.name(), logStart);
            return logStart;
        }
        if (plan.internalTopics().containsKey(topic.name()) || topic.id().equals(processed.topicId())) {
            return position;
        }
        if (processed.lastOffset() < 0) {
            return startAgain(topic, partition, position, logStart, task);
        }
        // offsets that were skipped in the old topic may have records in this one
        long next = Math.max(processed.lastOffset() + 1, Math.min(position, logStart));
        if (next > logEnd) {
            // decided now: by the first fetch, the new topic may have grown beyond the position
            requireCreatedAgain(partition, logEnd, position);
            return logStart;
        }
        boolean isNewer = isNewerThanState(topic.name());
        boolean isKnown = processed.topicId() != null;
        Comparison found = isKnown || isNewer ? compare(topic, partition, processed, logStart) : Comparison.SAME;
        if (found == Comparison.DIFFERENT) {
            return logStart;
        }
        if (found == Comparison.UNKNOWN && isKnown && isNewer) {
            task.errors()
                    .reportSkipped(
                            topic.name(),
                            partition + " was restored or created again, and has no record at offset "
                                    + processed.lastOffset()
                                    + " to compare with the last one that was processed. The task continues at " + next
                                    + "; earlier records of the new topic are not read.");
        }
        task.skipTo(topic.name(), next);
        return next;
    }

    /** Nothing was processed in the old topic, so all records of this one are new. */
    private long startAgain(Topic topic, TopicPartition partition, long position, long logStart, Task task) {
        if (isNewerThanState(topic.name())) {
            task.errors()
                    .reportSkipped(
                            topic.name(),
                            partition + " was restored or created again before the task had processed a record of it."
                                    + " Records that only the old topic had were not read. The task continues at "
                                    + logStart + (logStart == 0 ? "." : "; earlier records were deleted."));
        } else if (position < logStart) {
            // restored together with the state: the first fetch finds the gap
            return position;
        }
        task.skipTo(topic.name(), logStart);
        return logStart;
    }

    /** Whether a partition has the records that were processed. */
    private enum Comparison {
        SAME,
        DIFFERENT,
        UNKNOWN
    }

    private Comparison compare(Topic topic, TopicPartition partition, InputFingerprint processed, long logStart) {
        long last = processed.lastOffset();
        if (last < logStart) {
            return Comparison.UNKNOWN;
        }
        if (firstNewer(partition, processed)
                .flatMap(offset -> firstFrom(partition, offset, last + 1))
                .filter(processed::isBefore)
                .isPresent()) {
            return Comparison.DIFFERENT;
        }
        return firstFrom(partition, last, last + 1)
                .map(record -> processed.differsFrom(record) ? Comparison.DIFFERENT : Comparison.SAME)
                .orElseGet(() ->
                        processed.lastHash() == 0 || isCompacted(topic) ? Comparison.UNKNOWN : Comparison.DIFFERENT);
    }

    private static boolean isCompacted(Topic topic) {
        return String.valueOf(topic.configs().get("cleanup.policy")).contains("compact");
    }

    private boolean isNewerThanState(String topic) {
        return topics.get(topic).createdIndex() > topics.get(plan.stateTopic()).createdIndex();
    }

    /** The offset of the first record that is newer than all that were processed. */
    private Optional<Long> firstNewer(TopicPartition partition, InputFingerprint processed) {
        if (processed.newestMs() < 0 || processed.newestMs() >= LATEST_MS) {
            return Optional.empty();
        }
        return topics
                .offsets(
                        partition.topic(),
                        Instant.ofEpochMilli(processed.newestMs() + 1).toString())
                .offsets()
                .stream()
                .filter(one -> one.partition() == partition.partition())
                .findFirst()
                .map(PartitionOffset::offset);
    }

    /** The first committed record between two offsets. */
    private Optional<ConsumerRecord<byte[], byte[]>> firstFrom(TopicPartition partition, long from, long before) {
        try (Consumer<byte[], byte[]> reader =
                client.consumer(new ConsumerConfig().maxRecords(1).fetchBytes(1), Serde.bytes(), Serde.bytes())) {
            reader.assign(List.of(partition));
            reader.seek(partition, from);
            for (int polls = 0; reader.position(partition) < before; polls++) {
                List<ConsumerRecord<byte[], byte[]>> records = reader.poll(POLL);
                if (!records.isEmpty()) {
                    return Optional.of(records.getFirst()).filter(record -> record.offset() < before);
                }
                if (polls == MAX_POLLS) {
                    throw new UnreachableException("Partition " + partition + " cannot be read now.", null);
                }
            }
            return Optional.empty();
        }
    }
}
