package io.jofka.node.queues.kafka;

import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;

/** A copy of several slices of one log, which need not be adjacent. */
record JoinedSlice(ByteBuffer batches, long baseOffset, long nextOffset) implements LogSlice {
    /** A socket copies each write to direct memory, which its thread keeps. */
    private static final int MAX_WRITE_BYTES = 64 << 10;

    /** Takes over the slices. A single one is returned as it is, so that it is sent from its file. */
    static LogSlice of(List<LogSlice> slices) {
        if (slices.size() == 1) {
            return slices.getFirst();
        }
        try {
            ByteBuffer all = ByteBuffer.allocate(
                    slices.stream().mapToInt(LogSlice::sizeBytes).sum());
            slices.forEach(slice -> all.put(slice.toBuffer()));
            return new JoinedSlice(
                    all.flip(), slices.getFirst().baseOffset(), slices.getLast().nextOffset());
        } finally {
            slices.forEach(LogSlice::close);
        }
    }

    @Override
    public int sizeBytes() {
        return batches.remaining();
    }

    @Override
    public long transferTo(int from, int count, WritableByteChannel target) throws IOException {
        return target.write(batches.slice(from, Math.min(count, MAX_WRITE_BYTES)));
    }

    @Override
    public ByteBuffer toBuffer() {
        return batches.duplicate();
    }

    @Override
    public void close() {
        // nothing to release
    }
}
