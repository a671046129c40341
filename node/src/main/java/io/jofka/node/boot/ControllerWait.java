package io.jofka.node.boot;

import io.jofka.node.boot.ClusterSettings.Peer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Says which controllers a starting node is waiting for. The first start of a cluster needs all of them, later starts a
 * majority. Thread-safe.
 */
final class ControllerWait {
    private static final System.Logger LOGGER = System.getLogger(NodeCore.class.getName());
    private static final int FIRST_REPORT_S = 5;
    private static final int REPORT_S = 10;

    private final Map<Integer, Peer> others;
    private final IntFunction<Optional<String>> failures;
    private final CompletableFuture<Void> found = new CompletableFuture<>();

    /** @param failures why a node did not answer the latest call; empty if it did */
    ControllerWait(ClusterSettings cluster, int self, IntFunction<Optional<String>> failures) {
        this.others = new TreeMap<>(cluster.controllers());
        others.remove(self);
        this.failures = failures;
    }

    /** The controllers that do not answer, as in {@code server.cluster.peers}. */
    String missing() {
        return missingIds().stream().map(this::address).collect(Collectors.joining(","));
    }

    /** Logs whom the node waits for, until the wait ends. */
    void reportOn(ScheduledExecutorService ticker) {
        LOGGER.log(System.Logger.Level.INFO, "waiting for the cluster's controllers");
        Future<?> reports = ticker.scheduleWithFixedDelay(
                () -> LOGGER.log(System.Logger.Level.INFO, report()), FIRST_REPORT_S, REPORT_S, TimeUnit.SECONDS);
        var _ = found.thenRun(() -> reports.cancel(false));
    }

    /** Called when a controller has registered this node. */
    void found() {
        found.complete(null);
    }

    private List<Integer> missingIds() {
        if (found.isDone()) {
            return List.of();
        }
        return others.keySet().stream()
                .filter(id -> failures.apply(id).isPresent())
                .toList();
    }

    private String address(int id) {
        Peer peer = others.get(id);
        return peer == null ? "" : id + "@" + peer.host() + ":" + peer.port();
    }

    /** One line for the log. */
    String report() {
        List<Integer> missing = missingIds();
        return missing.isEmpty()
                ? "waiting for the controllers to elect a leader"
                : "waiting for the controllers: "
                        + missing.stream()
                                .flatMap(id -> failures.apply(id).stream())
                                .collect(Collectors.joining("; "));
    }
}
