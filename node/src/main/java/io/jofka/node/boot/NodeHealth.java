package io.jofka.node.boot;

import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * State of the health checks: started once the node was opened, ready from the moment when its replicas were in sync
 * until it closes or has a fault, except while it has lost contact with the quorum, live until a fault. Thread-safe.
 */
final class NodeHealth {
    private static final System.Logger LOGGER = System.getLogger(NodeHealth.class.getName());

    private final CountDownLatch started = new CountDownLatch(1);
    private volatile Supplier<String> missingControllers = () -> "";
    private volatile BooleanSupplier hasQuorum = () -> false;
    private volatile boolean open;
    private volatile @Nullable SyncCheck sync;
    private volatile @Nullable Throwable fault;

    /** @param missing the controllers that a starting node waits for; empty if it does not wait for any */
    void waitsFor(Supplier<String> missing) {
        missingControllers = missing;
    }

    void markOpen(SyncCheck replicas, BooleanSupplier quorum) {
        hasQuorum = quorum;
        sync = replicas;
        started.countDown();
        open = true;
    }

    /** Reaches zero when the node is first opened. */
    CountDownLatch started() {
        return started;
    }

    void markClosing() {
        open = false;
    }

    /**
     * Called after an internal error or a fatal failure. The node keeps answering, but is no longer live and should be
     * restarted.
     */
    void markUnhealthy(Throwable cause) {
        LOGGER.log(System.Logger.Level.ERROR, "this node failed and should be restarted", cause);
        if (fault == null) {
            fault = cause;
        }
    }

    boolean isInSync() {
        SyncCheck replicas = sync;
        return replicas != null && replicas.isDone();
    }

    boolean isStarted() {
        return started.getCount() == 0;
    }

    /** Empty unless the node is starting and waits for controllers. */
    String missingControllers() {
        return isStarted() ? "" : missingControllers.get();
    }

    boolean isServing() {
        return open && isLive();
    }

    boolean hasQuorum() {
        return hasQuorum.getAsBoolean();
    }

    boolean isLive() {
        return fault == null;
    }
}
