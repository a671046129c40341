package io.jofka.node.tier;

import com.google.common.base.Throwables;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.store.LeasedStore;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Repeats the work on the store that the online broker with the lowest id does for the cluster. Thread-safe. */
public final class StoreJobs implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(StoreJobs.class.getName());
    private static final long TICK_MS = 500;
    private static final long MAX_RETRY_MS = 60_000;
    private static final int REPORTED_FAILURES = 3;

    private final Platform platform;
    private final LeasedStore store;
    private final LongAdder failures;
    /** By job. */
    private final Map<String, String> storeProblems = new ConcurrentSkipListMap<>();

    private final CountDownLatch closed = new CountDownLatch(1);

    StoreJobs(Platform platform, LeasedStore store, LongAdder failures) {
        this.platform = platform;
        this.store = store;
        this.failures = failures;
    }

    /** The jobs on another store, whose failures are counted together with these. */
    public StoreJobs on(LeasedStore other) {
        return new StoreJobs(platform, other, failures);
    }

    /** Why a job keeps failing. */
    Optional<String> problem() {
        return storeProblems.values().stream().findFirst();
    }

    /** @param needs what the job needs of the store */
    public void repeat(String name, Predicate<LeasedStore> needs, Runnable job) {
        Thread.ofVirtual().name("jofka-tier-" + name).start(() -> {
            int failed = 0;
            while (isOpenAfter(Math.min(MAX_RETRY_MS, TICK_MS * (1 + (long) failed * failed)))) {
                try {
                    if (needs.test(store) && isResponsibleBroker()) {
                        job.run();
                    }
                    storeProblems.remove(name);
                    failed = 0;
                } catch (RuntimeException e) {
                    report(name, ++failed, Throwables.getRootCause(e));
                }
            }
        });
    }

    private void report(String name, int failed, Throwable cause) {
        failures.increment();
        String message =
                "The " + name + " job keeps failing, so a restore may be outdated or impossible: " + cause.getMessage();
        boolean isOfStore = cause instanceof IOException
                || (cause instanceof ProblemException known && known.problem().fault() == Fault.REMOTE_UNAVAILABLE);
        if (failed >= REPORTED_FAILURES && isOfStore) {
            storeProblems.put(name, message);
        }
        // a single failure is normal while the cluster starts
        LOG.log(
                failed == REPORTED_FAILURES ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                message,
                cause instanceof IOException || cause instanceof ProblemException ? null : cause);
    }

    private boolean isOpenAfter(long ms) {
        try {
            return !closed.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isResponsibleBroker() {
        return platform.images().current().nodes().stream()
                .filter(node -> node.broker() && !node.fenced())
                .limit(1)
                .anyMatch(node -> node.id() == platform.nodeId());
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
