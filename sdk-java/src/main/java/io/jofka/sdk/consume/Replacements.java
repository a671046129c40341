package io.jofka.sdk.consume;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.json.Problems;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides whether a member joins again after a later join has taken its name. That may have been a delayed attempt of its own, so it does.
 * If it is then replaced again soon, another process has the name, and the two would replace each other for ever. Thread-safe.
 */
final class Replacements {
    private static final long SOON_NANOS = Duration.ofMinutes(1).toNanos();

    private OptionalLong tookBackNanos = OptionalLong.empty();
    private boolean isReplaced;
    private boolean hasGivenUp;

    synchronized void note(long nowNanos) {
        isReplaced = true;
        hasGivenUp |= tookBackNanos.isPresent() && nowNanos - tookBackNanos.getAsLong() < SOON_NANOS;
    }

    /** Whether the name belongs to another join, which must not be made to leave. */
    synchronized boolean isReplaced() {
        return isReplaced;
    }

    /** Throws if the member has given up its name. */
    synchronized void beforeJoin(MemberSettings settings, long nowNanos) {
        if (hasGivenUp) {
            throw new ProblemException(Problems.of(
                    Fault.FENCED_INSTANCE_ID,
                    "Another consumer has joined group '" + settings.group() + "' as '" + settings.member()
                            + "'. Give each consumer its own name."));
        }
        tookBackNanos = isReplaced ? OptionalLong.of(nowNanos) : tookBackNanos;
        isReplaced = false;
    }
}
