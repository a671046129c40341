package io.jofka.node.kafka;

import com.google.common.util.concurrent.Uninterruptibles;
import io.jofka.node.common.DeferredWork;
import io.jofka.node.common.Timeouts;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An event loop: one thread that waits for many {@link ClientSocket}s, and serves all that are ready in one pass. Thread-safe.
 *
 * <p>No task waits for a client, but an append can wait for the disk, or for the retention of its log. So if two checks in a row
 * find the same task running, a new thread takes over the loop, and the old one ends with that task.
 */
final class SocketLoop {
    private static final System.Logger LOG = System.getLogger("io.jofka.kafka");
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long NO_TASK = 0;

    /** Threads that wait in a task. If there are more, the whole disk hangs, and another thread would only wait too. */
    private static final int MAX_REPLACED_THREADS = 64;

    private static final Duration STOP_WAIT = Duration.ofSeconds(1);

    private final Selector selector;
    private final Thread.Builder.OfPlatform threads;
    private final boolean appends;

    /** A few for each ready socket and each unanswered request. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** The number of the running task. Whoever sets it to {@link #NO_TASK} continues the loop. */
    private final AtomicLong running = new AtomicLong(NO_TASK);

    private final AtomicLong started = new AtomicLong();
    private final AtomicBoolean checking = new AtomicBoolean();
    private final Semaphore replacements = new Semaphore(MAX_REPLACED_THREADS);
    private volatile Thread thread;
    private volatile boolean stopped;

    /** Starts the thread. */
    SocketLoop(String name, boolean appends) throws IOException {
        this.selector = Selector.open();
        this.appends = appends;
        this.threads = Thread.ofPlatform().name(name).daemon();
        this.thread = threads.unstarted(this::run);
        thread.start();
    }

    Selector selector() {
        return selector;
    }

    /** Whether this loop carries out small produce requests itself. Otherwise it only reads, and never uses the disk. */
    boolean appends() {
        return appends;
    }

    /** Runs a task on the loop, after those that are queued. A caller in a {@link DeferredWork} pass wakes the loop only at its end. */
    void execute(Runnable task) {
        tasks.add(task);
        if (!Thread.currentThread().equals(thread)) {
            DeferredWork.submit(selector::wakeup);
        }
    }

    /** The thread may have been replaced while it ran the task that calls this. */
    private void defer(Runnable task) {
        tasks.add(task);
        if (!Thread.currentThread().equals(thread)) {
            selector.wakeup();
        }
    }

    private void run() {
        thread = Thread.currentThread();
        DeferredWork.runDeferringTo(this::defer, () -> {
            try {
                while (runTasks()) {
                    if (stopped) {
                        selector.close();
                        return;
                    }
                    selector.select(this::queue);
                }
                replacements.release();
            } catch (IOException e) {
                LOG.log(Level.ERROR, "the Kafka port cannot wait for its connections", e);
            }
        });
    }

    private void queue(SelectionKey key) {
        if (key.attachment() instanceof ClientSocket socket) {
            tasks.add(() -> socket.onReady(key, this));
        }
    }

    /** Returns false if another thread has taken over. */
    private boolean runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            long number = started.incrementAndGet();
            running.set(number);
            keepChecking();
            DeferredWork.runLogged(task);
            if (!running.compareAndSet(number, NO_TASK)) {
                return false;
            }
        }
        return true;
    }

    private void keepChecking() {
        if (appends && !checking.get() && checking.compareAndSet(false, true)) {
            long number = started.get();
            var _ = Timeouts.after(CHECK_NANOS, () -> check(number));
        }
    }

    /** Checks end when the loop is idle, and the next task starts them again. */
    private void check(long startedBefore) {
        try {
            if (running.get() == startedBefore && replacements.tryAcquire()) {
                takeOver(startedBefore);
            }
        } finally {
            checking.set(false);
            if (!stopped && (running.get() != NO_TASK || started.get() != startedBefore)) {
                keepChecking();
            }
        }
    }

    private void takeOver(long task) {
        try {
            threads.start(() -> {
                if (running.compareAndSet(task, NO_TASK)) {
                    run();
                } else {
                    replacements.release();
                }
            });
        } catch (OutOfMemoryError tooManyThreads) {
            // the loop continues when the task ends
            replacements.release();
        }
    }

    /** Call after its sockets are closed. A thread that hangs in a write to the disk does not keep the node from stopping. */
    void stop() {
        stopped = true;
        selector.wakeup();
        Uninterruptibles.joinUninterruptibly(thread, STOP_WAIT);
    }
}
