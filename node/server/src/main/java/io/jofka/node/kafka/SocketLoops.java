package io.jofka.node.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The event loops of a listener. Producers have loops of their own, so that a slow disk delays no other client.
 * Thread-safe.
 */
final class SocketLoops {
    /** Of each kind. The other processors flush, replicate and serve readers. */
    private static final int COUNT = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 8);

    private final List<SocketLoop> appending = new ArrayList<>();
    private final List<SocketLoop> reading = new ArrayList<>();
    private final AtomicInteger nextAppending = new AtomicInteger();
    private final AtomicInteger nextReading = new AtomicInteger();

    /** Call before the first connection is accepted. */
    void start() throws IOException {
        for (int i = 0; i < COUNT; i++) {
            appending.add(new SocketLoop("kafka-produce-" + i, true));
            reading.add(new SocketLoop("kafka-read-" + i, false));
        }
    }

    /** The loop for a connection that sends small produce requests. */
    SocketLoop appending() {
        return appending.get(Math.floorMod(nextAppending.getAndIncrement(), COUNT));
    }

    /** The loop for any other connection. */
    SocketLoop reading() {
        return reading.get(Math.floorMod(nextReading.getAndIncrement(), COUNT));
    }

    void stop() {
        appending.forEach(SocketLoop::stop);
        reading.forEach(SocketLoop::stop);
    }
}
