package io.jofka.node.links.machine;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A batch of a simulated log. Every value is unique, and also serves as the timestamp.
 *
 * @param producer -1 for none
 * @param marker present in a control batch, which has no entries
 */
record SimBatch(
        long base,
        long last,
        long id,
        long producer,
        int sequence,
        boolean transactional,
        Optional<ControlRecord.Outcome> marker,
        List<Entry> entries) {

    record Entry(long offset, int key, long value, boolean isTombstone) {}

    /** Producers of the source have this epoch; local ones have 0. */
    static short epochOf(long producer) {
        return (short) (producer % 2);
    }

    long next() {
        return last + 1;
    }

    SimBatch with(List<Entry> kept) {
        return new SimBatch(base, last, id, producer, sequence, transactional, marker, kept);
    }

    ByteBuffer bytes(short producerEpoch, int coordinatorEpoch, int leaderEpoch) {
        if (marker.isPresent()) {
            return new ControlRecord(marker.get(), coordinatorEpoch)
                    .toBatch(base, leaderEpoch, producer, producerEpoch, id);
        }
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        if (producer >= 0) {
            builder.producer(producer, producerEpoch, sequence);
        }
        if (transactional) {
            builder.transactional();
        }
        for (Entry entry : entries) {
            builder.skip((int) (entry.offset() - base) - builder.offsetCount());
            builder.append(
                    entry.value(),
                    ByteBuffer.allocate(Integer.BYTES).putInt(0, entry.key()),
                    entry.isTombstone() ? null : ByteBuffer.allocate(0),
                    List.of());
        }
        builder.skip((int) (next() - base) - builder.offsetCount());
        return builder.build(base, leaderEpoch);
    }
}
