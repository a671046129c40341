package io.jofka.node.storage.log;

import io.jofka.node.common.ChecksumFrame;
import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import io.jofka.node.common.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** Small files that are always written whole, as one {@link ChecksumFrame}. */
final class ChecksummedFile {
    private static final int FRAME = 12;

    private ChecksummedFile() {}

    /** Returns the content if the file exists, has this type and version, and is undamaged. */
    static Optional<ByteBuffer> read(Disk disk, Path path, int kind, int version) throws IOException {
        ByteBuffer bytes;
        try (DiskFile file = disk.open(path, false)) {
            long size = file.sizeBytes();
            if (size < FRAME || size > Integer.MAX_VALUE - 8) {
                return Optional.empty();
            }
            bytes = ByteBuffer.allocate((int) size);
            if (file.read(bytes, 0) != size) {
                return Optional.empty();
            }
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
        return ChecksumFrame.decode(bytes.array())
                .filter(frame -> frame.type() == kind && frame.version() == version)
                .map(ChecksumFrame::content);
    }

    /**
     * Writes in place without flushing, for content that can be rebuilt. The file must not exist, or must be
     * expendable.
     */
    static void write(Disk disk, Path path, int kind, int version, ByteBuffer content) throws IOException {
        try (DiskFile file = disk.open(path, true)) {
            write(file, kind, version, content);
        }
    }

    /** Replaces the file atomically: after a crash it has either the old or the new content. Durable on return. */
    static void replace(Disk disk, Path path, int kind, int version, ByteBuffer content) throws IOException {
        prepare(disk, path, kind, version, content);
        replaceByPrepared(disk, path);
    }

    /**
     * First step of a replacement, the one that needs disk space. Recovery removes the result if the second step is
     * missing.
     */
    static void prepare(Disk disk, Path path, int kind, int version, ByteBuffer content) throws IOException {
        try (DiskFile file = disk.open(temporary(path), true)) {
            write(file, kind, version, content);
            file.force();
        } catch (DiskFullException full) {
            disk.deleteIfExists(temporary(path));
            throw full;
        }
    }

    /** Second step of a replacement, which needs no disk space. */
    static void replaceByPrepared(Disk disk, Path path) throws IOException {
        disk.rename(temporary(path), path);
        disk.flushDirectory(Objects.requireNonNull(path.getParent()));
    }

    static Path temporary(Path path) {
        return path.resolveSibling(path.getFileName() + LogPaths.TEMPORARY);
    }

    private static void write(DiskFile file, int kind, int version, ByteBuffer content) throws IOException {
        file.truncate(0);
        file.write(new ByteBuffer[] {ByteBuffer.wrap(new ChecksumFrame(kind, version, content).encode())}, 0);
    }
}
