package io.jofka.node.peer;

/**
 * Configuration of this node on the internal network.
 *
 * @param nodeId id of this node
 * @param clusterId name of the cluster; calls from other clusters are rejected
 * @param host address to listen on
 * @param port port of control calls, 0 for any
 * @param bulkPort port of bulk calls, 0 for any
 * @param maxControlBytes maximum message size of a control call, 1 MiB to 256 MiB
 * @param maxBulkBytes maximum message size of a bulk call, 1 MiB to 256 MiB
 * @param maxServing maximum calls of one type served at the same time for one node, 1 to 100,000; more are rejected
 * @param maxServingBytes maximum request bytes served at the same time on one port, at least the largest message; more
 *     are rejected
 * @param maxPendingCalls maximum calls of one type that wait for responses of one node, 1 to 100,000
 * @param maxConnections maximum open connections on one port, 1 to 65,536; more are closed immediately
 */
public record PeerConfig(
        int nodeId,
        String clusterId,
        String host,
        int port,
        int bulkPort,
        int maxControlBytes,
        int maxBulkBytes,
        int maxServing,
        long maxServingBytes,
        int maxPendingCalls,
        int maxConnections) {
    /**
     * Enough for all group members that one node serves over HTTP; a Helidon connection carries 8,192 calls at a time.
     */
    private static final int MAX_PENDING_CALLS = 8_000;

    private static final long MAX_SERVING_BYTES = 512L << 20;

    public PeerConfig {
        if (maxControlBytes < 1 << 20
                || maxControlBytes > 256 << 20
                || maxBulkBytes < 1 << 20
                || maxBulkBytes > 256 << 20
                || maxServing < 1
                || maxServing > 100_000
                || maxServingBytes < Math.max(maxControlBytes, maxBulkBytes)
                || maxPendingCalls < 1
                || maxPendingCalls > 100_000
                || maxConnections < 1
                || maxConnections > 65_536) {
            throw new IllegalArgumentException("a limit of the internal network is out of range");
        }
    }

    /** Requests on one port may use a quarter of the heap, but at least 64 MiB and at most 512 MiB. */
    public static PeerConfig defaults(int nodeId, String clusterId, String host, int port, int bulkPort) {
        return new PeerConfig(
                nodeId,
                clusterId,
                host,
                port,
                bulkPort,
                32 << 20,
                64 << 20,
                512,
                MAX_SERVING_BYTES,
                MAX_PENDING_CALLS,
                1_024);
    }
}
