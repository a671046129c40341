package io.jofka.node.kafka;

import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/**
 * Starts one thread per connection. A platform thread waits for its client in the operating system. A virtual thread
 * waits through a poller and a scheduler, which takes 30 % more processor time to produce and to consume. But
 * platform threads need more memory, so that only a limited number of connections get one. Thread-safe.
 */
final class ConnectionThreads {
    private static final int MAX_PLATFORM_THREADS = 256;
    private static final String NAME = "kafka-connection";

    private final Semaphore free;
    private final ThreadFactory platform;

    ConnectionThreads() {
        this(MAX_PLATFORM_THREADS, Thread.ofPlatform().name(NAME).daemon().factory());
    }

    ConnectionThreads(int maxPlatformThreads, ThreadFactory platform) {
        this.free = new Semaphore(maxPlatformThreads);
        this.platform = platform;
    }

    void start(Runnable connection) {
        if (!free.tryAcquire()) {
            startVirtual(connection);
            return;
        }
        try {
            platform.newThread(() -> {
                        try {
                            connection.run();
                        } finally {
                            free.release();
                        }
                    })
                    .start();
        } catch (OutOfMemoryError tooManyThreads) {
            // the operating system limits the threads of a process or container
            free.release();
            startVirtual(connection);
        }
    }

    private static void startVirtual(Runnable connection) {
        Thread.ofVirtual().name(NAME).start(connection);
    }
}
