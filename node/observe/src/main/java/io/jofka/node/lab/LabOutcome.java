package io.jofka.node.lab;

import io.jofka.api.fault.Fault;

/** The outcome of a request to the lab. */
public sealed interface LabOutcome {
    /** The request was carried out, with this result. */
    record Done(LabState state) implements LabOutcome {}

    /** It was not possible. */
    record Rejected(Fault fault, String detail) implements LabOutcome {}
}
