package io.jofka.node.records.produce;

import io.jofka.node.rest.data.exchange.AdmissionLimit;

/** The memory that one stream has reserved. It follows the lines that the stream holds, so that an idle one costs little. Not thread-safe. */
final class StreamMemory implements AutoCloseable {
    /** The buffers of a stream, apart from its lines. */
    static final int MIN_BYTES = 128 << 10;

    /** A line exists in a chunk, a buffer, a batch and its copy. */
    private static final int COPIES = 4;

    private final AdmissionLimit limit;
    private final long minBytes;
    private final long maxBytes;
    private long reservedBytes;

    /** Reserves the minimum, or throws a problem. */
    StreamMemory(AdmissionLimit limit, long minBytes, long maxBytes) {
        this.limit = limit;
        this.minBytes = minBytes;
        this.maxBytes = maxBytes;
        limit.acquire(minBytes);
        reservedBytes = minBytes;
    }

    private long needed(long lineBytes) {
        return Math.clamp(MIN_BYTES + COPIES * lineBytes, minBytes, maxBytes);
    }

    boolean tryGrowTo(long lineBytes) {
        long more = needed(lineBytes) - reservedBytes;
        if (more > 0 && !limit.tryAcquire(more)) {
            return false;
        }
        reservedBytes += Math.max(0, more);
        return true;
    }

    void shrinkTo(long lineBytes) {
        long spare = Math.max(0, reservedBytes - needed(lineBytes));
        limit.release(spare);
        reservedBytes -= spare;
    }

    @Override
    public void close() {
        limit.release(reservedBytes);
    }
}
