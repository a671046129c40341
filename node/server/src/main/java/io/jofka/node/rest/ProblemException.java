package io.jofka.node.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import java.io.Serial;

/** Ends the blocking code that handles a request with a problem. State machines and futures return an {@link Outcome} instead. */
public final class ProblemException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;
    private final boolean closing;

    public ProblemException(Problem problem) {
        this(problem, false);
    }

    /** @param closing close the connection after the response instead of reading the rest of the body */
    public ProblemException(Problem problem, boolean closing) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
        this.closing = closing;
    }

    public ProblemException(Fault fault, String detail) {
        this(Problem.of(fault, detail));
    }

    /** @param pointer JSON pointer into the body, or {@code ?name} for a parameter */
    public static ProblemException at(Fault fault, String pointer, String detail) {
        return new ProblemException(Problem.of(fault, detail).at(pointer));
    }

    /** For an invalid query parameter. */
    public static ProblemException parameter(String name, String detail) {
        return new ProblemException(Problem.of(Fault.INVALID_PARAMETER, detail).at("?" + name));
    }

    /** Returns the value of an outcome, or throws its rejection as a problem. */
    public static <T> T valueOrThrow(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Ok<T>(T value) -> value;
            case Outcome.Rejected<T>(Fault fault, String detail, String pointer) -> {
                Problem problem = Problem.of(fault, detail.isEmpty() || detail.endsWith(".") ? detail : detail + ".");
                throw new ProblemException(pointer.isEmpty() ? problem : problem.at(pointer));
            }
        };
    }

    /** See {@link Problem#suggest}. */
    public ProblemException suggest(String... parameters) {
        return new ProblemException(problem.suggest(parameters), closing);
    }

    public boolean isClosing() {
        return closing;
    }

    public Problem problem() {
        return problem;
    }
}
