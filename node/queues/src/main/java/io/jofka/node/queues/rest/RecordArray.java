package io.jofka.node.queues.rest;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;

/** The beginning of a response with records, within a limit and the node's memory for responses. Not thread-safe. */
final class RecordArray implements AutoCloseable {
    static final int MAX_BYTES = 16 << 20;

    final JsonOut out = new JsonOut(1_024).ascii("{\"records\":[");

    private final RecordWriter writer;
    private final AdmissionLimit memory;
    private final AdmissionLimit expansion;
    private final long maxBytes;
    private int records;
    private long bytes;

    RecordArray(DataContext context, RecordFormat format, long maxBytes) {
        this.writer = new RecordWriter(context, out, format, true);
        this.memory = context.admission().bodies();
        this.expansion = context.admission().expansion();
        this.maxBytes = maxBytes;
    }

    /** Writes a record and leaves its object open. Returns false instead if there is no room; the first one always fits. */
    boolean begin(String topic, int partition, LogRecord record, int sizeBytes) {
        int length = out.length();
        if (records == 0) {
            memory.force(sizeBytes);
        } else if (Math.max(bytes, out.length()) + sizeBytes > maxBytes || !memory.tryEnter(sizeBytes)) {
            return false;
        } else {
            out.raw(',');
        }
        bytes += sizeBytes;
        long decoded = writer.decodedBytes();
        try {
            var _ = writer.begin(topic, partition, record);
        } catch (ProblemException behind) {
            out.length(length);
            throw behind;
        } finally {
            expansion.force(writer.decodedBytes() - decoded);
        }
        records++;
        return true;
    }

    /** Closes the array, and counts the records for metrics and the caller's quota. */
    JsonOut end(DataContext context) {
        context.metrics().read(records, bytes);
        CallerAccess.current().use(QuotaKey.CONSUMER_BYTE_RATE, (double) bytes);
        return out.raw(']');
    }

    @Override
    public void close() {
        memory.leave(bytes);
        expansion.leave(writer.decodedBytes());
    }
}
