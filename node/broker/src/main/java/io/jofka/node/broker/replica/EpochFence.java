package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import java.util.Optional;

/** Checks the leader epoch that a caller knows against the partition's (KIP-320). */
final class EpochFence {
    private EpochFence() {}

    /** Empty if the epochs match; {@code current} is the caller's epoch, -1 if not specified. */
    static Optional<Fault> check(int current, int leaderEpoch) {
        if (current < 0 || current == leaderEpoch) {
            return Optional.empty();
        }
        return Optional.of(current < leaderEpoch ? Fault.FENCED_LEADER_EPOCH : Fault.UNKNOWN_LEADER_EPOCH);
    }

    static String detail(int current, int leaderEpoch) {
        return "The request has leader epoch " + current + "; the partition is at epoch " + leaderEpoch + ".";
    }
}
