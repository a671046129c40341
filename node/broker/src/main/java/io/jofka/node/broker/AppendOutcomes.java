package io.jofka.node.broker;

import io.jofka.api.fault.Fault;
import io.jofka.node.partition.AppendAnswer;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Turns the answers of a leader's machine into the outcomes that producers get. */
public final class AppendOutcomes {
    private AppendOutcomes() {}

    /**
     * Verdicts that rest on records being absent become retriable while another replica may have those records.
     *
     * @param mayLackEnd see {@code LeaderReplica.mayLackEnd}
     * @param isDoubtful see {@code LeaderReplica.Context.isDoubtful}
     */
    public static ProduceOutcome of(
            AppendAnswer answer, long logStart, boolean mayLackEnd, BooleanSupplier isDoubtful) {
        return switch (answer) {
            // a marker that was ignored
            case AppendAnswer.Done d
            when d.lastOffset() < 0 && mayLackEnd ->
                new ProduceOutcome.Refused(
                        Fault.LEADER_NOT_AVAILABLE, "The leader has not yet compared its log with the other replicas.");
            case AppendAnswer.Done d ->
                new ProduceOutcome.Appended(d.baseOffset(), d.lastOffset(), d.appendTimeMs(), logStart, d.duplicate());
            case AppendAnswer.Refused r
            when r.fault() == Fault.SEQUENCE_GAP && (mayLackEnd || isDoubtful.getAsBoolean()) ->
                new ProduceOutcome.Refused(Fault.LEADER_NOT_AVAILABLE, r.detail());
            case AppendAnswer.Refused r -> new ProduceOutcome.Refused(r.fault(), r.detail(), List.of(), logStart);
            case AppendAnswer.Unknown u -> new ProduceOutcome.Unknown(u.fault(), u.detail());
        };
    }
}
