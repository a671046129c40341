package io.jofka.node.common;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TimeoutsTest {
    private static final long SHORT = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long ENDLESS = TimeUnit.HOURS.toNanos(1);

    @Test
    void tasksRunInTheOrderOfTheirTimesAndNotEarlier() throws Exception {
        long began = System.nanoTime();
        CompletableFuture<Boolean> sooner = new CompletableFuture<>();
        CompletableFuture<Long> later = new CompletableFuture<>();
        Future<?> last = Timeouts.after(ENDLESS, () -> {});
        var _ = Timeouts.after(SHORT, () -> sooner.complete(later.isDone()));
        var _ = Timeouts.after(2 * SHORT, () -> later.complete(System.nanoTime() - began));
        assertThat(sooner.get(), is(false));
        assertThat(later.get(), greaterThanOrEqualTo(2 * SHORT));
        assertThat("the task that was set first still waits", last.cancel(false), is(true));
    }

    @Test
    void aCancelledTaskDoesNotRun() throws Exception {
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        CompletableFuture<Boolean> next = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        // holds the timer's thread, so that the task cannot run before it is cancelled
        var _ = Timeouts.after(0, release::join);
        try {
            Timeouts.after(SHORT, () -> cancelled.complete(true)).cancel(false);
        } finally {
            release.complete(true);
        }
        var _ = Timeouts.after(2 * SHORT, () -> next.complete(cancelled.isDone()));
        assertThat(next.get(), is(false));
    }

    @Test
    void getReportsEveryOutcomeAsTheFutureDoes() throws Exception {
        assertThat(Timeouts.get(later(future -> future.complete(7)), Long.MAX_VALUE), is(7));
        IllegalStateException cause = new IllegalStateException("broken");
        CompletableFuture<Integer> failing = later(future -> future.completeExceptionally(cause));
        assertThat(
                assertThrows(ExecutionException.class, () -> Timeouts.get(failing, Long.MAX_VALUE))
                        .getCause(),
                is(cause));
        CompletableFuture<Integer> cancelled = later(future -> future.cancel(false));
        assertThrows(CancellationException.class, () -> Timeouts.get(cancelled, Long.MAX_VALUE));
    }

    @Test
    void aFutureCanCompleteAfterGetHasTimedOut() throws Exception {
        CompletableFuture<Integer> late = new CompletableFuture<>();
        assertThrows(TimeoutException.class, () -> Timeouts.get(late, 20));
        assertThrows(TimeoutException.class, () -> Timeouts.get(late, 0));
        late.complete(7);
        assertThat(Timeouts.get(late, 0), is(7));
    }

    private static CompletableFuture<Integer> later(Consumer<CompletableFuture<Integer>> completion) {
        CompletableFuture<Integer> future = new CompletableFuture<>();
        var _ = Timeouts.after(SHORT, () -> completion.accept(future));
        return future;
    }

    @Test
    void aWaitForAFutureEndsWithItOrWithTheTime() throws Exception {
        Timeouts.await(CompletableFuture.completedFuture(1), ENDLESS);
        Timeouts.await(CompletableFuture.failedFuture(new IllegalStateException("broken")), ENDLESS);
        CompletableFuture<Integer> failing = new CompletableFuture<>();
        var _ = Timeouts.after(SHORT, () -> failing.completeExceptionally(new IllegalStateException("broken")));
        Timeouts.await(failing, ENDLESS);
        CompletableFuture<Integer> never = new CompletableFuture<>();
        Timeouts.await(never, SHORT);
        assertThat(never.isDone(), is(false));
        // the timer's thread removes the waiter, and has done so when it runs its next task
        Timeouts.after(0, () -> {}).get();
        assertThat("no waiter is left behind", never.getNumberOfDependents(), is(0));
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> Timeouts.await(never, ENDLESS));
    }
}
