package io.jofka.node.boot;

import com.google.common.util.concurrent.Uninterruptibles;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Ends deadlocks of the scheduler of virtual threads. A virtual thread that loads a class is pinned to its carrier. If all
 * carriers wait like that for a lock that an unmounted virtual thread must take first, no virtual thread ever runs again,
 * and the node neither serves nor exits. With two cores, this takes only two threads. So while a probe cannot run, the
 * scheduler gets more carriers.
 */
final class CarrierWatchdog implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(CarrierWatchdog.class.getName());

    /** The scheduler's default limit. */
    private static final int MAX_CARRIERS = 256;

    private static final int MIN_ADDED = 16;

    private static final int SUBMITTERS = 32;
    private static final int QUEUE_CAPACITY = 512;

    /** Limits the waiting probes to about 60,000. */
    private static final int MAX_ROUNDS = 16;

    /** Embedded nodes share one scheduler. */
    private static final Object PARALLELISM_LOCK = new Object();

    private final long intervalMs;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /** @param interval the time between two probes, and how long one may wait for a carrier */
    CarrierWatchdog(Duration interval) {
        intervalMs = interval.toMillis();
        thread = Thread.ofPlatform().name("jofka-carrier-watchdog").daemon().unstarted(this::watch);
    }

    void start() {
        thread.start();
    }

    private void watch() {
        VirtualThreadSchedulerMXBean scheduler =
                ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        // loads what a rescue needs, since no class may be loadable then
        addCarriers(scheduler, 0);
        wakeScheduler(0);
        try {
            do {
                probe(scheduler);
            } while (!closed.await(intervalMs, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void probe(VirtualThreadSchedulerMXBean scheduler) throws InterruptedException {
        CountDownLatch ran = new CountDownLatch(1);
        startProbe(ran);
        int added = 0;
        try {
            for (int round = 0; !ran.await(intervalMs, TimeUnit.MILLISECONDS) && closed.getCount() > 0; round++) {
                added += addCarriers(scheduler, Math.max(MIN_ADDED, added));
                if (round < MAX_ROUNDS) {
                    ran = wakeScheduler(round);
                }
            }
        } finally {
            if (added > 0) {
                addCarriers(scheduler, -added);
            }
        }
        if (added > 0) {
            LOGGER.log(
                    System.Logger.Level.INFO,
                    "Virtual threads could not run, and got {0} more carriers until they did",
                    added);
        }
    }

    /**
     * The scheduler starts a carrier only when a thread enters an empty queue or makes a queue grow. Each new platform thread
     * submits to a random one of its queues, and later rounds fill one up in case none is empty.
     *
     * @return opens when the probes in all these queues have run
     */
    private static CountDownLatch wakeScheduler(int round) {
        CountDownLatch ran = new CountDownLatch(SUBMITTERS);
        for (int i = 0; i < SUBMITTERS; i++) {
            Thread.ofPlatform().name("jofka-carrier-probe").daemon().start(() -> startProbe(ran));
        }
        CountDownLatch ignored = new CountDownLatch(0);
        for (int i = 0; i < round * QUEUE_CAPACITY; i++) {
            startProbe(ignored);
        }
        return ran;
    }

    private static void startProbe(CountDownLatch ran) {
        Thread.ofVirtual().name("jofka-carrier-probe").start(ran::countDown);
    }

    /** Returns how many were added within the limit. */
    private static int addCarriers(VirtualThreadSchedulerMXBean scheduler, int count) {
        synchronized (PARALLELISM_LOCK) {
            int before = scheduler.getParallelism();
            int added = Math.min(count, Math.max(0, MAX_CARRIERS - before));
            scheduler.setParallelism(before + added);
            return added;
        }
    }

    /** Returns when the scheduler has its own parallelism again. */
    @Override
    public void close() {
        closed.countDown();
        Uninterruptibles.joinUninterruptibly(thread);
    }
}
