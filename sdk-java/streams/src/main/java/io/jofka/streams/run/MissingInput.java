package io.jofka.streams.run;

import io.jofka.api.model.Partition;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskFailure;
import java.util.OptionalLong;

/** Decides how a task continues if its position is outside the log of an input. */
record MissingInput(TopicAdmin topics, Plan plan) {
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
                > topics.get(plan.stateTopic()).createdIndex()) {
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
}
