package io.jofka.node.common;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Calls a step again and again on a thread of its own. The step decides how long to pause, so that a node with nothing
 * to do rarely wakes up. Thread-safe.
 */
public final class PeriodicThread implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(PeriodicThread.class.getName());
    private static final int PAUSE_AFTER_FAILURE_MS = 200;

    /** What the thread does. */
    @FunctionalInterface
    public interface Step {
        /** @return time in ms until the next call, unless {@link PeriodicThread#wake} is called before */
        long run();
    }

    private final Step step;
    private final Thread thread;
    private volatile boolean woken;
    private volatile boolean closed;

    public PeriodicThread(String name, Step step) {
        this.step = step;
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /** Calls the step as soon as possible; once more if it is running. */
    public void wake() {
        woken = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!closed) {
            woken = false;
            pause(TimeUnit.MILLISECONDS.toNanos(runStep()));
        }
    }

    private long runStep() {
        try {
            return step.run();
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.ERROR, thread.getName() + " failed; retrying", e);
            return PAUSE_AFTER_FAILURE_MS;
        }
    }

    private void pause(long nanos) {
        long deadline = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !woken && !closed; left = deadline - System.nanoTime()) {
            LockSupport.parkNanos(this, left);
        }
    }

    /** Ends the thread after the current step, which is not interrupted. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
