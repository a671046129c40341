package io.jofka.node.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.snapshot.Snapshots;

/**
 * Checks the metadata log before the engine opens it. The engine truncates a log at the first damaged byte, whatever
 * follows. That is correct for a torn, unacknowledged tail, but silently loses data in any other case. Damage before
 * the last flushed index is therefore reported here, and the files are left unchanged. Reads Kafka's record batches
 * (magic 2).
 */
final class RaftLogCheck {
    private static final int OVERHEAD = 12;
    private static final int MIN_BATCH = 61;
    private static final int TERM_AT = 12;
    private static final int CONTROL_FLAG = 0x20;
    private static final int CRC_AT = 17;
    private static final int CRC_FROM = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int MAX_BATCH = 64 << 20;

    /**
     * @param validEnd end index of the readable batches; -1 if there are none
     * @param damage the first damage; empty if the log is intact
     */
    record Report(long validEnd, String damage) {}

    private RaftLogCheck() {}

    /** Throws {@link UnusableMetadataDirectoryException} if flushed records or the vote file are missing. */
    static Report check(Path log, OptionalLong flushedEnd) throws IOException {
        Report report = read(log);
        Optional<String> missing = missingRecords(log, report, flushedEnd);
        if (missing.isPresent()) {
            throw new UnusableMetadataDirectoryException(
                    "The metadata log in " + log + " is damaged: " + missing.get() + ". The node"
                            + " does not start. Nothing was changed. Restore the folder, or start with an empty one if other"
                            + " controllers have the log.");
        }
        if (report.validEnd() > 0 && !Files.exists(log.resolveSibling(VoteFile.NAME))) {
            throw new UnusableMetadataDirectoryException(
                    "The vote file " + log.resolveSibling(VoteFile.NAME) + " is missing: without it, this node"
                            + " could vote twice in one term. Nothing was changed. Restore the folder.");
        }
        return report;
    }

    static boolean hasRecords(Path log) throws IOException {
        return read(log).validEnd() > 0;
    }

    /** Which flushed records cannot be read; empty if all can. */
    static Optional<String> missingRecords(Path log, OptionalLong flushedEnd) throws IOException {
        return missingRecords(log, read(log), flushedEnd);
    }

    private static Optional<String> missingRecords(Path log, Report report, OptionalLong flushedEnd)
            throws IOException {
        long readable = report.validEnd() < 0 && report.damage().isEmpty() ? newestCheckpoint(log) : report.validEnd();
        long flushed = flushedEnd.orElse(0);
        return readable < flushed
                ? Optional.of((report.damage().isEmpty() ? "its end is missing" : report.damage())
                        + "; it is readable up to index " + Math.max(readable, 0) + ", but index " + flushed
                        + " had been acknowledged")
                : Optional.empty();
    }

    /** End index of the latest snapshot, from its file name; 0 if there is none. */
    private static long newestCheckpoint(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            return files.map(Snapshots::parse)
                    .flatMap(Optional::stream)
                    .filter(snapshot -> !snapshot.partial() && !snapshot.deleted())
                    .mapToLong(snapshot -> snapshot.snapshotId().offset())
                    .max()
                    .orElse(0);
        }
    }

    private static Report read(Path log) throws IOException {
        List<Path> segments;
        try (Stream<Path> files = Files.list(log)) {
            segments = files.filter(file -> file.getFileName().toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
        long end = -1;
        Terms terms = new Terms();
        for (Path segment : segments) {
            Report report = readSegment(segment, end, terms);
            end = report.validEnd();
            if (!report.damage().isEmpty()) {
                return report;
            }
        }
        return new Report(end, "");
    }

    private static Report readSegment(Path segment, long from, Terms terms) throws IOException {
        long end = from;
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.READ)) {
            long size = file.size();
            long position = 0;
            ByteBuffer header = ByteBuffer.allocate(OVERHEAD);
            while (position < size) {
                int bytes = size - position < MIN_BATCH ? -1 : batchSize(file, header, position);
                if (bytes < MIN_BATCH || bytes > MAX_BATCH || bytes > size - position) {
                    return damaged(segment, position, end);
                }
                ByteBuffer batch = ByteBuffer.allocate(bytes);
                readFully(file, batch, position);
                long lastIndex = lastIndex(batch);
                if (lastIndex < 0
                        || batch.getLong(0) != (end >= 0 ? end : firstIndex(segment))
                        || !terms.continuesWith(batch)) {
                    return damaged(segment, position, end);
                }
                end = lastIndex + 1;
                position += bytes;
            }
        }
        return new Report(end, "");
    }

    static long firstIndex(Path segment) {
        return Long.parseLong(segment.getFileName().toString().replace(".log", ""));
    }

    /** The CRC does not cover the term of a batch. Terms rise, and each begins with a control batch. */
    private static final class Terms {
        private int current = -1;

        boolean continuesWith(ByteBuffer batch) {
            int before = current;
            current = batch.getInt(TERM_AT);
            boolean control = (batch.getShort(CRC_FROM) & CONTROL_FLAG) != 0;
            return current == before || (current > before && (control || before < 0));
        }
    }

    /** Index of the last record; -1 if the CRC does not match. */
    private static long lastIndex(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(CRC_FROM));
        boolean whole = batch.get(16) == 2 && (int) crc.getValue() == batch.getInt(CRC_AT);
        return whole ? batch.getLong(0) + batch.getInt(LAST_OFFSET_DELTA_AT) : -1;
    }

    private static int batchSize(FileChannel file, ByteBuffer header, long position) throws IOException {
        readFully(file, header.clear(), position);
        int size = header.getInt(8);
        return size < 0 || size > MAX_BATCH ? -1 : size + OVERHEAD;
    }

    private static void readFully(FileChannel file, ByteBuffer target, long position) throws IOException {
        while (target.hasRemaining()) {
            if (file.read(target, position + target.position()) < 0) {
                throw new IOException("the file was truncated while being read");
            }
        }
    }

    private static Report damaged(Path segment, long position, long end) {
        return new Report(end, segment.getFileName() + " at byte " + position);
    }
}
