package io.jofka.node.tier.upload;

import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.ObjectSummary;
import io.jofka.node.tier.proto.Block;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/** The bytes of a data object, read from the log block by block. Fails if they differ from the first pass. */
final class ObjectStream extends InputStream {
    private final Log log;
    private final ObjectSummary.Finished object;
    private final UploadThrottle throttle;
    private ByteBuffer reusable = ByteBuffer.allocate(0);
    private ByteBuffer current = reusable;
    private int next;

    ObjectStream(Log log, ObjectSummary.Finished object, UploadThrottle throttle) {
        this.log = log;
        this.object = object;
        this.throttle = throttle;
    }

    @Override
    public int read() throws IOException {
        return fill() ? current.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(into, from, count);
        return count;
    }

    private boolean fill() throws IOException {
        List<Block> blocks = object.blocks();
        if (!current.hasRemaining() && next <= blocks.size()) {
            current = next < blocks.size()
                    ? load(blocks.get(next))
                    : object.tail().asReadOnlyByteBuffer();
            next++;
        }
        return current.hasRemaining();
    }

    private ByteBuffer load(Block block) throws IOException {
        throttle.beforeSending(block.getBytes());
        if (reusable.capacity() < block.getBytes()) {
            reusable = ByteBuffer.allocate(block.getBytes());
        }
        try (LogSlice slice =
                log.read(block.getBaseOffset(), block.getBytes(), object.entry().getEndOffset(), false)) {
            ByteBuffer bytes = slice.toBuffer(reusable);
            if (bytes.remaining() != block.getBytes() || Frame.crc(bytes) != block.getCrc()) {
                throw new IOException("The log has changed at offset " + block.getBaseOffset());
            }
            return bytes;
        } catch (StorageFailure failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
