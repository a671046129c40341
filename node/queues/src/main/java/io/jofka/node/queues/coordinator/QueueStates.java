package io.jofka.node.queues.coordinator;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.Schedule;
import java.util.List;
import java.util.OptionalLong;

/** What backups need of a cluster's queues. Thread-safe; blocks, and throws problems. */
public interface QueueStates {
    /**
     * @param position the first offset that was never taken
     * @param open pages with the earlier records that are not done
     */
    record Progress(TopicPartition partition, long position, List<ByteString> open) {}

    /** Each record has a state that it had during the call. */
    Progress save(QueueRef queue, TopicPartition partition);

    List<Schedule> schedules(QueueRef queue);

    /**
     * No schedule of the queue begins to fire for this time; 0 ends that. Returns a number that changes when one has fired, or nothing
     * while a record is on its way.
     */
    OptionalLong holdSchedules(QueueRef queue, int holdMs);

    /** Creates a paused queue as it was saved, without its schedules, or adds the topics to the existing one, and sets their progress. */
    void restore(QueueRef saved, List<String> topics, List<Progress> progress);

    /** Lets a schedule continue after its saved records, with the rights that it had. */
    void restoreSchedule(String queue, Schedule saved);
}
