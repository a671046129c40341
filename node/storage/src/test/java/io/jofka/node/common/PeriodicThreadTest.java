package io.jofka.node.common;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeriodicThreadTest {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private final LinkedBlockingQueue<Long> calls = new LinkedBlockingQueue<>();

    private PeriodicThread started(PeriodicThread.Step step) {
        PeriodicThread thread = new PeriodicThread("test", step);
        thread.start();
        return thread;
    }

    @Test
    void theStepDecidesHowLongToPause() throws Exception {
        try (PeriodicThread _ = started(() -> {
            calls.add(System.nanoTime());
            return 30;
        })) {
            long first = calls.take();
            assertThat(calls.take() - first, greaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(30)));
        }
    }

    @Test
    void aCallDuringTheStepIsNotLost() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        CountDownLatch woken = new CountDownLatch(1);
        try (PeriodicThread thread = started(() -> {
            running.countDown();
            await(woken);
            calls.add(System.nanoTime());
            return HOUR_MS;
        })) {
            running.await();
            thread.wake();
            woken.countDown();
            calls.take();
            calls.take();
            thread.wake();
            calls.take();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aFailureDoesNotEndTheThread() throws Exception {
        AtomicBoolean first = new AtomicBoolean(true);
        try (PeriodicThread _ = started(() -> {
            calls.add(System.nanoTime());
            if (first.getAndSet(false)) {
                throw new IllegalStateException("expected by this test");
            }
            return HOUR_MS;
        })) {
            calls.take();
            calls.take();
            assertThat(first.get(), is(false));
        }
    }
}
