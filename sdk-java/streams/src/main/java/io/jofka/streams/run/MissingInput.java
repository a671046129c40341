package io.jofka.streams.run;

import io.jofka.api.model.Partition;
import io.jofka.api.model.PartitionOffset;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides how a task continues if its position is outside the log of an input. */
final class MissingInput {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 300;

    private final JofkaClient client;
    private final TopicAdmin topics;
    private final Plan plan;

    MissingInput(JofkaClient client, Plan plan) {
        this.client = client;
        this.topics = client.admin().topics();
        this.plan = plan;
    }

    /** Returns the offset at which to continue, after reporting why; empty if the position is valid. Throws if there is no safe one. */
    OptionalLong resolve(TopicPartition partition, long position, Task task) {
        Partition log = topics.partition(partition.topic(), partition.partition());
        Long start = log.logStartOffset();
        Long end = log.logEndOffset();
        if (start == null || end == null || (start <= position && position <= end)) {
            return OptionalLong.empty();
        }
        if (position < start) {
            task.errors()
                    .skipped(
                            partition.topic(),
                            "Offsets " + position + " to " + (start - 1) + " of " + partition
                                    + " were deleted before they were read. The task continues at " + start + ".");
        } else if (topics.get(partition.topic()).createdIndex()
                        > topics.get(plan.stateTopic()).createdIndex()
                && hasOnlyNewerRecords(partition, start, end, task)) {
            task.errors()
                    .skipped(
                            partition.topic(),
                            partition + " ends at offset " + end + ", before the position " + position
                                    + ": the topic was created again. The task continues at " + start + ".");
        } else {
            throw new TaskFailure(
                    partition + " ends at offset " + end + ", but the application has read it up to " + position
                            + ": the topic has lost records that are in the state. Restore all its topics from one backup, or "
                            + StateLog.reset(plan.application()),
                    null);
        }
        task.skipTo(partition.topic(), start);
        return OptionalLong.of(start);
    }

    /** Otherwise the topic may be restored from an older backup than the state. */
    private boolean hasOnlyNewerRecords(TopicPartition partition, long start, long end, Task task) {
        OptionalLong lastMs = task.lastTimestampMs(partition.topic());
        return start == end
                || lastMs.isEmpty()
                || firstAt(partition, lastMs.getAsLong() + 1)
                        .map(PartitionOffset::offset)
                        .filter(first -> first == start)
                        .isPresent();
    }

    private Optional<PartitionOffset> firstAt(TopicPartition partition, long timeMs) {
        return topics
                .offsets(
                        partition.topic(),
                        Instant.ofEpochMilli(Math.max(0, timeMs)).toString())
                .offsets()
                .stream()
                .filter(one -> one.partition() == partition.partition() && one.offset() != null)
                .findFirst();
    }

    /**
     * Returns the offset at which a task starts. That is its position, unless the topic was created again and has grown
     * beyond it.
     */
    long start(TopicPartition partition, long position, long logStart, long logEnd, Task task) {
        OptionalLong lastMs = task.lastTimestampMs(partition.topic());
        if (position <= logStart
                || position > logEnd
                || lastMs.isEmpty()
                || plan.own().containsKey(partition.topic())
                || topics.get(partition.topic()).createdIndex()
                        < topics.get(plan.stateTopic()).createdIndex()
                || !isReplaced(partition, position - 1, lastMs.getAsLong())) {
            return position;
        }
        task.errors()
                .skipped(
                        partition.topic(),
                        partition + " has another record at offset " + (position - 1)
                                + " than the task has processed: the topic was created again. The task continues at "
                                + logStart + ".");
        task.skipTo(partition.topic(), logStart);
        return logStart;
    }

    private boolean isReplaced(TopicPartition partition, long offset, long timestampMs) {
        try (Consumer<byte[], byte[]> reader = client.consumer(
                new ConsumerConfig()
                        .maxRecords(1)
                        .committedOnly(false)
                        .fetchBytes(1)
                        .bufferBytes(1),
                Serde.bytes(),
                Serde.bytes())) {
            reader.assign(List.of(partition));
            reader.seek(partition, offset);
            for (int polls = 0; polls < MAX_POLLS && reader.position(partition) == offset; polls++) {
                if (reader.poll(POLL).stream()
                        .anyMatch(record -> record.offset() == offset && record.timestampMs() != timestampMs)) {
                    return true;
                }
            }
            return false;
        }
    }
}
