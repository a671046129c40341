package io.jofka.streams;

import io.jofka.streams.engine.ErrorPolicy;
import io.jofka.streams.engine.Plan;
import java.time.Duration;

/**
 * What becomes of a record that a step cannot handle, because a {@code Serde} or one of your functions throws. Errors of
 * the cluster are none of a record: they are retried. Immutable.
 */
public final class Errors {
    private static final long MAX_MS = 60_000;

    private final ErrorPolicy policy;

    private Errors(ErrorPolicy policy) {
        this.policy = policy;
    }

    /** The default: writes the record to {@code <application>.errors}, with headers that say what happened. */
    public static Errors deadLetter() {
        return new Errors(ErrorPolicy.DEFAULT);
    }

    /** Counts the record and skips it. */
    public static Errors skip() {
        return new Errors(new ErrorPolicy(ErrorPolicy.Action.SKIP, ErrorPolicy.DEFAULT.maxPerMinute(), 0, 0));
    }

    /** Stops the application. It starts with the same record again. */
    public static Errors stop() {
        return new Errors(new ErrorPolicy(ErrorPolicy.Action.STOP, 0, 0, 0));
    }

    /**
     * Stops the application after more errors within a minute, 1,000 by default: a bad release must not turn a whole
     * topic into errors.
     */
    public Errors atMost(int maxPerMinute) {
        return new Errors(new ErrorPolicy(policy.action(), maxPerMinute, policy.retries(), policy.pauseMs()));
    }

    /**
     * First calls a function that throws again, up to so many times and with this pause before each. Its task waits
     * meanwhile, except for functions of {@code call}, so all pauses together take at most a minute.
     */
    public Errors retry(int times, Duration pause) {
        if (times < 0 || pause.isNegative() || pause.toMillis() * times > MAX_MS) {
            throw new IllegalArgumentException("A record can be tried again for up to a minute, not " + times
                    + " times with pauses of " + pause + ".");
        }
        return new Errors(new ErrorPolicy(policy.action(), policy.maxPerMinute(), times, pause.toMillis()));
    }

    ErrorPolicy policy(Plan plan) {
        if (policy.retries() > 0) {
            plan.noteBlockingStep();
        }
        return policy;
    }
}
