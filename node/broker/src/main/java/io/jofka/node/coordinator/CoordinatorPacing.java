package io.jofka.node.coordinator;

import io.jofka.node.common.Clock;
import io.jofka.node.common.LeaderCall;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** When a request to a coordinator is repeated: soon, or with newer metadata, until the deadline of the caller. */
record CoordinatorPacing(
        MetadataImages images, Clock clock, Executor threads, BooleanSupplier isClosed, long deadlineNanos)
        implements LeaderCall.Pacing<Outcome<?>> {
    private static final int PAUSE_MS = 20;

    int leftMs() {
        return Math.clamp(TimeUnit.NANOSECONDS.toMillis(deadlineNanos - clock.nanos()), 0, Integer.MAX_VALUE);
    }

    @Override
    public boolean hasTime(Outcome<?> last) {
        return !isClosed.getAsBoolean()
                && leftMs() > 0
                && !Thread.currentThread().isInterrupted();
    }

    @Override
    public void pause(Outcome<?> last, Runnable retry) {
        threads.execute(() -> {
            try {
                images.await(images.current().index() + 1, PAUSE_MS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            retry.run();
        });
    }
}
