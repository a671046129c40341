package io.jofka.node.common;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that are written once and can be read several times. More than a few are kept in a file that has no name, so that
 * not even a crash leaves it behind. Not thread-safe.
 */
public final class TemporaryBytes implements AutoCloseable {
    public static final int MEMORY_BYTES = 64 << 10;

    private final Path directory;
    private final ByteArrayOutputStream start = new ByteArrayOutputStream();
    private @Nullable FileChannel rest;
    private long size;

    public TemporaryBytes(Path directory) {
        this.directory = directory;
    }

    public void write(byte[] bytes, int length) throws IOException {
        int kept = Math.min(length, MEMORY_BYTES - start.size());
        start.write(bytes, 0, kept);
        for (ByteBuffer more = ByteBuffer.wrap(bytes, kept, length - kept); more.hasRemaining(); ) {
            int _ = file().write(more);
        }
        size += length;
    }

    private FileChannel file() throws IOException {
        if (rest == null) {
            rest = FileChannel.open(
                    Files.createTempFile(directory, "upload-", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        return rest;
    }

    public long size() {
        return size;
    }

    /** The space that is left on the disk. */
    public long freeBytes() {
        return directory.toFile().getUsableSpace();
    }

    /** Reads the first bytes. The stream needs no closing, and is independent of others. */
    public InputStream open(long length) {
        byte[] first = start.toByteArray();
        return new InputStream() {
            private long position;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int from, int wanted) throws IOException {
                if (position >= length) {
                    return -1;
                }
                int count = (int) Math.min(wanted, length - position);
                if (position < first.length) {
                    count = Math.min(count, first.length - (int) position);
                    System.arraycopy(first, (int) position, bytes, from, count);
                } else {
                    count = file().read(ByteBuffer.wrap(bytes, from, count), position - first.length);
                }
                position += count;
                return count;
            }
        };
    }

    @Override
    public void close() throws IOException {
        if (rest != null) {
            rest.close();
        }
    }
}
