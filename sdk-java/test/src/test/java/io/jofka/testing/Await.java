package io.jofka.testing;

import static org.hamcrest.MatcherAssert.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.hamcrest.Matcher;

/** Waits for a condition with a deadline. */
final class Await {
    private Await() {}

    static <T> void until(String what, Callable<T> value, Matcher<? super T> expected) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(100);
        T last = value.call();
        while (!expected.matches(last) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            last = value.call();
        }
        assertThat(what, last, expected);
    }
}
