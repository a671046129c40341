package io.jofka.node.boot;

import io.jofka.node.rest.pages.HealthService.Check;
import io.jofka.node.rest.pages.HealthService.Finding;
import io.jofka.node.rest.pages.HealthService.Kind;
import java.util.List;
import java.util.Map;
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

    void opened(SyncCheck replicas, BooleanSupplier quorum) {
        hasQuorum = quorum;
        sync = replicas;
        started.countDown();
        open = true;
    }

    /** Reaches zero when the node is first opened. */
    CountDownLatch started() {
        return started;
    }

    void closing() {
        open = false;
    }

    /**
     * Called after an internal error or a fatal failure. The node keeps answering, but is no longer live and should be
     * restarted.
     */
    void unhealthy(Throwable cause) {
        LOGGER.log(System.Logger.Level.ERROR, "this node failed and should be restarted", cause);
        if (fault == null) {
            fault = cause;
        }
    }

    private boolean isInSync() {
        SyncCheck replicas = sync;
        return replicas != null && replicas.isDone();
    }

    private Finding startedFinding() {
        if (started.getCount() == 0) {
            return new Finding(true, Map.of());
        }
        String missing = missingControllers.get();
        return new Finding(false, missing.isEmpty() ? Map.of() : Map.of("missingControllers", missing));
    }

    List<Check> checks() {
        return List.of(
                new Check(Kind.STARTED, "started", this::startedFinding),
                new Check(Kind.READY, "listeners", () -> new Finding(open && fault == null, Map.of())),
                new Check(Kind.READY, "replicas", () -> new Finding(isInSync(), Map.of())),
                new Check(Kind.READY, "quorum", () -> new Finding(hasQuorum.getAsBoolean(), Map.of())),
                new Check(Kind.LIVE, "node", () -> new Finding(fault == null, Map.of())));
    }
}
