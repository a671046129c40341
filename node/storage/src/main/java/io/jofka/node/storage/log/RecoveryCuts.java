package io.jofka.node.storage.log;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import java.io.IOException;
import java.util.List;

/** Removes from the disk what {@link LogRecovery} has decided to give up. Segments are named by their base offsets, in order. */
final class RecoveryCuts {
    private final LogPaths paths;
    private final Disk disk;
    private long cutBytes;

    RecoveryCuts(LogPaths paths) {
        this.paths = paths;
        this.disk = paths.context().disk();
    }

    /** How much was cut from the end of the log. */
    long bytes() {
        return cutBytes;
    }

    /** Deletes the segments that end at or below the log start offset, and returns the others. */
    List<Long> deleteBelow(long start, List<Long> bases) throws IOException {
        int first = 0;
        while (first + 1 < bases.size() && bases.get(first + 1) <= start) {
            delete(bases.get(first++));
        }
        return bases.subList(first, bases.size());
    }

    void deleteAll(List<Long> bases) throws IOException {
        for (long base : bases.reversed()) {
            delete(base);
        }
        disk.flushDirectory(paths.directory());
    }

    /** Deletes the segments from this index on, the newest first, so that a crash leaves no gap. */
    void deleteFrom(List<Long> bases, int first) throws IOException {
        for (int i = bases.size() - 1; i >= first; i--) {
            try (DiskFile file = disk.open(paths.log(bases.get(i)), false)) {
                cutBytes += file.sizeBytes();
            }
            delete(bases.get(i));
            disk.flushDirectory(paths.directory());
        }
    }

    /** Truncates the file to {@code end}; the rest is torn, or left over from a write that was undone. */
    void trim(DiskFile file, int end, int size) {
        try {
            file.truncate(end);
            file.force();
        } catch (IOException failure) {
            throw paths.context().health().takeOffline("truncate the torn tail of " + paths.partition(), failure);
        }
        cutBytes += size - end;
    }

    private void delete(long base) throws IOException {
        disk.deleteIfExists(paths.index(base));
        disk.deleteIfExists(paths.log(base));
    }
}
