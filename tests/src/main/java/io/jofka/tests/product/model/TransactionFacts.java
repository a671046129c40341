package io.jofka.tests.product.model;

import org.jspecify.annotations.Nullable;

/** The outcome of one transaction. */
public final class TransactionFacts {
    private @Nullable Certainty committed;
    private long endedMs = Long.MAX_VALUE;

    /** For records that are sent outside of transactions. */
    public static TransactionFacts none() {
        TransactionFacts none = new TransactionFacts();
        none.end(Certainty.CERTAIN, 0);
        return none;
    }

    public void end(Certainty isCommitted, long nowMs) {
        committed = isCommitted;
        endedMs = nowMs;
    }

    /** A copy, which is aborted if this transaction runs. */
    TransactionFacts ended(long nowMs) {
        TransactionFacts copy = new TransactionFacts();
        copy.end(committed == null ? Certainty.IMPOSSIBLE : committed, Math.min(endedMs, nowMs));
        return copy;
    }

    boolean isRunning() {
        return committed == null;
    }

    boolean isCommitted() {
        return committed == Certainty.CERTAIN;
    }

    boolean mayBeCommitted() {
        return committed == Certainty.CERTAIN || committed == Certainty.OPEN;
    }

    /** One visible record shows that all are committed. */
    void observeCommitted() {
        committed = Certainty.CERTAIN;
    }

    long endedMs() {
        return endedMs;
    }
}
