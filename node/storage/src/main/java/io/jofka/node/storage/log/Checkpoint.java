package io.jofka.node.storage.log;

import io.jofka.node.common.Disk;
import io.jofka.node.common.TopicPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The file with the state of all logs in a directory, and the clean-shutdown marker that says it is up to date: after a
 * clean shutdown, ten thousand logs open without reading their folders. Both files are replaced atomically and have a
 * CRC.
 *
 * @param number increases with each checkpoint; the clean-shutdown marker refers to it
 */
record Checkpoint(long number, Map<TopicPartition, LogState> logs) {
    private static final int KIND = 0x4a46434b;
    private static final int CLEAN_KIND = 0x4a46434c;
    private static final int VERSION = 1;
    private static final String FILE = "checkpoint";
    private static final String CLEAN = "clean";

    static void write(Disk disk, Path root, long number, Collection<LogState> states) throws IOException {
        long size = 12;
        for (LogState state : states) {
            size += state.sizeBytes()
                    + IntegrityState.Stored.BYTES
                    + (long) state.segments().size() * WriteTimes.BYTES;
        }
        ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(size));
        content.putLong(number).putInt(states.size());
        states.forEach(state -> state.write(content));
        // last, because the files of earlier versions end before this
        states.forEach(state -> state.integrity().write(content));
        states.forEach(
                state -> state.segments().forEach(segment -> segment.written().write(content)));
        ChecksummedFile.replace(disk, root.resolve(FILE), KIND, VERSION, content.flip());
    }

    /** Reads the checkpoint; empty when missing or damaged, in which case the folders have to be scanned. */
    static Optional<Checkpoint> read(Disk disk, Path root) throws IOException {
        return ChecksummedFile.read(disk, root.resolve(FILE), KIND, VERSION).map(in -> {
            long number = in.getLong();
            int count = in.getInt();
            Map<TopicPartition, LogState> logs = HashMap.newHashMap(count);
            List<LogState> states = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                states.add(LogState.read(in));
            }
            states.replaceAll(
                    read -> in.hasRemaining() ? read.with(read.clean(), IntegrityState.Stored.read(in)) : read);
            for (LogState read : states) {
                LogState state = in.hasRemaining() ? read.withWriteTimes(in) : read;
                logs.put(state.partition(), state);
            }
            return new Checkpoint(number, logs);
        });
    }

    static void markClean(Disk disk, Path root, long number) throws IOException {
        ChecksummedFile.replace(
                disk,
                root.resolve(CLEAN),
                CLEAN_KIND,
                VERSION,
                ByteBuffer.allocate(8).putLong(number).flip());
    }

    /**
     * Removes the clean-shutdown marker, durably, and returns the number of its checkpoint; empty after an unclean
     * shutdown.
     */
    static Optional<Long> takeCleanMark(Disk disk, Path root) throws IOException {
        Optional<Long> number = ChecksummedFile.read(disk, root.resolve(CLEAN), CLEAN_KIND, VERSION)
                .map(ByteBuffer::getLong);
        disk.deleteIfExists(root.resolve(CLEAN));
        disk.flushDirectory(root);
        return number;
    }
}
