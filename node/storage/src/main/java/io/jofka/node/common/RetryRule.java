package io.jofka.node.common;

import java.util.Optional;

/** Decides after each attempt of one request whether to retry it. Called by one thread at a time. */
@FunctionalInterface
public interface RetryRule<O> {
    /** The outcome for the caller; empty: send the request again, which requires {@code timeLeft}. */
    Optional<O> after(O outcome, boolean timeLeft);
}
