package io.jofka.sdk;

import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.http.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Pauses between attempts until a time has passed. Not thread-safe. */
final class Retries {
    private final Backoff backoff = new Backoff();
    private final long endNanos;

    Retries(Duration timeout) {
        this.endNanos = System.nanoTime() + timeout.toNanos();
    }

    /** Repeats a request while it fails with a transient error. */
    <T extends @Nullable Object> T call(Supplier<T> request) {
        while (true) {
            try {
                return request.get();
            } catch (JofkaException failure) {
                if (!failure.isTransient() || !pause()) {
                    throw failure;
                }
            }
        }
    }

    /** Returns false instead of pausing if the time has passed or the thread is interrupted. */
    boolean pause() {
        if (System.nanoTime() - endNanos >= 0) {
            return false;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(backoff.nextNanos());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
