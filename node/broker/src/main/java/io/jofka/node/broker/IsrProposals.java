package io.jofka.node.broker;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.runtime.IsrChanges;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Sends leaders' proposals for new in-sync replicas to the controller. Never blocks, never fails; thread-safe. */
@FunctionalInterface
public interface IsrProposals {
    void propose(
            TopicPartition partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> isr,
            Map<Integer, UUID> joining,
            IsrChanges.Rejection rejection);
}
