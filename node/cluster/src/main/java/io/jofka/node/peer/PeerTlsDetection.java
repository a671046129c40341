package io.jofka.node.peer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Detects whether other nodes use TLS during a rolling migration. Switches between TLS and plaintext when calls fail
 * for a while. Thread-safe.
 */
final class PeerTlsDetection {
    private static final long SWITCH_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Integer, DetectedMode> nodes = new ConcurrentHashMap<>();

    private record DetectedMode(boolean encrypted, long sinceNanos) {}

    /** How to connect to a node; at first with TLS. */
    boolean isEncrypted(int node, long nowNanos) {
        return nodes.computeIfAbsent(node, _ -> new DetectedMode(true, nowNanos))
                .encrypted();
    }

    /** Call after each call to a node. */
    void recordResult(int node, boolean answered, long nowNanos) {
        nodes.computeIfPresent(node, (_, mode) -> {
            if (answered) {
                return new DetectedMode(mode.encrypted(), nowNanos);
            }
            return nowNanos - mode.sinceNanos() < SWITCH_AFTER_NANOS
                    ? mode
                    : new DetectedMode(!mode.encrypted(), nowNanos);
        });
    }
}
