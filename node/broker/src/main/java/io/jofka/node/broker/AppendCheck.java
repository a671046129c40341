package io.jofka.node.broker;

import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Decides at the leader whether valid batches may be appended, whoever built them. Runs on the producer's thread, for all
 * topics, so it must be quick for those that are not its own. Thread-safe.
 */
@FunctionalInterface
public interface AppendCheck {
    /**
     * Returns why the batches are rejected, or empty. An exception rejects them too.
     *
     * @param batches read-only
     */
    Optional<ProduceOutcome.Rejected> rejection(TopicPartition partition, ByteBuffer batches);
}
