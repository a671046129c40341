package io.jofka.node.records.read;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.rest.ProblemException;

/** Turns the results of offset lookups into values or problems. */
public final class Lookups {
    private Lookups() {}

    public static <T> T getOrThrow(Outcome<T> result) {
        return switch (result) {
            case Outcome.Ok<T>(T value) -> value;
            case Outcome.Rejected<T>(Fault fault, String detail, String _) -> throw new ProblemException(fault, detail);
        };
    }
}
