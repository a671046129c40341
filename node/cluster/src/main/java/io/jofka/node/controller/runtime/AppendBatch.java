package io.jofka.node.controller.runtime;

import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.codec.RecordCodec;
import java.util.ArrayList;
import java.util.List;

/** Records to be committed together, and their encoded size. Confined to the loop's thread. */
final class AppendBatch {
    /** Maximum size of a batch in the Raft engine. */
    static final int MAX_BYTES = 8 << 20;

    private static final int HEADER = 61;
    /** Maximum size of a record's lengths, attributes and offset; short records need less. */
    private static final int MAX_FRAMING = 14;

    private static final int SHORT = 64;
    private static final int SHORT_FRAMING = 10;

    private final List<byte[]> records = new ArrayList<>();
    private long bytes = HEADER;

    static List<byte[]> encode(List<MetadataRecord> records) {
        return records.stream().map(RecordCodec::bytes).toList();
    }

    static long bytes(List<byte[]> records) {
        long sum = 0;
        for (byte[] one : records) {
            sum += one.length + (one.length < SHORT ? SHORT_FRAMING : MAX_FRAMING);
        }
        return sum;
    }

    /**
     * Whether more records fit into the batch. The first ones always do; the engine rejects them if they are too large.
     */
    boolean fits(List<byte[]> more) {
        return records.isEmpty() || bytes + bytes(more) <= MAX_BYTES;
    }

    void add(List<byte[]> more) {
        records.addAll(more);
        bytes += bytes(more);
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    List<byte[]> records() {
        return records;
    }
}
