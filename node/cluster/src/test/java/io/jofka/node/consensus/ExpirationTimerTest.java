package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ExpirationTimerTest {
    private static void assertTimeout(CompletableFuture<String> wait) {
        assertThat(assertThrows(ExecutionException.class, wait::get).getCause(), instanceOf(TimeoutException.class));
    }

    @Test
    void aWaitEndsWithTheEnginesTimeoutUnlessItEndedBefore() throws Exception {
        try (ExpirationTimer timer = new ExpirationTimer()) {
            long began = System.nanoTime();
            CompletableFuture<String> served = timer.failAfter(TimeUnit.HOURS.toMillis(1));
            CompletableFuture<String> quiet = timer.failAfter(20);
            served.complete("records");
            assertTimeout(quiet);
            assertThat(System.nanoTime() - began, greaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(20)));
            assertThat(served.get(), is("records"));
        }
    }

    @Test
    void aClosedTimerEndsNewWaitsImmediately() {
        ExpirationTimer timer = new ExpirationTimer();
        timer.close();
        assertTimeout(timer.failAfter(TimeUnit.HOURS.toMillis(1)));
    }
}
