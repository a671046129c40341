package io.jofka.node.kafka.handler;

import io.jofka.api.fault.Fault;
import org.apache.kafka.common.protocol.Errors;

/** Maps faults to error codes that group members expect; clients fail on any other code. */
public final class GroupErrors {
    private GroupErrors() {}

    /**
     * During a rebalance, some clients treat COORDINATOR_NOT_AVAILABLE as fatal. All clients rejoin on {@code instead}.
     */
    public static Errors replaceIfUnavailable(Errors error, Errors instead) {
        return error == Errors.COORDINATOR_NOT_AVAILABLE ? instead : error;
    }

    public static Errors of(Fault fault) {
        return switch (fault) {
            // The client looks up the coordinator again and retries.
            case COORDINATOR_NOT_AVAILABLE, OUTCOME_UNKNOWN, STARTING -> Errors.COORDINATOR_NOT_AVAILABLE;
            case NOT_COORDINATOR, SHUTTING_DOWN -> Errors.NOT_COORDINATOR;
            // The client retries after a short pause.
            case COORDINATOR_LOAD_IN_PROGRESS, OVERLOADED, TOO_MANY_REQUESTS -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case Fault other -> KafkaErrors.of(other);
        };
    }
}
