package io.jofka.node.common;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Retries a request that was certainly not executed, and one that may have been executed only if it is repeatable. Once
 * an attempt may have been executed, the rejection of a later one proves nothing: the outcome stays unknown.
 */
public final class SafeRetries<O> implements RetryRule<O> {
    /** What an outcome proves about its attempt. */
    public enum Proof {
        /** The request was executed. */
        EXECUTED,
        /** Nothing was executed; another leader or a later attempt may succeed. */
        TRANSIENT,
        /** Nothing was executed, and a retry would not change that. */
        REJECTED,
        /** The request may have been executed. */
        UNKNOWN
    }

    private final Function<O, Proof> proof;
    private final boolean repeatable;
    private final UnaryOperator<O> unknown;
    private boolean perhapsExecuted;

    /**
     * @param repeatable whether executing the request twice has the same effect as executing it once
     * @param unknown turns a rejection into an unknown outcome
     */
    public SafeRetries(Function<O, Proof> proof, boolean repeatable, UnaryOperator<O> unknown) {
        this.proof = proof;
        this.repeatable = repeatable;
        this.unknown = unknown;
    }

    /** For a request of which an earlier attempt has already had this outcome. */
    public SafeRetries<O> continuing(O earlier) {
        perhapsExecuted |= proof.apply(earlier) == Proof.UNKNOWN;
        return this;
    }

    /** Whether the request would be retried after this outcome if there is time. */
    public boolean isRetried(O outcome) {
        return switch (proof.apply(outcome)) {
            case TRANSIENT -> true;
            case UNKNOWN -> repeatable;
            case EXECUTED, REJECTED -> false;
        };
    }

    @Override
    public Optional<O> after(O outcome, boolean timeLeft) {
        Proof proved = proof.apply(outcome);
        if (timeLeft && isRetried(outcome)) {
            perhapsExecuted |= proved == Proof.UNKNOWN;
            return Optional.empty();
        }
        boolean rejected = proved == Proof.TRANSIENT || proved == Proof.REJECTED;
        return Optional.of(rejected && perhapsExecuted ? unknown.apply(outcome) : outcome);
    }
}
