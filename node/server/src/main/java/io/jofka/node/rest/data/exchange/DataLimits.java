package io.jofka.node.rest.data.exchange;

import java.time.Duration;

/**
 * Limits of the REST data path. Exceeding one results in a problem that names it. Sizes are in bytes, and counts are
 * per node unless stated otherwise.
 *
 * @param maxBodyBytes size of a request body after decompression, 1 KiB to 1 GiB (413)
 * @param maxInflationRatio decompressed bytes per received byte, checked after the first 1 MiB of decompressed data, 2
 *     to 1,032 (413)
 * @param bodyBudgetBytes total size of bodies held in memory, at least {@code maxBodyBytes} (503)
 * @param maxRecordsPerRequest records in one JSON body, 1 to 1,000,000 (413)
 * @param maxJsonDepth nesting depth of a JSON value, 8 to 10,000 (400)
 * @param maxHeadersPerRecord record headers, 0 to 10,000 (422)
 * @param maxHeaderBytesPerRecord total size of one record's header names and values (422)
 * @param maxLineBytes size of one line of an NDJSON body (only that line fails)
 * @param maxResponseBacklogBytes response lines buffered per request for a client that sends its NDJSON body before it
 *     reads, counted in {@code bodyBudgetBytes}; when the buffer is full, the node stops reading the body
 * @param concurrentRequests concurrent data requests, except long polls and streams (503)
 * @param longPolls reads that wait for records (429)
 * @param sseClients open live tails (429)
 * @param maxReadRecords records in one response, per request; asking for more is a 400
 * @param maxReadBytes bytes of batches read for one response, per request; asking for more is a 400
 * @param searches searches that are running (429)
 * @param maxFetchPositions partitions that one request may name (400); reads of whole topics and of group members are
 *     exempt
 * @param heartbeat idle time on a live tail after which a comment is sent
 * @param slowReader duration of a single write to a live tail after which the client receives {@code lagged} and the
 *     tail is closed
 * @param stalledReader duration of a single write after which the connection is closed
 */
public record DataLimits(
        int maxBodyBytes,
        int maxInflationRatio,
        long bodyBudgetBytes,
        int maxRecordsPerRequest,
        int maxJsonDepth,
        int maxHeadersPerRecord,
        int maxHeaderBytesPerRecord,
        int maxLineBytes,
        int maxResponseBacklogBytes,
        int concurrentRequests,
        int longPolls,
        int sseClients,
        int maxReadRecords,
        int maxReadBytes,
        int searches,
        int maxFetchPositions,
        Duration heartbeat,
        Duration slowReader,
        Duration stalledReader) {

    public static DataLimits defaults() {
        return new DataLimits(
                /* maxBodyBytes= */ 32 << 20,
                /* maxInflationRatio= */ 200,
                /* bodyBudgetBytes= */ 256L << 20,
                /* maxRecordsPerRequest= */ 100_000,
                /* maxJsonDepth= */ 512,
                /* maxHeadersPerRecord= */ 256,
                /* maxHeaderBytesPerRecord= */ 64 << 10,
                /* maxLineBytes= */ 4 << 20,
                /* maxResponseBacklogBytes= */ 64 << 20,
                /* concurrentRequests= */ 2_000,
                /* longPolls= */ 5_000,
                /* sseClients= */ 2_000,
                /* maxReadRecords= */ 10_000,
                /* maxReadBytes= */ 16 << 20,
                /* searches= */ 64,
                /* maxFetchPositions= */ 1_000,
                /* heartbeat= */ Duration.ofSeconds(15),
                /* slowReader= */ Duration.ofSeconds(5),
                /* stalledReader= */ Duration.ofSeconds(30));
    }
}
