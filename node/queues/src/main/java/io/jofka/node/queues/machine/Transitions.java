package io.jofka.node.queues.machine;

import io.jofka.node.common.Invariant;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.State;

/** The changes of state that a job can make. Every change of an open record is checked here. */
final class Transitions {
    private Transitions() {}

    /** A late reject still counts for a job that waits for its next attempt. */
    static void check(InFlightRange run, State before) {
        boolean isAllowed = before == run.state
                || switch (run.state) {
                    case READY -> true;
                    case LOCKED -> before == State.READY;
                    case DELAYED -> before == State.LOCKED;
                    case DYING, DEAD -> before != State.DEAD;
                    case UNRECOGNIZED -> false;
                };
        Invariant.check(isAllowed, "offset %s goes from %s to %s", run.first, before, run.state);
    }

    /** A late accept still counts unless the job is dying, and a truncation expires any job. */
    static void checkEnd(InFlightRange run, JobOutcome.Kind outcome) {
        boolean isAllowed = switch (outcome) {
            case DONE, EXCLUDED -> run.state != State.DYING;
            case CANCELLED, SKIPPED -> run.state != State.LOCKED;
            case DISCARDED, EXPIRED -> true;
            case NONE, FINISHED, FORGOTTEN, UNRECOGNIZED -> false;
        };
        Invariant.check(isAllowed, "offset %s ends as %s while it is %s", run.first, outcome, run.state);
    }
}
