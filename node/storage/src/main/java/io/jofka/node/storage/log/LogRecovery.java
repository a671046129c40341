package io.jofka.node.storage.log;

import io.jofka.node.common.DiskFile;
import io.jofka.node.storage.Log.RecoveryReport;
import io.jofka.node.storage.LogConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Opens a log that was not closed cleanly. Records below the checkpoint's forced offset, and segments with a valid
 * seal, are known to be durable and are not read. The rest is read, and every CRC is checked:
 *
 * <ul>
 *   <li>a closed segment that is missing or shorter than recorded stays in the log, with a {@code DamagedRange}, and so
 *       does damage between valid batches if {@link TailScan#skipDamage} can pass it;
 *   <li>other invalid bytes below the known durable offset, or a log that ends below it, are damage: nothing is removed, but
 *     for readers the log ends there, and it accepts no records until it is truncated (docs/internals/log-files.md);
 *   <li>invalid bytes above it without valid batches after them are a torn tail, which is truncated;
 *   <li>invalid bytes above it with valid batches after them are damage too, unless one of their sectors was never
 *     written, which is typical of a power failure (docs/internals/decisions/0011-what-recovery-cuts.md).
 * </ul>
 */
final class LogRecovery {
    private final LogPaths paths;
    private final LogContext context;
    private final RecoveryCuts cuts;
    private final LogConfig config;
    private final @Nullable LogState state;

    private final List<Segment> segments = new ArrayList<>();
    private EpochTable epochs = EpochTable.EMPTY;
    /** Segments whose files are missing, shorter than recorded, or damaged between valid batches. */
    private final List<Segment> incomplete = new ArrayList<>();

    private RecordedSegments recorded;
    private long durableOffset;
    private boolean truncated;

    /** The lowest end of the truncations since the checkpoint. */
    private long trustedTo;

    /**
     * The part of {@code known} that comes from the checkpoint; up to there, its epochs and segment sizes are valid
     * too.
     */
    private long checkpointed;

    private FlushPoint flushPoint = FlushPoint.before(0, 0);
    private boolean flushPointFound;
    private long damagedAt = -1;
    private String detail = "";
    private int rebuiltIndexes;

    LogRecovery(LogPaths paths, LogConfig config, @Nullable LogState state) {
        this.paths = paths;
        this.context = paths.context();
        this.cuts = new RecoveryCuts(paths);
        this.config = config;
        this.state = state;
        this.recorded = new RecordedSegments(paths, List.of(), null, 0);
    }

    /** Recovers the log. Read errors take the partition offline, write errors the directory. */
    SegmentLog recover() {
        try {
            return run();
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable("log " + paths.partition(), failure);
        }
    }

    private SegmentLog run() throws IOException {
        List<String> names = new SwapRecovery(paths, config.indexIntervalBytes()).finish();
        OptionalLong cut = names.contains(LogPaths.TRUNCATED)
                ? OffsetMarkers.read(paths, LogPaths.TRUNCATED)
                : OptionalLong.empty();
        OptionalLong startMarker =
                names.contains(LogPaths.START) ? OffsetMarkers.read(paths, LogPaths.START) : OptionalLong.empty();
        truncated = names.contains(LogPaths.TRUNCATED);
        trustedTo = cut.orElse(truncated ? 0 : Long.MAX_VALUE);
        durableOffset = state == null ? 0 : Math.min(state.flushPoint().offset(), trustedTo);
        checkpointed = durableOffset;
        recorded = new RecordedSegments(paths, names, state, checkpointed);
        if (state != null) {
            epochs = state.epochs().before(durableOffset);
        }
        List<Long> bases = names.stream()
                .map(name -> LogPaths.offsetOf(name, LogPaths.LOG))
                .filter(base -> base >= 0)
                .sorted()
                .toList();
        long start = startMarker.orElse(state != null ? state.startOffset() : bases.isEmpty() ? 0 : bases.getFirst());
        bases = cuts.deleteBelow(start, bases);
        if (!bases.isEmpty() && bases.getFirst() >= checkpointed) {
            // the checkpoint describes deleted records; those after them may have an older epoch
            epochs = EpochTable.EMPTY;
        }
        durableOffset = recorded.durableTo(bases);
        if (!bases.isEmpty()) {
            long recordedStart =
                    truncated || state == null ? startMarker.orElse(0) : Math.max(start, state.startOffset());
            start = addMissingBefore(bases.getFirst(), recordedStart).orElse(start);
        }
        readSegments(bases, start);
        long end = end(start);
        if (end < start || segments.isEmpty()) {
            end = start;
            if (damagedAt >= 0 || durableOffset > start) {
                markDamagedFrom(start);
            } else {
                restart(bases, start);
            }
        } else if (end < durableOffset && damagedAt < 0 && !hasAllFlushedBytes()) {
            markDamaged(end, "flushed records up to offset " + durableOffset + " are missing");
        }
        start = Math.max(start, segments.getFirst().baseOffset());
        if (!flushPointFound) {
            flushPoint = FlushPoint.before(
                    Math.min(durableOffset, end), segments.getLast().baseOffset());
        }
        if (names.contains(LogPaths.ACCEPTED)) {
            requireEnd(OffsetMarkers.read(paths, LogPaths.ACCEPTED).orElse(0));
        }
        return build(names, start);
    }

    /** The acceptance of a loss was interrupted. The offsets below this one must not be used again. */
    private void requireEnd(long accepted) {
        long end = segments.getLast().endOffset();
        if (end < accepted) {
            durableOffset = Math.max(durableOffset, accepted);
            markDamaged(
                    damagedAt < 0 ? end : damagedAt, "flushed records up to offset " + durableOffset + " are missing");
        }
    }

    /** Adds the segments before the first file that were not deleted on purpose; if there are any, returns the start. */
    private OptionalLong addMissingBefore(long first, long start) throws IOException {
        List<RecordedSegments.Entry> lost = recorded.before(first, start);
        if (lost.isEmpty()) {
            return OptionalLong.empty();
        }
        if (state != null && lost.getFirst().baseOffset() < checkpointed) {
            epochs = state.epochs().before(checkpointed);
        }
        if (first > checkpointed
                && lost.getLast().epochs().isEmpty()
                && TailScan.firstEpoch(paths, first).orElse(-1) != epochs.latest()) {
            // copies could not be checked against the leader epochs of these offsets
            markDamaged(start, "the segments before offset " + first + " are missing");
        } else {
            lost.forEach(entry -> add(entry, 0));
        }
        return OptionalLong.of(start);
    }

    /**
     * Whether all durable bytes are present although the log ends below the forced offset: offsets may have been
     * missing at its end when it was truncated.
     */
    private boolean hasAllFlushedBytes() {
        FlushPoint point = state == null ? flushPoint : state.flushPoint();
        Segment last = segments.getLast();
        return durableOffset == point.offset()
                && last.baseOffset() == point.segmentBase()
                && last.sizeBytes() >= point.position();
    }

    private long end(long start) {
        return segments.isEmpty() ? start : segments.getLast().endOffset();
    }

    /** All records were below the log start offset: starts an empty log there. */
    private void restart(List<Long> bases, long start) throws IOException {
        cuts.deleteAll(bases);
        damagedAt = -1;
        beginAt(start);
    }

    /**
     * Durable records are damaged or missing. Keeps the remaining files and marks the log as damaged from its start.
     */
    private void markDamagedFrom(long start) {
        markDamaged(start, damagedAt >= 0 ? detail : "flushed records up to offset " + durableOffset + " are missing");
        beginAt(start);
    }

    private void beginAt(long start) {
        segments.clear();
        segments.add(Segment.empty(paths, start, context.clock().wallMs()));
        epochs = epochs.from(start).before(start + 1);
        flushPoint = FlushPoint.before(start, start);
        flushPointFound = true;
    }

    private void readSegments(List<Long> bases, long start) throws IOException {
        long expected = bases.isEmpty() ? start : bases.getFirst();
        for (int i = 0; i < bases.size() && damagedAt < 0; i++) {
            long base = bases.get(i);
            if (base != expected && !segments.isEmpty() && !resolveOffsetGap(bases, i, base, expected)) {
                return;
            }
            // the last file is a closed segment if it ends below the flushed offset, because later ones are missing
            long next = isLast(bases, i) ? durableOffset - 1 : bases.get(i + 1);
            try (DiskFile file = context.disk().open(paths.log(base), false)) {
                long size = file.sizeBytes();
                if (size > Integer.MAX_VALUE) {
                    markDamaged(base, "segment " + base + " has " + size + " bytes");
                    return;
                }
                // a truncation removes the seal, which may be all that tells of a compaction since the checkpoint
                boolean mayBeCompacted = mayHaveGaps(0) || (truncated && (isLast(bases, i) || trustedTo <= next));
                if (!addIfDurable(base, next, (int) size, mayBeCompacted) && !scan(bases, i, file, (int) size)) {
                    return;
                }
            }
            expected = segments.getLast().endOffset();
        }
    }

    /**
     * Whether the segment may follow the previous one although offsets between them are missing or overlap. Normally a
     * segment starts where the previous one ends, or a durable seal records the missing offsets. Above the known
     * durable offset, a gap therefore means that the tail of a file was lost. Below it only the seal was lost, unless
     * the previous segment is shorter than recorded.
     */
    private boolean resolveOffsetGap(List<Long> bases, int i, long base, long expected) throws IOException {
        Segment before = segments.getLast();
        boolean gap = base > expected
                && recorded.between(expected, base).isEmpty()
                && mayHaveGaps(base - expected)
                && !recorded.isShortened(before);
        long end = gap ? Math.max(expected, recorded.endOf(before, base)) : expected;
        List<RecordedSegments.Entry> lost = recorded.between(end, base);
        if (base <= durableOffset && (end == base || !lost.isEmpty())) {
            SegmentExtent extent = before.extent();
            before.extend(new SegmentExtent(extent.sizeBytes(), end, extent.maxTimestampMs()));
            lost.forEach(entry -> add(entry, 0));
            return true;
        }
        if (base < expected || expected < durableOffset) {
            markDamaged(expected, "segment " + base + " does not start at offset " + expected);
        } else {
            deleteSegmentsFrom(bases, i, "the end of a segment never reached the disk");
        }
        return false;
    }

    private boolean mayHaveGaps(long offsets) {
        return config.compact() || (state != null && state.cleanedTo() > 0) || offsets > Integer.MAX_VALUE / 2;
    }

    /** Whether a closed segment need not be read, because the checkpoint or its seal shows that it is durable. */
    private boolean addIfDurable(long base, long next, int size, boolean mayBeCompacted) throws IOException {
        Optional<RecordedSegments.Entry> entry = recorded.of(base, next, size, mayBeCompacted);
        entry.ifPresent(found -> add(found, size));
        return entry.isPresent();
    }

    private void add(RecordedSegments.Entry entry, int fileSize) {
        Segment segment = new Segment(
                paths,
                entry.baseOffset(),
                entry.extent(),
                WriteTimes.at(context.clock().wallMs()));
        add(segment);
        // the seal of a swap file may have been built from a changed epoch
        epochs = segment.endOffset() > checkpointed ? epochs.with(entry.epochs()) : epochs;
        if (fileSize < segment.sizeBytes()) {
            incomplete.add(segment);
        }
        if (!entry.epochs().isEmpty() && segment.endOffset() <= durableOffset) {
            flushPoint = FlushPoint.all(segment.baseOffset(), segment.extent());
            flushPointFound = true;
        }
    }

    private void add(Segment segment) {
        segment.exists = true;
        segments.add(segment);
    }

    /**
     * Whether the segment can only have grown since the checkpoint, so that positions in it are still valid. Compaction
     * rewrites closed segments, which have a seal; truncation can make such a segment the active one and removes its seal.
     */
    private boolean isUnchangedBefore(List<Long> bases, int i, FlushPoint point) throws IOException {
        return isLast(bases, i) && !truncated && !recorded.isSealedAfter(point);
    }

    /** Reads a segment; returns false if the log ends in it. */
    private boolean scan(List<Long> bases, int i, DiskFile file, int size) throws IOException {
        long base = bases.get(i);
        FlushPoint point = state == null ? null : state.flushPoint();
        boolean resumes = point != null
                && recorded.isInCheckpoint(base)
                && point.segmentBase() == base
                && isUnchangedBefore(bases, i, point)
                && point.offset() == durableOffset
                && checkpointed == durableOffset
                && point.position() <= size
                && point.position() > 0;
        if (resumes && point != null) {
            boolean done = scan(bases, i, file, size, point.position(), durableOffset, point.maxTimestampMs());
            if (damagedAt != durableOffset) {
                return done;
            }
            // compaction may have moved the position since the checkpoint: read the segment from its start
            segments.removeLast();
            damagedAt = -1;
        }
        return scan(bases, i, file, size, 0, base, -1);
    }

    private boolean scan(
            List<Long> bases, int i, DiskFile file, int size, int from, long fromOffset, long maxTimestampBefore)
            throws IOException {
        long base = bases.get(i);
        long maxTimestamp = maxTimestampBefore;
        SparseIndex index = from == 0 ? new SparseIndex() : null;
        int knownPosition = fromOffset >= durableOffset ? from : -1;
        long knownTimestamp = maxTimestampBefore;
        EpochTable found = epochs;
        try (TailScan scan = new TailScan(
                context,
                file,
                new TailScan.Bounds(base, size, isLast(bases, i) ? Long.MAX_VALUE : bases.get(i + 1)),
                new TailScan.Start(
                        from, fromOffset, found.before(fromOffset + 1).latest()))) {
            while (scan.next() || scan.skipDamage(durableOffset, checkpointed)) {
                if (knownPosition < 0 && scan.batchBaseOffset() >= durableOffset) {
                    knownPosition = scan.position();
                    knownTimestamp = maxTimestamp;
                }
                if (index != null) {
                    scan.addTo(index, maxTimestamp, config.indexIntervalBytes());
                }
                maxTimestamp = Math.max(maxTimestamp, scan.batchMaxTimestampMs());
                found = found.with(scan.batchEpoch(), scan.batchBaseOffset());
            }
            int end = scan.position();
            int misplaced = end == size ? -1 : scan.findMisplacedBatch();
            if (misplaced >= 0) {
                var _ = scan(bases, i, file, misplaced, from, fromOffset, maxTimestampBefore);
                markDamaged(
                        end(base),
                        "the batch at position " + misplaced + " of segment " + base
                                + " has a higher offset than the batches after it");
                return false;
            }
            Segment segment = new Segment(
                    paths,
                    base,
                    new SegmentExtent(end, scan.nextOffset(), maxTimestamp),
                    WriteTimes.at(context.clock().wallMs()));
            if (scan.hasSkippedDamage()) {
                incomplete.add(segment);
            } else if (index != null) {
                segment.setIndex(index);
                // the index of the active segment exists only in memory
                rebuiltIndexes += isLast(bases, i) ? 0 : 1;
            }
            add(segment);
            epochs = found;
            int durable = knownPosition >= 0 ? Math.min(knownPosition, end) : end;
            segment.flushedBytes = durable;
            if (!flushPointFound || durableOffset >= base) {
                flushPoint = new FlushPoint(
                        Math.min(durableOffset, scan.nextOffset()),
                        base,
                        durable,
                        knownPosition >= 0 ? knownTimestamp : maxTimestamp);
                flushPointFound = true;
            }
            if (end == size) {
                return true;
            }
            if (!isLast(bases, i) && scan.nextOffset() == bases.get(i + 1)) {
                cuts.trim(file, end, size);
                return true;
            }
            classifyInvalidBytes(bases, i, scan, file, size);
            return false;
        }
    }

    /** Decides whether the invalid bytes at the scan's position are a torn tail or damage. */
    private void classifyInvalidBytes(List<Long> bases, int i, TailScan scan, DiskFile file, int size)
            throws IOException {
        int bad = scan.position();
        long offset = scan.nextOffset();
        String location = "position " + bad + " of segment " + bases.get(i);
        if (offset < durableOffset) {
            markDamaged(offset, "no valid batch at " + location + ", below the flushed offset " + durableOffset);
            return;
        }
        int good = scan.findNext();
        boolean followed = good >= 0
                || (!isLast(bases, i)
                        && scan.headersReach(bases.get(i + 1))
                        && TailScan.firstEpoch(paths, bases.get(i + 1)).isPresent());
        if (followed && !scan.hasUnwrittenSector(good >= 0 ? good : size)) {
            markDamaged(offset, "no valid batch at " + location + ", but valid batches after it");
            return;
        }
        deleteSegmentsFrom(bases, i + 1, "torn at " + location);
        cuts.trim(file, bad, size);
    }

    private static boolean isLast(List<Long> bases, int i) {
        return i + 1 == bases.size();
    }

    private void deleteSegmentsFrom(List<Long> bases, int first, String why) throws IOException {
        detail = why;
        cuts.deleteFrom(bases, first);
    }

    private void markDamaged(long offset, String why) {
        damagedAt = offset;
        detail = why;
    }

    private SegmentLog build(List<String> names, long start) throws IOException {
        if (damagedAt < 0) {
            SegmentSeal.removeOutdated(paths, segments.getLast());
        }
        LogInternals log = new LogInternals(
                paths, config, segments.toArray(new Segment[0]), start, epochs.from(start), flushPoint);
        long end = log.endOffset();
        log.restore(
                damagedAt < 0 ? null : new LogInternals.Damage(damagedAt, durableOffset),
                state == null ? 0 : Math.min(state.cleanedTo(), log.active().baseOffset()));
        log.restoreTruncationMarker(trustedTo);
        if (state != null) {
            log.integrity.restore(state.integrity(), Math.min(trustedTo, end));
            WriteTimes.restore(log.segments(), state, trustedTo);
        }
        incomplete.forEach(segment -> LogScrub.inspect(log, segment));
        segments.forEach(new UnflushedRewriter(context)::rewriteUnflushedTail);
        if (state != null && names.stream().anyMatch(name -> name.endsWith(LogPaths.JOURNAL_ID))) {
            new UnflushedRewriter(context).flushJournaledTail(log, state);
        }
        log.recovered();
        if (damagedAt < 0 && state != null && Math.min(trustedTo, state.endOffset()) > end) {
            // these offsets will be reused, so the checkpoint's information about them must not be trusted again
            OffsetMarkers.write(paths, LogPaths.TRUNCATED, end);
            log.restoreTruncationMarker(end);
        }
        log.snapshots.initialize(
                ProducerSnapshots.recover(paths, names, state, Math.min(trustedTo, end), end, damagedAt >= 0));
        if (!log.snapshots.keepCheckpointed(state, start)) {
            log.aborted.setExpectedEntries(Integer.MAX_VALUE);
        }
        if (names.contains(LogPaths.ABORTED)) {
            log.aborted.foundAfterCrash();
            if (damagedAt < 0) {
                log.aborted.truncateAfterCrash(end);
            }
        }
        return new SegmentLog(log, new RecoveryReport(false, cuts.bytes(), damagedAt, rebuiltIndexes, detail));
    }
}
