package io.jofka.node.consensus;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.server.util.Scheduler;

/** Does at once what the engine's log wants to have done in the background, and nothing of what it wants done later. */
final class NoBackground implements Scheduler {
    @Override
    public void startup() {
        // there is no thread
    }

    @Override
    public void shutdown() {
        // there is no thread
    }

    @Override
    public ScheduledFuture<?> schedule(String name, Runnable task, long delayMs, long periodMs) {
        if (delayMs <= 0 && periodMs <= 0) {
            task.run();
        }
        return new Done();
    }

    @Override
    public void resizeThreadPool(int size) {
        // there is no thread
    }

    private static final class Done extends CompletableFuture<Void> implements ScheduledFuture<Void> {
        Done() {
            complete(null);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return 0;
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
