package io.jofka.node.broker.forward;

import io.jofka.node.broker.forward.proto.Data;
import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Batches received from another node, in memory. */
record ReceivedSlice(Data data) implements LogSlice {
    @Override
    public int sizeBytes() {
        return data.getBatches().size();
    }

    @Override
    public long baseOffset() {
        return data.getBaseOffset();
    }

    @Override
    public long nextOffset() {
        return data.getNextOffset();
    }

    @Override
    public long transferTo(int from, int count, WritableByteChannel target) throws IOException {
        return target.write(data.getBatches().substring(from, from + count).asReadOnlyByteBuffer());
    }

    @Override
    public ByteBuffer toBuffer() {
        return ByteBuffer.wrap(data.getBatches().toByteArray());
    }

    @Override
    public ByteBuffer toBuffer(ByteBuffer reusable) {
        data.getBatches().copyTo(reusable.clear());
        return reusable.flip();
    }

    @Override
    public void close() {
        // nothing to release
    }
}
