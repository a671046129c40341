package io.jofka.node.storage.log;

import io.jofka.node.common.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The {@code .index} file of a segment: its sparse index and metadata. It is written only after the segment was
 * flushed, so a valid seal whose size matches the segment also proves that the whole segment is durable and need not be
 * read by recovery. It can be rebuilt from the segment and is therefore normally not flushed itself.
 */
record SegmentSeal(
        long baseOffset, long endOffset, int sizeBytes, long maxTimestampMs, EpochTable epochs, SparseIndex index) {
    private static final int KIND = 0x4a464958;
    private static final int VERSION = 1;

    /** Writes the file without flushing it; a lost one is rebuilt. */
    void write(LogPaths paths) throws IOException {
        ChecksummedFile.write(paths.context().disk(), paths.index(baseOffset), KIND, VERSION, content());
    }

    /**
     * Writes the file durably, for a compacted segment that ends before the next one starts: without a seal, its tail
     * would seem to be lost.
     */
    void writeDurably(LogPaths paths) throws IOException {
        ChecksummedFile.replace(paths.context().disk(), paths.index(baseOffset), KIND, VERSION, content());
    }

    /** Writes a temporary file, so that {@link #putInPlace} needs no disk space. */
    void prepare(LogPaths paths) throws IOException {
        ChecksummedFile.prepare(paths.context().disk(), paths.index(baseOffset), KIND, VERSION, content());
    }

    /** Moves the prepared file into place; durable, as with {@link #writeDurably}. */
    void putInPlace(LogPaths paths) throws IOException {
        ChecksummedFile.replaceByPrepared(paths.context().disk(), paths.index(baseOffset));
    }

    private ByteBuffer content() {
        int entries = index.count();
        ByteBuffer content = ByteBuffer.allocate(8
                + 8
                + 4
                + 8
                + epochs.sizeBytes()
                + 4
                + entries * SparseIndex.ENTRY_BYTES
                + index.checksums().sizeBytes());
        content.putLong(baseOffset).putLong(endOffset).putInt(sizeBytes).putLong(maxTimestampMs);
        epochs.write(content);
        content.putInt(entries);
        for (int i = 0; i < entries; i++) {
            content.putInt(index.relativeOffset(i)).putInt(index.position(i)).putLong(index.maxTimestampBefore(i));
        }
        // last, because the files of earlier versions end before this
        index.checksums().write(content);
        return content.flip();
    }

    /** Reads the seal of a segment whose file has {@code sizeBytes}; empty if missing, damaged or for another size. */
    static Optional<SegmentSeal> read(LogPaths paths, long baseOffset, long sizeBytes) throws IOException {
        return readAny(paths, baseOffset).filter(seal -> seal.sizeBytes == sizeBytes);
    }

    /** Reads the latest seal of a segment, whatever the current size of its file. */
    static Optional<SegmentSeal> readAny(LogPaths paths, long baseOffset) throws IOException {
        return readFile(paths, baseOffset, paths.index(baseOffset));
    }

    /** Reads what {@link #prepare} has written. */
    static Optional<SegmentSeal> readPrepared(LogPaths paths, long baseOffset) throws IOException {
        return readFile(paths, baseOffset, ChecksummedFile.temporary(paths.index(baseOffset)));
    }

    private static Optional<SegmentSeal> readFile(LogPaths paths, long baseOffset, Path file) throws IOException {
        Optional<ByteBuffer> content = ChecksummedFile.read(paths.context().disk(), file, KIND, VERSION);
        if (content.isEmpty()) {
            return Optional.empty();
        }
        ByteBuffer in = content.get();
        long base = in.getLong();
        long end = in.getLong();
        int size = in.getInt();
        long maxTimestamp = in.getLong();
        if (base != baseOffset) {
            return Optional.empty();
        }
        EpochTable epochs = EpochTable.read(in);
        int entries = in.getInt();
        SparseIndex index = new SparseIndex();
        index.reserve(entries);
        for (int i = 0; i < entries; i++) {
            index.add(in.getInt(), in.getInt(), in.getLong());
        }
        index.checksums().read(in);
        return Optional.of(new SegmentSeal(base, end, size, maxTimestamp, epochs, index));
    }

    /**
     * Durably deletes the index file of a log's last segment if it describes more or less than the segment. If later
     * appends were lost in a power failure, the segment could match it again, and would be taken for complete.
     */
    static void removeOutdated(LogPaths paths, Segment last) throws IOException {
        Path index = paths.index(last.baseOffset());
        Disk disk = paths.context().disk();
        if (disk.exists(index)
                && read(paths, last.baseOffset(), last.sizeBytes())
                        .filter(seal -> seal.endOffset == last.endOffset())
                        .isEmpty()) {
            disk.deleteIfExists(index);
            disk.flushDirectory(paths.directory());
        }
    }
}
