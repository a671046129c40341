package io.jofka.node.common;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Retries a request that was certainly not executed, and one that may have been executed only if it is repeatable. Once
 * an attempt may have been executed, the rejection of a later one proves nothing: the outcome stays unknown.
 */
public final class SafeRetries<O> implements RetryRule<O> {
    /** Whether an attempt executed the request, and whether a retry can help. */
    public enum AttemptResult {
        /** The request was executed. */
        EXECUTED,
        /** Nothing was executed; another leader or a later attempt may succeed. */
        TRANSIENT,
        /** Nothing was executed, and a retry would not change that. */
        REJECTED,
        /** The request may have been executed. */
        UNKNOWN
    }

    private final Function<O, AttemptResult> classifier;
    private final boolean repeatable;
    private final UnaryOperator<O> unknown;
    private boolean mayHaveExecuted;

    /**
     * @param repeatable whether executing the request twice has the same effect as executing it once
     * @param unknown turns a rejection into an unknown outcome
     */
    public SafeRetries(Function<O, AttemptResult> classifier, boolean repeatable, UnaryOperator<O> unknown) {
        this.classifier = classifier;
        this.repeatable = repeatable;
        this.unknown = unknown;
    }

    /** For a request of which an earlier attempt has already had this outcome. */
    public SafeRetries<O> withEarlierOutcome(O earlier) {
        mayHaveExecuted |= classifier.apply(earlier) == AttemptResult.UNKNOWN;
        return this;
    }

    /** Whether the request would be retried after this outcome if there is time. */
    public boolean isRetried(O outcome) {
        return switch (classifier.apply(outcome)) {
            case TRANSIENT -> true;
            case UNKNOWN -> repeatable;
            case EXECUTED, REJECTED -> false;
        };
    }

    @Override
    public Optional<O> after(O outcome, boolean timeLeft) {
        AttemptResult result = classifier.apply(outcome);
        if (timeLeft && isRetried(outcome)) {
            mayHaveExecuted |= result == AttemptResult.UNKNOWN;
            return Optional.empty();
        }
        boolean rejected = result == AttemptResult.TRANSIENT || result == AttemptResult.REJECTED;
        return Optional.of(rejected && mayHaveExecuted ? unknown.apply(outcome) : outcome);
    }
}
