package io.jofka.node.storage.log;

import io.jofka.api.TextFiles;
import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import io.jofka.node.common.DiskFullException;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * After a crash, writes the entries of the journal to their segments again and flushes those, before any log is opened.
 * It can be repeated after another crash.
 *
 * <p>An invalid frame at the end of a generation was never acknowledged. One before a valid frame is damage, like a missing
 * file. If the power has failed too, records may then be lost. A log that has later entries gets a marker with their end
 * offset, so that its recovery finds damage and not a torn tail.
 */
final class JournalReplay {
    private static final System.Logger LOG = System.getLogger(JournalReplay.class.getName());

    /** A log to which entries apply. */
    private static final class Target {
        long endOffset;

        /** Whether bytes before an entry are missing. */
        boolean hasHole;
    }

    private record LogId(TopicPartition partition, long id) {}

    private record SegmentId(TopicPartition partition, long baseOffset) {}

    private final LogContext context;
    private final Disk disk;
    private final long journalId;
    private final Map<LogId, Optional<Target>> targets = new LinkedHashMap<>();

    /** The files that were written and not flushed yet, least recently used first; empty if a file is missing. */
    private final LinkedHashMap<SegmentId, Optional<DiskFile>> open = new LinkedHashMap<>(16, 0.75f, true);

    private final List<String> damage = new ArrayList<>();

    /** The file that is being read or written, for the message of a failure. */
    private Path current;

    JournalReplay(LogContext context, long journalId) {
        this.context = context;
        this.current = context.root();
        this.disk = context.disk();
        this.journalId = journalId;
    }

    /** Leaves the journal empty. If a file fails, the journal stays as it is: it may have the only copy of records. */
    void run() throws IOException {
        try {
            for (String name : oldestFirst()) {
                current = context.root().resolve(name);
                try (DiskFile file = disk.open(current, false)) {
                    replay(name, file);
                }
            }
            while (!open.isEmpty()) {
                flushOldest();
            }
        } catch (IOException failure) {
            throw withAdvice(failure);
        } finally {
            for (Optional<DiskFile> file : open.values()) {
                if (file.isPresent()) {
                    file.get().close();
                }
            }
        }
        markEnds();
        report();
        JournalFile.emptyAll(disk, context.root());
        if (!damage.isEmpty()) {
            createMissingFiles();
        }
    }

    private IOException withAdvice(IOException failure) {
        String reason = TextFiles.reason(failure);
        String advice = failure instanceof DiskFullException
                ? "Free disk space, at most jofka.log.journal-size, and start again"
                : "Repair or move that file and start again; docs/operate/damage.md says what is lost without it";
        return new IOException("the journal cannot be replayed at " + current + ": " + reason + ". " + advice, failure);
    }

    /** Creates missing journal files, so that the next recovery does not report them again. */
    private void createMissingFiles() throws IOException {
        try {
            for (String name : JournalFile.NAMES) {
                disk.open(context.root().resolve(name), true).close();
            }
            disk.flushDirectory(context.root());
        } catch (DiskFullException full) {
            LOG.log(System.Logger.Level.WARNING, "no space left to create the journal of " + context.root());
        }
    }

    private List<String> oldestFirst() throws IOException {
        Map<String, Long> generations = new TreeMap<>();
        for (String name : JournalFile.NAMES) {
            current = context.root().resolve(name);
            try (DiskFile file = disk.open(current, false)) {
                ByteBuffer start = ByteBuffer.allocate(JournalFrame.HEADER_BYTES);
                file.read(start, 0);
                JournalFrame.Stored first = JournalFrame.read(start.flip(), 0, journalId);
                generations.put(name, first == null ? 0 : first.generation());
            } catch (NoSuchFileException absent) {
                damage.add(name + " is missing");
            }
        }
        return generations.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Reads the whole file: after the frames of the last generation, it has remains of earlier ones. */
    private void replay(String name, DiskFile file) throws IOException {
        long size = file.sizeBytes();
        ByteBuffer window = ByteBuffer.allocate((int) Math.min(size, 2L * JournalFrame.MAX_BYTES))
                .flip();
        long windowStart = 0;
        long generation = 0;
        // the first frame has no entries
        long expected = JournalFrame.BLOCK_BYTES;
        for (long position = 0; position < size; ) {
            if (windowStart + window.limit() < Math.min(size, position + JournalFrame.MAX_BYTES)) {
                windowStart = position;
                current = context.root().resolve(name);
                file.read(window.clear(), position);
                window.flip();
            }
            JournalFrame.Stored frame = JournalFrame.read(window, (int) (position - windowStart), journalId);
            if (frame == null || frame.generation() < generation) {
                position += JournalFrame.SECTOR_BYTES;
                continue;
            }
            if (position > expected) {
                damage.add(name + " has no valid frame from position " + expected + " to " + position);
            }
            while (frame.entries().hasRemaining()) {
                JournalFrame.Entry entry = frame.next();
                apply(entry, frame.bytesOf(entry));
            }
            generation = frame.generation();
            position += frame.lengthBytes();
            expected = position;
        }
        // a file grows past its first frame only after that is flushed
        if (generation == 0 && size > JournalFrame.BLOCK_BYTES) {
            damage.add(name + " has no valid frame");
        }
    }

    private void apply(JournalFrame.Entry entry, ByteBuffer bytes) throws IOException {
        LogPaths paths = new LogPaths(context, entry.partition());
        LogId log = new LogId(entry.partition(), entry.logId());
        Optional<Target> target = targets.get(log);
        if (target == null) {
            boolean applies = disk.exists(paths.file(JournalLink.fileName(log.id())));
            target = applies ? Optional.of(new Target()) : Optional.empty();
            targets.put(log, target);
        }
        if (target.isEmpty()) {
            return;
        }
        Optional<DiskFile> file = segment(paths, entry.segmentBase());
        target.get().endOffset = Math.max(target.get().endOffset, entry.endOffset());
        target.get().hasHole |= file.isEmpty() || file.get().sizeBytes() < entry.position();
        if (file.isPresent()) {
            current = paths.log(entry.segmentBase());
            // even if the file has these bytes: after a failed flush, they may be in the page cache only
            file.get().write(new ByteBuffer[] {bytes}, entry.position());
        }
    }

    /** Empty if the file was deleted, usually by retention. */
    private Optional<DiskFile> segment(LogPaths paths, long baseOffset) throws IOException {
        SegmentId id = new SegmentId(paths.partition(), baseOffset);
        Optional<DiskFile> file = open.get(id);
        if (file == null) {
            if (open.size() >= context.config().maxOpenFiles()) {
                flushOldest();
            }
            current = paths.log(baseOffset);
            try {
                file = Optional.of(disk.open(current, false));
            } catch (NoSuchFileException deleted) {
                // a power failure must not bring it back without these bytes
                disk.flushDirectory(paths.directory());
                file = Optional.empty();
            }
            open.put(id, file);
        }
        return file;
    }

    private void flushOldest() throws IOException {
        Map.Entry<SegmentId, Optional<DiskFile>> oldest = open.pollFirstEntry();
        current = new LogPaths(context, oldest.getKey().partition())
                .log(oldest.getKey().baseOffset());
        if (oldest.getValue().isPresent()) {
            try (DiskFile file = oldest.getValue().get()) {
                file.force();
            }
        }
    }

    private void markEnds() throws IOException {
        for (Map.Entry<LogId, Optional<Target>> log : targets.entrySet()) {
            Target target = log.getValue().orElse(null);
            if (target != null && (target.hasHole || !damage.isEmpty())) {
                markEnd(new LogPaths(context, log.getKey().partition()), target.endOffset);
            }
        }
    }

    /** Records the end offset that the log must reach. A full disk is only logged, so that the node can still start. */
    private static void markEnd(LogPaths paths, long endOffset) throws IOException {
        try {
            long before = OffsetMarkers.read(paths, LogPaths.ACCEPTED).orElse(0);
            OffsetMarkers.write(paths, LogPaths.ACCEPTED, Math.max(before, endOffset));
        } catch (StorageFailure failure) {
            if (failure.scope() != StorageFailure.Scope.FULL) {
                throw failure;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot record that " + paths.partition() + " has to reach offset " + endOffset,
                    failure);
        }
    }

    private void report() {
        if (!damage.isEmpty()) {
            String message =
                    "The journal is damaged; if the power has failed, this node may lack the newest records of any log";
            String detail = damage.getFirst() + (damage.size() > 1 ? ", and " + (damage.size() - 1) + " more" : "");
            LOG.log(System.Logger.Level.ERROR, message + ": " + context.root() + ", " + detail);
            context.events().publish("log.journal-damaged", message, Map.of("detail", detail));
        }
    }
}
