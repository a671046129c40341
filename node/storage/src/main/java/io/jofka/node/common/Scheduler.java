package io.jofka.node.common;

/**
 * Port for threads and timers: runs a task after a delay in ms, 0 for immediately. The task may block and never runs on
 * the caller's thread. Simulations run tasks from a queue.
 */
@FunctionalInterface
public interface Scheduler {
    void run(long ms, Runnable task);
}
