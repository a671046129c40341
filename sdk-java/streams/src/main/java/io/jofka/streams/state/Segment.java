package io.jofka.streams.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * A file of rows. It begins with a version and has blocks: length, CRC-32C, then the offset after the block in the state
 * topic, and the rows. A row has the lengths of key and value (-1 if it was deleted), then both. Numbers are big-endian.
 */
final class Segment {
    static final int ROW_HEADER = 8;
    private static final long VERSION = 0x6a6f666b61000001L;
    static final int BLOCK_HEADER = 8;
    static final int MAX_BLOCK = 1 << 30;

    private final int number;
    private final Path file;
    private final FileChannel channel;
    private long size;
    private int rows;
    private int live;

    /** Called for each row that a file has. */
    interface RowReader {
        void row(long location, Bytes key, int valueLength);
    }

    private Segment(int number, Path file, FileChannel channel) throws IOException {
        this.number = number;
        this.file = file;
        this.channel = channel;
        this.size = channel.size();
    }

    static Segment create(Path directory, int number) throws IOException {
        Path file = directory.resolve(number + ".rows");
        Segment segment = new Segment(
                number,
                file,
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE));
        segment.write(ByteBuffer.allocate(Long.BYTES).putLong(0, VERSION));
        return segment;
    }

    static Segment open(Path file) throws IOException {
        String name = file.getFileName().toString();
        int number = Integer.parseInt(name.substring(0, name.indexOf('.')));
        return new Segment(number, file, FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    int number() {
        return number;
    }

    long size() {
        return size;
    }

    /** Counts a row that is now, or no longer, the newest of its key. */
    void live(int change) {
        live += change;
    }

    int live() {
        return live;
    }

    /** Writes what tells this file from others, and its counts. */
    void describe(ByteBuffer into) {
        into.putInt(number).putLong(size).putInt(rows).putInt(live);
    }

    /** Takes the counts of a description if it is one of this file. */
    boolean isAsDescribed(ByteBuffer description) {
        boolean isSame = description.getInt() == number && description.getLong() == size;
        rows = description.getInt();
        live = description.getInt();
        return isSame;
    }

    /** Begins to count again. */
    void resetCounts() {
        rows = 0;
        live = 0;
    }

    /** How many rows were written, including those that are dead by now. */
    int rows() {
        return rows;
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            size += channel.write(bytes, size);
        }
    }

    /** Appends a block. Returns the place of its first row. */
    long append(java.util.List<Row> block, long nextOffset) throws IOException {
        int length = Long.BYTES;
        for (Row row : block) {
            byte[] value = row.value();
            length += ROW_HEADER + row.key().length() + (value == null ? 0 : value.length);
        }
        ByteBuffer bytes = ByteBuffer.allocate(BLOCK_HEADER + length)
                .putInt(length)
                .putInt(0)
                .putLong(nextOffset);
        for (Row row : block) {
            byte[] value = row.value();
            bytes.putInt(row.key().length())
                    .putInt(value == null ? -1 : value.length)
                    .put(row.key().array());
            if (value != null) {
                bytes.put(value);
            }
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), BLOCK_HEADER, length);
        bytes.putInt(4, (int) crc.getValue()).flip();
        long first = location(size + BLOCK_HEADER + Long.BYTES);
        write(bytes);
        rows += block.size();
        return first;
    }

    long location(long position) {
        return (long) number << 32 | position;
    }

    /** Fills the buffer from a place on, or up to the end of the file. */
    void read(long location, ByteBuffer into) throws IOException {
        long position = location & 0xffff_ffffL;
        int read;
        do {
            read = channel.read(into, position);
            position += Math.max(0, read);
        } while (read > 0 && into.hasRemaining());
        into.flip();
    }

    /**
     * Reads all whole blocks. Returns the offset of the last one, -1 if there is none. A torn end, as a crash leaves it,
     * is cut off if {@code isLast}.
     */
    long replay(boolean isLast, BlockReader blocks, RowReader reader) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(BLOCK_HEADER);
        read(0, header);
        if (header.remaining() < Long.BYTES || header.getLong() != VERSION) {
            throw new IOException(file + " is of another version");
        }
        long position = Long.BYTES;
        blocks.begin(position);
        long nextOffset = -1;
        while (position < size) {
            ByteBuffer body = blocks.next(channel);
            if (body == null) {
                if (!isLast) {
                    throw new IOException(file + " is damaged at " + position);
                }
                channel.truncate(position);
                size = position;
                break;
            }
            nextOffset = body.getLong();
            rows(body, position + BLOCK_HEADER, reader);
            position += BLOCK_HEADER + body.limit();
        }
        return nextOffset;
    }

    private void rows(ByteBuffer body, long position, RowReader reader) {
        while (body.hasRemaining()) {
            long location = location(position + body.position());
            byte[] key = new byte[body.getInt()];
            int valueLength = body.getInt();
            body.get(key);
            body.position(body.position() + Math.max(0, valueLength));
            rows++;
            reader.row(location, Bytes.of(key), valueLength);
        }
    }

    /** Makes sure that the file survives a power cut. */
    void flush() throws IOException {
        channel.force(true);
    }

    void close() throws IOException {
        channel.close();
    }

    void delete() throws IOException {
        channel.close();
        Files.delete(file);
    }
}
