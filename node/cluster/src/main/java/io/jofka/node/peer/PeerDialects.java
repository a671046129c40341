package io.jofka.node.peer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Whether other nodes use TLS, while a cluster changes to it node by node. Tries the other way when one has not worked
 * for a while. Thread-safe.
 */
final class PeerDialects {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Integer, Dialect> nodes = new ConcurrentHashMap<>();

    private record Dialect(boolean encrypted, long sinceNanos) {}

    /** How to connect to a node; at first with TLS. */
    boolean isEncrypted(int node, long nowNanos) {
        return nodes.computeIfAbsent(node, _ -> new Dialect(true, nowNanos)).encrypted();
    }

    /** Call after each call to a node. */
    void note(int node, boolean answered, long nowNanos) {
        nodes.computeIfPresent(node, (_, dialect) -> {
            if (answered) {
                return new Dialect(dialect.encrypted(), nowNanos);
            }
            return nowNanos - dialect.sinceNanos() < PATIENCE_NANOS
                    ? dialect
                    : new Dialect(!dialect.encrypted(), nowNanos);
        });
    }
}
