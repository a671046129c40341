package io.jofka.node.kafka;

/**
 * All limits of the Kafka listener.
 *
 * @param maxConnections open connections, 1 to 1,000,000; further ones are closed immediately
 * @param maxFrameBytes size of a produce request, 1 KiB to 2^31 - 1 - 8 (Kafka's socket.request.max.bytes)
 * @param maxControlFrameBytes size of any other request, and of a produce request without its records; limits how much
 *     memory the decoder can allocate
 * @param maxFirstFrameBytes size of a request before the first valid one on a connection. Old clients start with a
 *     produce request and need an error response if it is too large for the topic
 * @param requestBytes memory for requests being received or processed, over all connections; when it is exhausted,
 *     connections are not read until some is released. At least {@code maxFrameBytes} + 2 MiB, because a request is
 *     moved to a larger buffer as it arrives
 * @param responseBytes pooled memory for responses; further responses use the heap
 * @param maxOutstanding unanswered requests per connection, 1 to 10,000; at the limit, the connection is not read
 * @param idleMs time after which a connection without requests and pending responses is closed
 * @param frameMs time to receive a complete request after its first byte, plus one second per 64 KiB
 * @param writeStallMs time after which the connection of a client that accepts no data is closed
 * @param responseMs time after which a connection with an overdue response is closed
 * @param maxFetchBytes maximum size of a fetch response, regardless of what the client requests
 * @param maxFetchWaitMs maximum duration of a long poll, regardless of what the client requests
 * @param adminTimeoutMs maximum timeout of admin requests
 */
public record KafkaLimits(
        int maxConnections,
        int maxFrameBytes,
        int maxControlFrameBytes,
        int maxFirstFrameBytes,
        long requestBytes,
        long responseBytes,
        int maxOutstanding,
        int idleMs,
        int frameMs,
        int writeStallMs,
        int responseMs,
        int maxFetchBytes,
        int maxFetchWaitMs,
        int adminTimeoutMs) {

    private static final int MIB = 1 << 20;

    public KafkaLimits {
        require(maxConnections >= 1, "maxConnections");
        require(maxFrameBytes >= 1024 && maxFrameBytes <= Integer.MAX_VALUE - 8, "maxFrameBytes");
        require(maxControlFrameBytes >= 64 && maxControlFrameBytes <= maxFrameBytes, "maxControlFrameBytes");
        require(maxFirstFrameBytes >= 64, "maxFirstFrameBytes");
        require(requestBytes >= (long) maxFrameBytes + ChunkPool.LARGEST, "requestBytes");
        require(responseBytes >= 0, "responseBytes");
        require(maxOutstanding >= 1 && maxOutstanding <= 10_000, "maxOutstanding");
        require(idleMs >= 1 && frameMs >= 1 && writeStallMs >= 1 && responseMs >= 1, "times");
        require(maxFetchBytes >= 1 && maxFetchWaitMs >= 0 && adminTimeoutMs >= 1, "fetch and admin bounds");
    }

    private static void require(boolean holds, String name) {
        if (!holds) {
            throw new IllegalArgumentException(name + " is out of range");
        }
    }

    /**
     * A request of small fields takes about forty times its size when decoded, which must fit into the heap. Admin
     * clients send all topics in one request: 4 MiB is enough for the settings of about 4,000.
     */
    static int controlFrameBytes(long heapBytes) {
        return (int) Math.clamp(heapBytes / 64, 4L * MIB, 100L * MIB);
    }

    public static KafkaLimits defaults() {
        return new KafkaLimits(
                /* maxConnections= */ 12_000,
                /* maxFrameBytes= */ 100 * MIB,
                /* maxControlFrameBytes= */ controlFrameBytes(
                        Runtime.getRuntime().maxMemory()),
                /* maxFirstFrameBytes= */ 8 * MIB,
                /* requestBytes= */ 256L * MIB,
                /* responseBytes= */ 32L * MIB,
                /* maxOutstanding= */ 64,
                /* idleMs= */ 600_000,
                /* frameMs= */ 30_000,
                /* writeStallMs= */ 30_000,
                /* responseMs= */ 180_000,
                /* maxFetchBytes= */ 55 * MIB,
                /* maxFetchWaitMs= */ 60_000,
                /* adminTimeoutMs= */ 120_000);
    }
}
