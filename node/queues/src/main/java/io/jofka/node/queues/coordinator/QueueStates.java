package io.jofka.node.queues.coordinator;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.ScheduleStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What backups need of a cluster's queues. Thread-safe; blocks, and throws problems. */
public interface QueueStates {
    /**
     * @param position the first offset that was never taken
     * @param open pages with the earlier records that are not done
     */
    record Progress(TopicPartition partition, long position, List<ByteString> open) {}

    /** Each record has a state that it had during the call. */
    Progress save(QueueRef queue, TopicPartition partition);

    /** No schedule of the queue begins to fire for this time; 0 ends that. */
    List<ScheduleStatus> holdSchedules(QueueRef queue, int holdMs);

    /**
     * Creates a paused queue as it was saved, or adds the topics to the existing one, and sets their progress.
     *
     * @param savedUntilMs maps the name of a schedule to the time up to which the topics have its records; empty
     *     for one that stays as it is
     */
    void restore(
            QueueRef saved,
            List<String> topics,
            List<Progress> progress,
            Function<String, Optional<Long>> savedUntilMs);
}
