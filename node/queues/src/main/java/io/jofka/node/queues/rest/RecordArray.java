package io.jofka.node.queues.rest;

import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.RecordResponse;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;

/** The beginning of a response with records, within a limit and the node's memory for responses. Not thread-safe. */
final class RecordArray implements AutoCloseable {
    static final int MAX_BYTES = 16 << 20;

    /** A first record below this size is accepted even if memory is short, so that workers make progress. */
    private static final int SMALL_BYTES = 64 << 10;

    final JsonOut out = new JsonOut(1_024).ascii("{\"records\":[");

    private final RecordWriter writer;
    private final AdmissionLimit memory;
    private final AdmissionLimit expansion;
    private final long maxBytes;
    private int records;
    private long bytes;
    private long heldBytes;
    private long decodedBytes;

    RecordArray(DataContext context, RecordFormat format, long maxBytes) {
        this.writer = new RecordWriter(context, out, format, true);
        this.memory = context.admission().readBytes();
        this.expansion = context.admission().expansion();
        this.maxBytes = maxBytes;
    }

    /**
     * Writes a record and leaves its object open. Returns false instead if there is no room, or throws a problem if it
     * is the first.
     */
    boolean begin(String topic, int partition, LogRecord record, int sizeBytes) {
        int length = out.length();
        if (records > 0) {
            if (Math.max(bytes, length) + sizeBytes > maxBytes || !memory.tryAcquire(sizeBytes)) {
                return false;
            }
            out.raw(',');
        } else if (sizeBytes < SMALL_BYTES) {
            memory.forceAcquire(sizeBytes);
        } else {
            memory.acquire(sizeBytes);
        }
        heldBytes += sizeBytes;
        bytes += sizeBytes;
        try {
            var _ = writer.begin(topic, partition, RecordWriter.copyIfLarge(record));
        } catch (ProblemException behind) {
            writer.undo(length);
            throw behind;
        } finally {
            expansion.forceAcquire(writer.decodedBytes() - decodedBytes);
            decodedBytes = writer.decodedBytes();
            long uncounted = Math.max(0, out.array().length - heldBytes);
            memory.forceAcquire(uncounted);
            heldBytes += uncounted;
        }
        records++;
        return true;
    }

    /** Closes the array, and counts the records for metrics and the caller's quota. */
    JsonOut end(DataContext context) {
        context.metrics().read(records, bytes);
        CallerAccess.current().recordUsage(QuotaKey.CONSUMER_BYTE_RATE, (double) bytes);
        return out.raw(']');
    }

    /** Sends the complete response. The writer counts decoded records from here on. */
    void send(DataContext context, ServerResponse response) {
        expansion.release(decodedBytes);
        decodedBytes = 0;
        new RecordResponse(context, response, writer).end();
    }

    @Override
    public void close() {
        memory.release(heldBytes);
        expansion.release(decodedBytes);
    }
}
