package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A batch as the model keeps it. */
record PlainBatch(BatchHeader header, ByteBuffer bytes) {
    static List<PlainBatch> split(ByteBuffer batches) {
        List<PlainBatch> all = new ArrayList<>();
        int position = batches.position();
        while (position < batches.limit()) {
            BatchHeader header = BatchHeader.read(batches, position);
            byte[] copy = new byte[header.sizeBytes()];
            batches.get(position, copy);
            all.add(new PlainBatch(header, ByteBuffer.wrap(copy)));
            position += copy.length;
        }
        return all;
    }

    /** The batches of a range that are on the node's disk. */
    static List<PlainBatch> local(ReplicaNode node, Log log, long from, long to) {
        return node.withHealthyDisk(() -> {
            List<PlainBatch> all = new ArrayList<>();
            long next = Math.max(from, log.logStartOffset());
            while (next < to) {
                try (LogSlice slice = log.read(next, 1 << 20, to, true)) {
                    if (slice.isEmpty()) {
                        throw new AssertionError("I1 node " + node.id + " has no batch from " + next + " to " + to);
                    }
                    all.addAll(split(slice.toBuffer()));
                    next = slice.nextOffset();
                }
            }
            return all;
        });
    }

    long base() {
        return header.baseOffset();
    }

    long end() {
        return header.nextOffset();
    }

    long producer() {
        return header.producerId();
    }

    boolean isTransactionalData() {
        return header.isTransactional() && !header.isControl();
    }

    boolean isAbortMarker() {
        return header.isControl()
                && ControlRecord.parse(records().getFirst()).orElseThrow().outcome() == ControlRecord.Outcome.ABORT;
    }

    List<LogRecord> records() {
        return BatchReader.of(bytes.duplicate(), 0, InflationLimits.defaults()).toList();
    }

    @Override
    public String toString() {
        return "[" + base() + ", " + end() + ") of epoch " + header.leaderEpoch() + ", producer " + producer()
                + ", sequence " + header.baseSequence();
    }
}
