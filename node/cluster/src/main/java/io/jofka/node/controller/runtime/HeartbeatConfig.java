package io.jofka.node.controller.runtime;

/**
 * Heartbeat and session settings, in milliseconds.
 *
 * @param heartbeatMs interval between heartbeats of a node, 10 to 60,000
 * @param sessionMs time without a heartbeat after which a node is fenced, at least twice {@code heartbeatMs}
 * @param balanceMs interval at which leadership returns to the preferred leaders, 100 to one day
 */
public record HeartbeatConfig(int heartbeatMs, int sessionMs, int balanceMs) {
    public HeartbeatConfig {
        if (heartbeatMs < 10
                || heartbeatMs > 60_000
                || sessionMs < 2 * heartbeatMs
                || balanceMs < 100
                || balanceMs > 86_400_000) {
            throw new IllegalArgumentException("heartbeat configuration out of range");
        }
    }

    /** Interval between checks of nodes that may have failed. */
    int shortestTickMs() {
        return Math.max(10, heartbeatMs / 10);
    }

    public static HeartbeatConfig defaults() {
        return new HeartbeatConfig(500, 1_500, 10_000);
    }
}
