package io.jofka.node.common;

import io.jofka.api.fault.Fault;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Repeats a request while its coordinator moves. Once an attempt may have been carried out, only a decision about the
 * request proves the contrary.
 */
public final class ShardRetries implements RetryRule<Outcome<?>> {
    private static final Set<Fault> COORDINATOR_MOVE_FAULTS = EnumSet.of(
            Fault.NOT_COORDINATOR,
            Fault.COORDINATOR_NOT_AVAILABLE,
            Fault.COORDINATOR_LOAD_IN_PROGRESS,
            Fault.STARTING,
            Fault.SHUTTING_DOWN);

    private final Set<Fault> others;
    private boolean hadUnknownOutcome;

    /** @param others further faults that are retried; {@code OUTCOME_UNKNOWN} only if a repeat does no harm */
    public ShardRetries(Set<Fault> others) {
        this.others = others;
    }

    @Override
    public Optional<Outcome<?>> after(Outcome<?> outcome, boolean timeLeft) {
        if (!(outcome instanceof Outcome.Rejected<?>(Fault fault, String detail, String _))
                || !(COORDINATOR_MOVE_FAULTS.contains(fault) || others.contains(fault))) {
            return Optional.of(outcome);
        }
        hadUnknownOutcome |= fault == Fault.OUTCOME_UNKNOWN;
        if (timeLeft) {
            return Optional.empty();
        }
        return Optional.of(hadUnknownOutcome ? new Outcome.Rejected<>(Fault.OUTCOME_UNKNOWN, detail) : outcome);
    }

    /** Whether an earlier attempt had an unknown outcome. */
    public boolean mayHaveExecuted() {
        return hadUnknownOutcome;
    }
}
