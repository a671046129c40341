package io.jofka.node.consensus;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/** A checkpoint of the engine in memory. */
record SimulatedCheckpoint(OffsetAndEpoch snapshotId, byte[] bytes) implements RawSnapshotReader {
    @Override
    public long sizeInBytes() {
        return bytes.length;
    }

    @Override
    public UnalignedMemoryRecords slice(long position, int size) {
        int from = (int) position;
        return new UnalignedMemoryRecords(ByteBuffer.wrap(bytes, from, Math.min(size, bytes.length - from))
                .slice());
    }

    @Override
    public MemoryRecords records() {
        return MemoryRecords.readableRecords(ByteBuffer.wrap(bytes));
    }

    VoterSet voters() {
        VoterSet found = VoterSet.empty();
        for (RecordBatch batch : records().batches()) {
            found = SimulatedRaftLog.voters(batch).orElse(found);
        }
        return found;
    }

    /** A checkpoint that does not count until it is frozen, and is durable then. */
    static final class Writer implements RawSnapshotWriter {
        private final OffsetAndEpoch id;
        private final Consumer<SimulatedCheckpoint> frozen;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private boolean isFrozen;

        Writer(OffsetAndEpoch id, Consumer<SimulatedCheckpoint> frozen) {
            this.id = id;
            this.frozen = frozen;
        }

        @Override
        public OffsetAndEpoch snapshotId() {
            return id;
        }

        @Override
        public long sizeInBytes() {
            return bytes.size();
        }

        @Override
        public void append(MemoryRecords records) {
            write(records.buffer());
        }

        @Override
        public void append(UnalignedMemoryRecords records) {
            write(records.buffer());
        }

        private void write(ByteBuffer buffer) {
            byte[] copy = new byte[buffer.remaining()];
            buffer.duplicate().get(copy);
            bytes.writeBytes(copy);
        }

        @Override
        public boolean isFrozen() {
            return isFrozen;
        }

        @Override
        public void freeze() {
            isFrozen = true;
            frozen.accept(new SimulatedCheckpoint(id, bytes.toByteArray()));
        }

        @Override
        public void close() {
            // what is not frozen is gone
        }
    }
}
