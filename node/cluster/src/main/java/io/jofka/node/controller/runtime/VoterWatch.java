package io.jofka.node.controller.runtime;

import io.jofka.node.common.Meters;
import io.jofka.node.common.NodeContext;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Compares the voters with the listed controllers: the active controller adds missing ones, and every node reports a
 * difference that lasts. {@link #tick} is called by a single thread.
 */
final class VoterWatch {
    private static final System.Logger LOGGER = System.getLogger(VoterWatch.class.getName());
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final VoterChangeService service;
    private final Executor threads;
    private final NodeContext node;
    private final AtomicBoolean isPromoting = new AtomicBoolean();
    private List<Integer> voters = List.of();
    private long changedNanos;
    private boolean hasWarned;

    VoterWatch(VoterChangeService service, Executor threads, NodeContext node) {
        this.service = service;
        this.threads = threads;
        this.node = node;
        this.changedNanos = node.clock().nanos();
        Meters.gauge(
                node.metrics(),
                "jofka.controller.voters.mismatch",
                "1 if the voters differ from this node's server.cluster.peers",
                service,
                of -> of.log().voters().equals(of.listed()) ? 0 : 1);
    }

    void tick(boolean isActiveController) {
        List<Integer> now = service.log().voters();
        if (!now.equals(voters)) {
            if (isActiveController && !voters.isEmpty()) {
                report(Level.INFO, "voters.changed", "The voters are now " + now, now);
            }
            voters = now;
            changedNanos = node.clock().nanos();
            hasWarned = false;
        }
        if (now.equals(service.listed())) {
            return;
        }
        if (!hasWarned && node.clock().nanos() - changedNanos >= WARN_AFTER_NANOS) {
            hasWarned = true;
            String message = "The voters are " + now + ", but server.cluster.peers of node " + node.nodeId() + " lists "
                    + service.listed() + "; see 'jofka node resilience'";
            report(Level.WARNING, "voters.mismatched", message, now);
        }
        if (isActiveController && isPromoting.compareAndSet(false, true)) {
            threads.execute(() -> {
                try {
                    service.promote();
                } finally {
                    isPromoting.set(false);
                }
            });
        }
    }

    private void report(Level level, String type, String message, List<Integer> now) {
        LOGGER.log(level, message);
        node.events().publish(type, message, Map.of("voters", now.toString()));
    }
}
