package io.jofka.streams.state;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The index as a closed store leaves it, so that the next start need not read the rows. It counts only if the files of
 * rows are those that it was made from: they only grow, so their numbers and sizes tell.
 *
 * <p>Version, offset after the last row, numbers of files and rows and slots; for each file its number, size, rows and
 * live rows; then the slots, and a CRC-32C of everything before it. Numbers are big-endian.
 */
final class IndexFile implements AutoCloseable {
    private static final String NAME = "index";
    private static final long VERSION = 0x6a6f666b61000101L;
    private static final int HEADER = 2 * Long.BYTES + 3 * Integer.BYTES;
    private static final int SEGMENT = Long.BYTES + 3 * Integer.BYTES;
    private static final int CHUNK = 1 << 20;

    private final FileChannel channel;
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK);

    /** What a store continues with. */
    record Content(RowIndex index, long nextOffset) {}

    private IndexFile(FileChannel channel) {
        this.channel = channel;
    }

    static boolean is(Path file) {
        return file.endsWith(NAME);
    }

    /** Writes the index of files that are on the disk. */
    static void write(Path directory, Collection<Segment> segments, RowIndex index, long nextOffset)
            throws IOException {
        FileChannel channel = FileChannel.open(
                directory.resolve(NAME),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE);
        try (IndexFile file = new IndexFile(channel)) {
            ByteBuffer head = ByteBuffer.allocate(HEADER + segments.size() * SEGMENT)
                    .putLong(VERSION)
                    .putLong(nextOffset)
                    .putInt(segments.size())
                    .putInt(index.size())
                    .putInt(index.slots());
            segments.forEach(segment -> segment.describe(head));
            file.write(head.flip());
            index.write(file);
            file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, file.crc.getValue()));
        }
    }

    /** Reads the index of these files and deletes it, since they will change. Returns empty if it does not fit them. */
    static Optional<Content> take(Path directory, Collection<Segment> segments, RowIndex.Keys keys, MemoryBudget budget)
            throws IOException {
        Path path = directory.resolve(NAME);
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        try (IndexFile file = new IndexFile(FileChannel.open(path, StandardOpenOption.READ))) {
            return file.read(segments, keys, budget);
        } catch (IOException unreadable) {
            return Optional.empty();
        } finally {
            Files.delete(path);
        }
    }

    private Optional<Content> read(Collection<Segment> segments, RowIndex.Keys keys, MemoryBudget budget)
            throws IOException {
        int length = HEADER + segments.size() * SEGMENT;
        if (channel.size() < length + Long.BYTES) {
            return Optional.empty();
        }
        ByteBuffer head = ByteBuffer.allocate(length);
        read(head);
        boolean isKnown = head.getLong() == VERSION;
        long nextOffset = head.getLong();
        boolean isSame = isKnown && head.getInt() == segments.size();
        int size = head.getInt();
        int slots = head.getInt();
        isSame = isSame && channel.size() == length + RowIndex.bytes(slots) + Long.BYTES;
        for (Segment segment : segments) {
            isSame = isSame && segment.isAsDescribed(head);
        }
        if (!isSame) {
            return Optional.empty();
        }
        RowIndex index = new RowIndex(keys, budget, slots);
        boolean isWhole = false;
        try {
            index.read(this, size);
            long expected = crc.getValue();
            ByteBuffer end = ByteBuffer.allocate(Long.BYTES);
            read(end);
            isWhole = end.getLong() == expected;
        } finally {
            if (!isWhole) {
                index.close();
            }
        }
        return isWhole ? Optional.of(new Content(index, nextOffset)) : Optional.empty();
    }

    void write(long[] numbers) throws IOException {
        for (int at = 0; at < numbers.length; at += CHUNK / Long.BYTES) {
            int count = Math.min(CHUNK / Long.BYTES, numbers.length - at);
            chunk.clear().asLongBuffer().put(numbers, at, count);
            write(chunk.limit(count * Long.BYTES));
        }
    }

    void write(int[] numbers) throws IOException {
        for (int at = 0; at < numbers.length; at += CHUNK / Integer.BYTES) {
            int count = Math.min(CHUNK / Integer.BYTES, numbers.length - at);
            chunk.clear().asIntBuffer().put(numbers, at, count);
            write(chunk.limit(count * Integer.BYTES));
        }
    }

    private void write(ByteBuffer bytes) throws IOException {
        crc.update(bytes.duplicate());
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    void read(long[] numbers) throws IOException {
        for (int at = 0; at < numbers.length; at += CHUNK / Long.BYTES) {
            int count = Math.min(CHUNK / Long.BYTES, numbers.length - at);
            read(chunk.clear().limit(count * Long.BYTES));
            chunk.asLongBuffer().get(numbers, at, count);
        }
    }

    void read(int[] numbers) throws IOException {
        for (int at = 0; at < numbers.length; at += CHUNK / Integer.BYTES) {
            int count = Math.min(CHUNK / Integer.BYTES, numbers.length - at);
            read(chunk.clear().limit(count * Integer.BYTES));
            chunk.asIntBuffer().get(numbers, at, count);
        }
    }

    private void read(ByteBuffer into) throws IOException {
        while (into.hasRemaining()) {
            if (channel.read(into) < 0) {
                throw new EOFException("the index ends early");
            }
        }
        into.flip();
        crc.update(into.duplicate());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
