package io.jofka.node.broker;

import io.jofka.api.model.DamagedOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The damage in the replicas of a partition on all nodes, for operators. Thread-safe; futures never fail. */
public interface PartitionDamage {
    enum Action {
        DESCRIBE,
        /** Starts a pass of the scrubber, and returns at once. */
        SCRUB,
        /** Repairs the leader's log without the records that no running replica has. */
        ACCEPT_LOSS
    }

    /**
     * @param givenUp the offsets whose loss this call has accepted
     * @param scrubbedMs when the scrubber last finished the log, or when the log was created; 0 if unknown
     */
    record Report(List<DamagedOffsets> damaged, List<DamagedOffsets> givenUp, boolean scrubbing, long scrubbedMs) {}

    /** Asks the replica on a node. */
    CompletableFuture<Outcome<Report>> ask(int node, TopicPartition partition, Action action);
}
