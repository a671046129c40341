package io.jofka.node.metadata;

import io.jofka.api.fault.Fault;

/** The controller's reply to a command. */
public sealed interface ControllerReply<A> {
    /** The command was decided, and its records, if any, are committed and applied here, up to {@code index}. */
    record Done<A>(long index, A response) implements ControllerReply<A> {}

    /** The command was not executed, or possibly executed if the fault is {@link Fault#OUTCOME_UNKNOWN}. */
    record Failed<A>(Fault fault, String detail) implements ControllerReply<A> {}
}
