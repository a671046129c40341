package io.jofka.node.broker;

import io.jofka.api.fault.Fault;
import io.jofka.node.partition.AppendResponse;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Turns the answers of a leader's machine into the outcomes that producers get. */
public final class AppendOutcomes {
    private AppendOutcomes() {}

    /**
     * Outcomes that depend on records missing from this log become retriable errors while another replica may have them.
     *
     * @param mayLackEnd see {@code InheritedLog.mayHaveLostTail}
     * @param mayBeStaleLeader see {@code LeaderReplica.Context.mayBeStaleLeader}
     */
    public static ProduceOutcome of(
            AppendResponse response, long logStart, boolean mayLackEnd, BooleanSupplier mayBeStaleLeader) {
        return switch (response) {
            // a marker that was ignored
            case AppendResponse.Done d
            when d.lastOffset() < 0 && mayLackEnd ->
                new ProduceOutcome.Rejected(
                        Fault.LEADER_NOT_AVAILABLE, "The leader has not yet compared its log with the other replicas.");
            case AppendResponse.Done d ->
                new ProduceOutcome.Appended(d.baseOffset(), d.lastOffset(), d.appendTimeMs(), logStart, d.duplicate());
            case AppendResponse.Rejected r
            when r.fault() == Fault.SEQUENCE_GAP && (mayLackEnd || mayBeStaleLeader.getAsBoolean()) ->
                new ProduceOutcome.Rejected(Fault.LEADER_NOT_AVAILABLE, r.detail());
            case AppendResponse.Rejected r -> new ProduceOutcome.Rejected(r.fault(), r.detail(), List.of(), logStart);
            case AppendResponse.Unknown u -> new ProduceOutcome.Unknown(u.fault(), u.detail());
        };
    }
}
