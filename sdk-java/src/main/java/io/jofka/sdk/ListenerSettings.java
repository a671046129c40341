package io.jofka.sdk;

import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What {@link ListenerBuilder} has collected. {@code pattern} is empty if there are {@code topics}. */
record ListenerSettings(
        String group,
        List<String> topics,
        String pattern,
        int concurrency,
        int maxAttempts,
        Predicate<Throwable> isRetried,
        Duration firstBackoff,
        Duration longestBackoff,
        Optional<String> deadLetterTopic,
        Listener.Unreadable unreadable,
        Duration maxHandlerTime,
        Duration stopTimeout) {
    /** The pause after a record has waited so many times before. */
    Duration backoff(int earlierPauses) {
        return Timeouts.min(longestBackoff, firstBackoff.multipliedBy(1L << Math.min(earlierPauses, Integer.SIZE - 2)));
    }
}
