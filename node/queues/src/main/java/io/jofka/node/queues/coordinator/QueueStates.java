package io.jofka.node.queues.coordinator;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import java.util.List;

/** What backups need of a cluster's queues. Thread-safe; blocks, and throws problems. */
public interface QueueStates {
    /**
     * @param position the first offset that was never taken
     * @param open pages with the earlier records that are not done
     */
    record Progress(TopicPartition partition, long position, List<ByteString> open) {}

    /** Each record has a state that it had during the call. */
    Progress save(QueueRef queue, TopicPartition partition);

    /** Creates a paused queue as it was saved, or adds the topics to the existing one, and sets their progress. */
    void restore(QueueRef saved, List<String> topics, List<Progress> progress, long savedAtMs);
}
