package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Timeouts;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class FetchWaiterTest {
    private static final int WAITS = 20_000;
    private static final long LONG = TimeUnit.MINUTES.toNanos(2);
    private static final long SHORT = TimeUnit.MILLISECONDS.toNanos(20);

    /** Another thread sets timeouts meanwhile, so that setting one may have to wait for a lock. */
    @Test
    void noWakeIsLostWhileTheTimeoutIsSet() throws Exception {
        SynchronousQueue<Optional<FetchWaiter>> waiters = new SynchronousQueue<>();
        AtomicBoolean over = new AtomicBoolean();
        Thread other = Thread.ofPlatform().start(() -> {
            while (!over.get()) {
                Timeouts.after(LONG, () -> {}).cancel(false);
            }
        });
        CompletableFuture<Integer> intime = new CompletableFuture<>();
        Thread waiting = Thread.startVirtualThread(() -> intime.complete(waitAgainAndAgain(waiters)));
        for (Optional<FetchWaiter> next = waiters.take(); next.isPresent(); next = waiters.take()) {
            next.get().wake();
        }
        over.set(true);
        other.join();
        waiting.join();
        assertThat(intime.get(), is(WAITS));
    }

    /** Returns how many waits ended before the first one that lasted as long as its timeout. */
    private static int waitAgainAndAgain(SynchronousQueue<Optional<FetchWaiter>> waiters) {
        int ended = 0;
        try {
            for (boolean late = false; ended < WAITS && !late; ended += late ? 0 : 1) {
                FetchWaiter waiter = new FetchWaiter();
                waiters.put(Optional.of(waiter));
                long began = System.nanoTime();
                waiter.await(LONG);
                late = System.nanoTime() - began >= LONG;
            }
            waiters.put(Optional.empty());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ended;
    }

    @Test
    void aWaitEndsWithItsTimeout() throws Exception {
        CompletableFuture<Long> waited = new CompletableFuture<>();
        Thread.startVirtualThread(() -> {
            long began = System.nanoTime();
            new FetchWaiter().await(SHORT);
            waited.complete(System.nanoTime() - began);
        });
        assertThat(waited.get(), greaterThanOrEqualTo(SHORT));
    }

    @Test
    void anInterruptEndsAWait() throws Exception {
        Thread waiting = Thread.startVirtualThread(() -> new FetchWaiter().await(TimeUnit.HOURS.toNanos(1)));
        waiting.interrupt();
        waiting.join();
    }
}
