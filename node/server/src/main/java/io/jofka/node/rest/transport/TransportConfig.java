package io.jofka.node.rest.transport;

/**
 * Limits of the HTTP listener.
 *
 * @param maxBodyBytes maximum size of any request body, with declared length or chunked, 64 KiB to 1 TiB; individual
 *     operations allow less
 * @param maxConnections concurrent TCP connections, 1 to 1,000,000; further ones wait in the backlog
 * @param maxConcurrentRequests concurrent requests over all connections, including streams and long polls, 1 to
 *     1,000,000; further ones receive 503
 * @param maxHeaderBytes size of all request headers, 1 KiB to 1 MiB
 * @param maxRequestLineBytes size of the request line, 256 to 64 KiB
 * @param headMs time to receive the request headers, measured from the connection for the first request and from the
 *     request line for later ones, 100 to 600,000
 * @param bodyReadMs maximum wait for the client in a single read of the body, 100 to 600,000
 * @param minBodyRate minimum rate in bytes per second at which a body must arrive, except for streams of lines;
 *     measured over the time spent waiting for it, once that exceeds {@code bodyReadMs}, 0 to 1,000,000
 * @param quietMs maximum time without any byte of the request body or the streamed response, 100 to 3,600,000; must
 *     exceed the longest wait of an operation (60 s)
 * @param idleMs how long a connection may wait for its next request, 1,000 to 3,600,000
 * @param backlog connections queued by the operating system, 1 to 65,535
 * @param maxStreams concurrent HTTP/2 streams per connection, 1 to 8,192
 * @param graceMs time for running requests to finish at shutdown, 0 to 60,000
 */
public record TransportConfig(
        long maxBodyBytes,
        int maxConnections,
        int maxConcurrentRequests,
        int maxHeaderBytes,
        int maxRequestLineBytes,
        int headMs,
        int bodyReadMs,
        int minBodyRate,
        int quietMs,
        int idleMs,
        int backlog,
        int maxStreams,
        int graceMs) {
    public static TransportConfig defaults() {
        return new TransportConfig(
                1L << 40, 12_000, 2_000, 16 << 10, 8 << 10, 10_000, 30_000, 1_000, 150_000, 75_000, 1_024, 128, 500);
    }
}
