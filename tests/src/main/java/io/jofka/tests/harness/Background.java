package io.jofka.tests.harness;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Work of a test in threads of its own, such as a load. An exception in any of them fails the test. Closing it interrupts
 * what still runs, so that a failed test leaves no load behind. Thread-safe.
 */
public final class Background implements AutoCloseable {
    private static final Duration ENDED = Duration.ofMinutes(10);
    private static final Duration INTERRUPTED = Duration.ofSeconds(30);
    private static final Duration SLOW_STEP = Duration.ofMillis(200);

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable AssertionError> failure = new AtomicReference<>();
    private volatile boolean running = true;
    private volatile boolean slow;
    private volatile boolean closed;

    /** The work of one thread. */
    @FunctionalInterface
    public interface Work {
        void run() throws Exception;
    }

    /** A step that is the same for several items. */
    @FunctionalInterface
    public interface Step<T> {
        void take(T item) throws Exception;
    }

    /** Takes the step for all items at the same time, and returns when all are done. */
    public static <T> void forEach(Collection<T> items, Step<T> step) {
        try (Background all = new Background()) {
            items.forEach(item -> all.start(item.toString(), () -> step.take(item)));
            all.finish();
        }
    }

    public void start(String name, Work work) {
        threads.add(Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                work.run();
            } catch (Exception | Error e) {
                // after an interrupt by close(), the test has already failed
                if (!closed) {
                    failure.compareAndSet(null, new AssertionError(name + " failed: " + e, e));
                }
            }
        }));
    }

    /** For the loop of a load: false once it is to end. Pauses while the load is {@linkplain #slowWhile slowed}. */
    public boolean running() {
        if (slow) {
            LockSupport.parkNanos(SLOW_STEP.toNanos());
        }
        return running;
    }

    /** Slows the loads during a step such as the start of a node, which takes several times as long beside a full load. */
    public void slowWhile(Runnable step) {
        slow = true;
        try {
            step.run();
        } finally {
            slow = false;
        }
    }

    /** Waits like {@link Await#until}, but fails as soon as a thread has failed. */
    public void await(Duration deadline, Supplier<String> what, BooleanSupplier condition) {
        Await.until(deadline, what, () -> {
            check();
            return condition.getAsBoolean();
        });
    }

    /** Tells loads to end, and waits until all threads have ended. */
    public void finish() {
        running = false;
        await(ENDED, () -> "the end of " + alive(), () -> alive().isEmpty());
        check();
    }

    private List<Thread> alive() {
        return threads.stream().filter(Thread::isAlive).toList();
    }

    /** Reports the first failure, once. */
    private void check() {
        AssertionError first = failure.getAndSet(null);
        if (first != null) {
            throw first;
        }
    }

    @Override
    public void close() {
        closed = true;
        running = false;
        threads.forEach(Thread::interrupt);
        await(INTERRUPTED, () -> "the end of " + alive(), () -> alive().isEmpty());
    }
}
