package io.jofka.node.common;

import java.util.Optional;

/** Port through which the failure lab damages the logs of this node. Thread-safe; may throw {@code StorageFailure}. */
public interface ReplicaFiles {
    /** Identifies a batch on all replicas. */
    record Batch(long baseOffset, int crc) {}

    /** A committed batch in the middle of the log, away from retention and from the readers of new records. */
    Optional<Batch> findCommittedBatch(TopicPartition partition);

    /** Whether damage has been found in the log and has not been repaired. */
    boolean isDamaged(TopicPartition partition);

    /** Reads the batch; returns whether the log has it intact. */
    boolean hasIntactBatch(TopicPartition partition, Batch batch);

    /**
     * Flips one bit of the batch in its segment file, and reads the batch so that the damage is found.
     *
     * @param announce runs just before the file changes
     * @return false if the log no longer has the batch
     */
    boolean flipBit(TopicPartition partition, Batch batch, Runnable announce);
}
