package io.jofka.node.boot;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Closes the components of a node one after the other, on the caller's thread and under one deadline for all: a
 * supervisor kills a process that takes too long, and the log should say why. A failure does not keep the next component
 * from being closed.
 */
final class ShutdownSequence implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(ShutdownSequence.class.getName());
    private static final int LIMIT_S = 90;

    private final Deadline deadline;
    private final Consumer<String> onTimeout;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile String current = "";

    /**
     * @param deadline counted from the first step
     * @param onTimeout called with the current step if the deadline passes before {@link #close}
     */
    ShutdownSequence(Deadline deadline, Consumer<String> onTimeout) {
        this.deadline = deadline;
        this.onTimeout = onTimeout;
    }

    /** With the time limit of a node. */
    static ShutdownSequence of(NodeHost host) {
        return new ShutdownSequence(
                ended -> ended.await(LIMIT_S, TimeUnit.SECONDS),
                step -> host.abandon(
                        "not stopped after " + LIMIT_S + " s, because closing this takes too long: " + step));
    }

    /** Something that is open, with its name for the log. */
    record Component(String name, Step close) {}

    void steps(Iterable<Component> components) {
        components.forEach(component -> step(component.name(), component.close()));
    }

    interface Deadline {
        /** Returns false if the deadline passes before the latch opens. */
        boolean await(CountDownLatch ended) throws InterruptedException;
    }

    interface Step {
        void run() throws Exception;
    }

    /** The steps must not be called concurrently. */
    void step(String what, Step step) {
        if (current.isEmpty()) {
            Thread.ofPlatform().name("jofka-stop").daemon().start(this::watch);
        }
        current = what;
        try {
            step.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            LOGGER.log(System.Logger.Level.ERROR, "failed to close: " + what, e);
        }
    }

    private void watch() {
        try {
            if (!deadline.await(ended)) {
                onTimeout.accept(current);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** All components are closed. */
    @Override
    public void close() {
        ended.countDown();
    }
}
