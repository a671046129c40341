package io.jofka.sdk.produce;

import io.jofka.sdk.error.JofkaException;

/** What to do after a {@link SendOutcome}. */
sealed interface RetryDecision {
    /** The batch is stored: call its callbacks. */
    record Done(long baseOffset, long appendTimeMs) implements RetryDecision {}

    /** The batch has failed: call its callbacks. */
    record GivenUp(JofkaException why) implements RetryDecision {}

    /** The batch, or its halves, will be sent again. */
    record Retry() implements RetryDecision {}
}
