package io.jofka.node.groups.streams;

import io.jofka.node.common.TopicPartition;
import java.util.UUID;

/**
 * A task as an entry of a {@link io.jofka.node.shard.PartitionSet}: the topic id holds its role and the number of its
 * subtopology. So assignments of tasks are kept, stored and compared like those of partitions, and every entry has one
 * owner at a time. Each standby task of the same partition is an entry of its own.
 */
public final class Task {
    private static final long ACTIVE = 1;
    private static final long WARMUP = 2;
    /** The role of the first standby task; those of the others follow. */
    private static final long STANDBY = 16;

    /** What a member does with a task. */
    public enum Role {
        ACTIVE,
        STANDBY,
        WARMUP
    }

    private Task() {}

    public static TopicPartition active(int subtopology, int partition) {
        return new TopicPartition(new UUID(ACTIVE, subtopology), partition);
    }

    public static TopicPartition warmup(int subtopology, int partition) {
        return new TopicPartition(new UUID(WARMUP, subtopology), partition);
    }

    /** @param copy from 0 to the number of standby replicas - 1 */
    public static TopicPartition standby(int copy, int subtopology, int partition) {
        return new TopicPartition(new UUID(STANDBY + copy, subtopology), partition);
    }

    /** The same task in its active role: the same for all entries of the task. */
    public static TopicPartition active(TopicPartition task) {
        return role(task) == Role.ACTIVE ? task : active(subtopology(task), task.partition());
    }

    public static Role role(TopicPartition task) {
        long code = task.topicId().getMostSignificantBits();
        return code == ACTIVE ? Role.ACTIVE : code == WARMUP ? Role.WARMUP : Role.STANDBY;
    }

    public static int subtopology(TopicPartition task) {
        return (int) task.topicId().getLeastSignificantBits();
    }

    static int copy(TopicPartition standby) {
        return (int) (standby.topicId().getMostSignificantBits() - STANDBY);
    }
}
