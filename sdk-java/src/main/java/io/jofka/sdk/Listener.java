package io.jofka.sdk;

import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.Optional;

/**
 * Passes the records of a consumer group to a handler until it is closed. The records of a partition are handled one after the
 * other, and an offset is committed only after its handler has returned. After a crash some records are handled again; none
 * is skipped. It waits while no node responds, and keeps the JVM running. Thread-safe.
 */
public interface Listener extends AutoCloseable {
    /** Handles a record. If it throws, or returns in an interrupted thread, the attempt has failed. */
    @FunctionalInterface
    interface Handler<K, V> {
        void handle(ConsumerRecord<K, V> record) throws Exception;
    }

    /** What happens to a record that cannot be deserialized. */
    enum Unreadable {
        /** The listener stops, and {@link #await} throws the exception. */
        STOP,
        /** It is logged and skipped. */
        SKIP,
        /** It is copied to the dead-letter topic. */
        DEAD_LETTER
    }

    /** False once the listener has been closed or has stopped by itself. */
    boolean isRunning();

    /**
     * Why the listener cannot work at the moment, for a health check: it has stopped, no node responds, its login is rejected, one of
     * its topics does not exist, or a record can be neither read nor copied to the dead-letter topic. Empty if nothing is known to be wrong.
     */
    default Optional<String> problem() {
        return isRunning() ? Optional.empty() : Optional.of("It has stopped.");
    }

    /**
     * Waits until the listener has ended; returns false if the time has passed before.
     *
     * @throws RuntimeException the reason, if it has stopped by itself
     */
    boolean await(Duration longest) throws InterruptedException;

    /** Like {@link #await(Duration)}, without a time limit. */
    default void await() throws InterruptedException {
        await(Timeouts.FOREVER);
    }

    /**
     * Starts no further record, waits for the running handlers, commits and leaves the group. Handlers are interrupted after
     * {@link ListenerBuilder#stopTimeout}, or if the calling thread is interrupted. In a handler, it returns without waiting.
     */
    @Override
    void close();
}
