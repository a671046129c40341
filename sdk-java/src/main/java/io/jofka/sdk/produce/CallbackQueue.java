package io.jofka.sdk.produce;

import io.jofka.sdk.runtime.Threads;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs callbacks in order, on a thread that lives while there are any. A callback that waits for a later record would wait for
 * itself, so it passes the rest of the queue on to another thread first. Thread-safe.
 */
public final class CallbackQueue {
    private static final Logger LOG = System.getLogger("io.jofka.sdk");
    private static final ThreadLocal<@Nullable CallbackQueue> CURRENT = new ThreadLocal<>();

    private final Deque<Callbacks> waiting = new ArrayDeque<>();
    private volatile @Nullable Thread runner;

    /** Only the current runner uses {@code next}. */
    private static final class Callbacks {
        private final int count;
        private final IntConsumer each;
        private final Runnable after;
        private int next;

        Callbacks(int count, IntConsumer each, Runnable after) {
            this.count = count;
            this.each = each;
            this.after = after;
        }
    }

    /** Calls {@code each} with the numbers below {@code count}, and then {@code after}. */
    public synchronized void add(int count, IntConsumer each, Runnable after) {
        waiting.add(new Callbacks(count, each, after));
        if (runner == null) {
            startRunner();
        }
    }

    /** Call before waiting for records. Does nothing outside of a callback. */
    public static void beforeWaiting() {
        CallbackQueue queue = CURRENT.get();
        if (queue != null) {
            CURRENT.remove();
            queue.startRunner();
        }
    }

    private synchronized void startRunner() {
        Thread thread = Threads.virtual("jofka-receipts", this::run);
        runner = thread;
        thread.start();
    }

    @SuppressWarnings("ReferenceEquality")
    private void run() {
        CURRENT.set(this);
        for (Callbacks first = first(); first != null; first = first()) {
            while (first.next < first.count) {
                try {
                    first.each.accept(first.next++);
                } catch (RuntimeException | Error e) {
                    // the callbacks of later records must still run
                    LOG.log(Level.WARNING, "A callback failed.", e);
                }
                if (runner != Thread.currentThread()) {
                    return;
                }
            }
            remove().after.run();
        }
    }

    private synchronized @Nullable Callbacks first() {
        runner = waiting.isEmpty() ? null : runner;
        return waiting.peek();
    }

    private synchronized Callbacks remove() {
        return waiting.remove();
    }
}
