package io.jofka.sdk.error;

import io.jofka.api.fault.Fault;
import io.jofka.api.fault.Problem;
import java.util.Optional;

/**
 * A node rejected the request; the problem says why. Nothing was changed, unless {@link #isOutcomeUnknown()} is true:
 * the node had an internal error, a gateway responded in its place, or an earlier request of the same call got no
 * response.
 */
public final class ProblemException extends JofkaException {
    private static final long serialVersionUID = 1;

    private final transient Problem problem;
    private final boolean isOutcomeUnknown;

    public ProblemException(Problem problem) {
        this(problem, false);
    }

    /** {@code isPerhapsDone} is true if an earlier request of the call got no response. */
    public ProblemException(Problem problem, boolean isPerhapsDone) {
        super(
                problem.code() + ": " + problem.detail()
                        + (problem.suggestions().isEmpty()
                                ? ""
                                : " Set " + String.join(" or ", problem.suggestions()) + "."),
                null);
        this.problem = problem;
        this.isOutcomeUnknown = isPerhapsDone || !provesThatNothingWasDone(problem);
    }

    /** Faults that this SDK does not know are judged by their HTTP status. */
    private static boolean provesThatNothingWasDone(Problem problem) {
        return problem.fault()
                .map(fault -> fault != Fault.OUTCOME_UNKNOWN && fault.status() != 500)
                .orElse(problem.status() / 100 == 4);
    }

    /** Returns the problem as the node sent it. */
    public Problem problem() {
        return problem;
    }

    /**
     * Returns the catalogue entry of the problem; empty if the node is newer than this SDK and its fault is unknown
     * here.
     */
    public Optional<Fault> fault() {
        return problem.fault();
    }

    /** Whether the problem is this fault. */
    public boolean is(Fault fault) {
        return problem.code().equals(fault.name());
    }

    @Override
    public boolean isRetriable() {
        return problem.retriable();
    }

    @Override
    public boolean isOutcomeUnknown() {
        return isOutcomeUnknown;
    }
}
