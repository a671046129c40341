package io.jofka.node.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * A small file with the index (exclusive) up to which the metadata log was flushed. It is written after each flush, but
 * itself flushed only before the log is truncated: after a power failure it may be behind, but never claims more than
 * is on disk. Without it, a damaged log would be truncated at the damage as if that were a torn tail, silently losing
 * acknowledged records. Confined to the engine's thread.
 */
final class FlushedIndexFile implements GuardedRaftLog.FlushedIndexStore {
    static final String NAME = "forced";

    private static final int SIZE = 2 * Long.BYTES;

    private final FileChannel file;
    private final ByteBuffer buffer = ByteBuffer.allocate(SIZE);

    private FlushedIndexFile(FileChannel file) {
        this.file = file;
    }

    static FlushedIndexFile open(Path path) throws IOException {
        return new FlushedIndexFile(
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    /** Reads the index; empty if none was written or the file is damaged. */
    @Override
    public OptionalLong read() throws IOException {
        buffer.clear();
        while (buffer.hasRemaining() && file.read(buffer, buffer.position()) > 0) {
            // read until the buffer is full or the file ends
        }
        if (buffer.hasRemaining()) {
            return OptionalLong.empty();
        }
        long index = buffer.getLong(0);
        return buffer.getLong(Long.BYTES) == crc(index) ? OptionalLong.of(index) : OptionalLong.empty();
    }

    @Override
    public void write(long endIndex) throws IOException {
        buffer.clear().putLong(endIndex).putLong(crc(endIndex)).flip();
        while (buffer.hasRemaining()) {
            file.write(buffer, buffer.position());
        }
    }

    @Override
    public void writeAndFlush(long endIndex) throws IOException {
        write(endIndex);
        file.force(false);
    }

    private static long crc(long index) {
        CRC32C crc = new CRC32C();
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            crc.update((int) (index >>> shift) & 0xFF);
        }
        return crc.getValue();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
