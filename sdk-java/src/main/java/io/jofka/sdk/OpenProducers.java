package io.jofka.sdk;

import io.jofka.sdk.http.CloseActions;
import io.jofka.sdk.runtime.Threads;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends the records of producers that are still open when their client is closed or the JVM exits. Thread-safe. */
final class OpenProducers {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Set<RecordProducer<?, ?>> producers = new HashSet<>();
    private @Nullable Thread shutdownHook;

    OpenProducers(CloseActions onClientClose) {
        onClientClose.add(CloseActions.Stage.PRODUCERS, this::closeAll);
    }

    synchronized void add(RecordProducer<?, ?> producer) {
        producers.add(producer);
        if (shutdownHook == null) {
            Thread hook = Threads.platform("jofka-exit", this::flushAll);
            shutdownHook = hook;
            changeHooks(() -> Runtime.getRuntime().addShutdownHook(hook));
        }
    }

    synchronized void remove(RecordProducer<?, ?> producer) {
        Thread hook = shutdownHook;
        if (producers.remove(producer) && producers.isEmpty() && hook != null) {
            shutdownHook = null;
            changeHooks(() -> Runtime.getRuntime().removeShutdownHook(hook));
        }
    }

    private static void changeHooks(Runnable change) {
        try {
            change.run();
        } catch (IllegalStateException exiting) {
            // the hooks are running already
        }
    }

    private synchronized List<RecordProducer<?, ?>> all() {
        return List.copyOf(producers);
    }

    private void closeAll() {
        long endNanos = Timeouts.endNanos(TIMEOUT);
        all().forEach(producer -> producer.close(Timeouts.left(endNanos)));
    }

    /** Closes nothing, since other hooks may still send. Writes to standard error, since logging may have shut down. */
    private void flushAll() {
        long endNanos = Timeouts.endNanos(TIMEOUT);
        long left = all().stream()
                .mapToLong(producer -> producer.flushWithin(Timeouts.left(endNanos)))
                .sum();
        if (left > 0) {
            System.err.println(
                    "jofka: the JVM is exiting, and records of an open producer are not stored yet: " + left);
        }
    }
}
