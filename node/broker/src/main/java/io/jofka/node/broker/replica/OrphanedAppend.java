package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.partition.AppendResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * An append that a leader had written but not acknowledged when another node became leader. As a follower, the node
 * soon learns whether the records are kept; until then the caller waits.
 *
 * @param callers completes the future, since callers must not continue on the thread that holds the replica's lock
 */
record OrphanedAppend(
        CompletableFuture<ProduceOutcome> future, AppendResponse.Done written, long deadlineNanos, Executor callers) {
    private static final ProduceOutcome UNKNOWN = new ProduceOutcome.Unknown(
            Fault.NOT_LEADER, "Another node leads the partition; it is unknown whether the records were kept.");

    /** Message when no electable replica holds the records. */
    static final String GONE = "Another node leads the partition; the records were not kept.";

    long lastOffset() {
        return written.lastOffset();
    }

    /** The new leader's high watermark has passed the records, and this log is a prefix of the leader's. */
    void committed(long logStart) {
        complete(new ProduceOutcome.Appended(
                written.baseOffset(), written.lastOffset(), written.appendTimeMs(), logStart, written.duplicate()));
    }

    void completeUnknown() {
        complete(UNKNOWN);
    }

    /** The records can safely be sent again. */
    void rejected() {
        complete(new ProduceOutcome.Rejected(Fault.NOT_LEADER, GONE));
    }

    /** The deadline of the request has passed. */
    void completeTimedOut() {
        complete(new ProduceOutcome.Unknown(
                Fault.OUTCOME_UNKNOWN,
                "The records from offset " + written.baseOffset()
                        + " are written, but not all in-sync replicas acknowledged them in time."));
    }

    private void complete(ProduceOutcome outcome) {
        callers.execute(() -> future.complete(outcome));
    }
}
