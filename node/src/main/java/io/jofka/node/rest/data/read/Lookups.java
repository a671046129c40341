package io.jofka.node.rest.data.read;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.OffsetService.Result;
import io.jofka.node.rest.ProblemException;

/** Turns the results of offset lookups into values or problems. */
final class Lookups {
    private Lookups() {}

    static <T> T value(Result<T> result) {
        return switch (result) {
            case Result.Ok<T>(T value) -> value;
            case Result.Refused<T>(Fault fault, String detail) -> throw new ProblemException(fault, detail);
        };
    }
}
