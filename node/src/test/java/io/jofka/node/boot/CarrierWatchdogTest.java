package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

final class CarrierWatchdogTest {
    private static final CompletableFuture<Boolean> RELEASED = new CompletableFuture<>();

    /** Threads that use this class are pinned until it is initialized. */
    private static final class Blocked {
        static final boolean IS_INITIALIZED = RELEASED.join();
    }

    @Test
    void aThreadThatAllPinnedCarriersWaitForGetsACarrier() throws InterruptedException {
        VirtualThreadSchedulerMXBean scheduler =
                ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int parallelism = scheduler.getParallelism();
        // more than the first carriers that are added, which these threads take
        int pinned = parallelism + 40;
        CountDownLatch began = new CountDownLatch(pinned);
        CountDownLatch ended = new CountDownLatch(pinned);
        try (CarrierWatchdog watchdog = new CarrierWatchdog(Duration.ofMillis(200))) {
            watchdog.start();
            for (int i = 0; i < pinned; i++) {
                Thread.ofVirtual().start(() -> {
                    began.countDown();
                    if (Blocked.IS_INITIALIZED) {
                        ended.countDown();
                    }
                });
            }
            assertThat("all threads got a carrier", began.await(1, TimeUnit.MINUTES), is(true));
            Thread.ofVirtual().start(() -> RELEASED.complete(true));
            assertThat("all threads were released", ended.await(1, TimeUnit.MINUTES), is(true));
        } finally {
            RELEASED.complete(true);
        }
        assertThat(scheduler.getParallelism(), is(parallelism));
    }
}
