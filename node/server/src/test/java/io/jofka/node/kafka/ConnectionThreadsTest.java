package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class ConnectionThreadsTest {
    private static final ThreadFactory PLATFORM = Thread.ofPlatform().daemon().factory();

    @Test
    void connectionsAboveTheLimitGetVirtualThreads() throws InterruptedException {
        ConnectionThreads threads = new ConnectionThreads(1, PLATFORM);
        CountDownLatch closed = new CountDownLatch(1);
        CompletableFuture<Thread> first = start(threads, closed);
        assertThat(first.join().isVirtual(), is(false));
        assertThat(start(threads, closed).join().isVirtual(), is(true));

        closed.countDown();
        first.join().join();
        assertThat(start(threads, closed).join().isVirtual(), is(false));
    }

    @Test
    void aConnectionIsServedAlthoughTheSystemRefusesThreads() {
        ConnectionThreads threads = new ConnectionThreads(1, work -> new Thread(work) {
            @Override
            public void start() {
                throw new OutOfMemoryError("unable to create native thread");
            }
        });
        for (int i = 0; i < 3; i++) {
            assertThat(start(threads, new CountDownLatch(0)).join().isVirtual(), is(true));
        }
    }

    /** Starts a connection that stays open until the latch is released; returns its thread. */
    private static CompletableFuture<Thread> start(ConnectionThreads threads, CountDownLatch closed) {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        threads.start(() -> {
            thread.complete(Thread.currentThread());
            try {
                closed.await();
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        });
        return thread;
    }
}
