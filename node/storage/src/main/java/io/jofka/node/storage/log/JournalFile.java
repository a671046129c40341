package io.jofka.node.storage.log;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One of the two files of the {@link Journal}. It is written from its start again and again; each generation begins with
 * an empty frame. Overwriting is much cheaper to flush than appending, which also changes the file's size and extents.
 * Used by one thread at a time.
 */
final class JournalFile implements Closeable {
    static final List<String> NAMES = List.of("journal.0", "journal.1");

    /** Frames of earlier generations may have records that were compacted or deleted since, so they stay only about this long. */
    static final Duration ERASE_AFTER = Duration.ofMinutes(5);

    private final Clock clock;
    private final Disk disk;
    private final Path path;
    private final DiskFile file;
    private final long journalId;
    private final JournalSizes sizes;
    private final DiskReserve reserve;
    private final JournalFrame emptyFrame;

    /** The logs with entries in this generation. */
    private final Set<SegmentLog> logs = new LinkedHashSet<>();

    private long generation;
    private long position;
    private long sizeBytes;
    private long oldestFrameNanos;
    private boolean hasFrames;

    /** The file must be empty or missing. */
    JournalFile(LogContext context, String name, long journalId, JournalSizes sizes) throws IOException {
        this.emptyFrame = new JournalFrame(sizes.blockBytes(), sizes.blockBytes());
        this.clock = context.clock();
        this.disk = context.disk();
        this.path = context.root().resolve(name);
        this.file = sizes.blockBytes() == Disk.BLOCK_BYTES
                ? context.disk().openDirect(path)
                : context.disk().open(path, true);
        this.journalId = journalId;
        this.sizes = sizes;
        this.reserve = context.reserve();
    }

    /** Durably invalidates all frames. Their logs must have been flushed. */
    void startGeneration(long nextGeneration) throws IOException {
        generation = nextGeneration;
        file.write(new ByteBuffer[] {emptyFrame.seal(journalId, generation, 0)}, 0);
        file.force();
        position = sizes.blockBytes();
        sizeBytes = Math.max(sizeBytes, position);
        logs.clear();
        if (isErasureDue()) {
            file.truncate(position);
            sizeBytes = position;
            file.force();
            hasFrames = false;
        }
    }

    /** Whether {@link #startGeneration} would also remove the bytes of all frames. */
    boolean isErasureDue() {
        return hasFrames && clock.nanos() - oldestFrameNanos >= ERASE_AFTER.toNanos();
    }

    Path path() {
        return path;
    }

    /** Whether a replay would not find this file, because somebody has deleted or replaced it. Any thread may call this. */
    boolean isLost() {
        try {
            return !disk.exists(path) || file.isReplaced();
        } catch (IOException failure) {
            return true;
        }
    }

    Set<SegmentLog> logs() {
        return logs;
    }

    boolean hasSpaceFor(JournalFrame frame) {
        long end = position + frame.lengthBytes();
        return end <= sizeBytes || (end <= sizes.fileBytes() && reserve.hasFreeSpace());
    }

    /** Writes and flushes the frame. */
    void append(JournalFrame frame) throws IOException {
        oldestFrameNanos = hasFrames ? oldestFrameNanos : clock.nanos();
        hasFrames = true;
        boolean grows = position + frame.lengthBytes() > sizeBytes;
        int atLeast = grows ? (int) Math.min(sizes.growthBytes(), sizes.fileBytes() - position) : 0;
        ByteBuffer bytes = frame.seal(journalId, generation, atLeast);
        long end = position + bytes.remaining();
        file.write(new ByteBuffer[] {bytes}, position);
        file.force();
        position += frame.lengthBytes();
        sizeBytes = Math.max(sizeBytes, end);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Durably empties the files that exist. All logs must have been flushed. */
    static void emptyAll(Disk disk, Path root) throws IOException {
        for (String name : NAMES) {
            if (disk.exists(root.resolve(name))) {
                try (DiskFile file = disk.open(root.resolve(name), false)) {
                    file.truncate(0);
                    file.force();
                }
            }
        }
    }
}
