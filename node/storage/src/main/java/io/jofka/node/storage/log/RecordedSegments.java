package io.jofka.node.storage.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the checkpoint and the seals say about the closed segments of a log. Recovery compares the files with it, so that
 * a missing or shortened file becomes a damaged range, and not a gap or a later log start offset.
 */
final class RecordedSegments {
    /** A durable segment; {@code epochs} is empty if those of the checkpoint cover it. */
    record Entry(long baseOffset, SegmentExtent extent, EpochTable epochs) {}

    private final LogPaths paths;
    private final List<String> names;
    private final NavigableMap<Long, SegmentExtent> checkpoint = new TreeMap<>();
    private final long checkpointed;

    /** @param checkpointed the offset up to which the checkpoint is valid */
    RecordedSegments(LogPaths paths, List<String> names, @Nullable LogState state, long checkpointed) {
        this.paths = paths;
        this.names = names;
        this.checkpointed = checkpointed;
        if (state != null) {
            long end = state.endOffset();
            for (LogState.SegmentState segment : state.segments().reversed()) {
                checkpoint.put(
                        segment.baseOffset(), new SegmentExtent(segment.sizeBytes(), end, segment.maxTimestampMs()));
                end = segment.baseOffset();
            }
        }
    }

    boolean isInCheckpoint(long base) {
        return checkpoint.containsKey(base);
    }

    /** A seal states that everything up to the end of its segment is durable; the latest one is enough. */
    long durableTo(List<Long> bases) throws IOException {
        for (long base : sealed().reversed()) {
            Optional<Entry> seal = bases.isEmpty() || base >= bases.getLast() ? Optional.empty() : seal(base);
            long end = seal.map(entry -> entry.extent().endOffset()).orElse(-1L);
            if (bases.contains(end)) {
                return Math.max(checkpointed, end);
            }
        }
        return checkpointed;
    }

    /**
     * The record of a closed segment whose file has this size or has been shortened from it.
     *
     * @param next base offset of the next file
     * @param mayBeCompacted whether the file may have been replaced by a smaller one since the checkpoint
     */
    Optional<Entry> of(long base, long next, int size, boolean mayBeCompacted) throws IOException {
        Optional<Entry> remembered = fromCheckpoint(base, next);
        if (remembered
                .filter(entry ->
                        entry.extent().sizeBytes() == size && entry.extent().endOffset() == next)
                .isPresent()) {
            return remembered;
        }
        // the segment in which a truncation ended has been written again, whatever happened to it before
        boolean reopened = names.contains(LogPaths.TRUNCATED)
                && remembered
                        .filter(entry -> entry.extent().endOffset() == checkpointed)
                        .isPresent()
                && checkpointed < next;
        return seal(base)
                .filter(entry ->
                        entry.extent().sizeBytes() >= size && entry.extent().endOffset() <= next)
                .or(() -> remembered.filter(
                        entry -> !mayBeCompacted && !reopened && entry.extent().sizeBytes() >= size));
    }

    /** The segments that covered the offsets between two files; empty unless there is a record of all of them. */
    List<Entry> between(long from, long to) throws IOException {
        List<Entry> found = new ArrayList<>();
        for (long base = from; base < to; base = found.getLast().extent().endOffset()) {
            long at = base;
            Optional<Entry> entry =
                    seal(at).filter(seal -> seal.extent().endOffset() <= to).or(() -> fromCheckpoint(at, to));
            if (entry.isEmpty() || entry.get().extent().endOffset() <= base) {
                return List.of();
            }
            found.add(entry.get());
        }
        return found;
    }

    /**
     * Where a compacted segment without a seal ends: as in the checkpoint if it is unchanged, or else at the next segment
     * that has left a seal or a file.
     */
    long endOf(Segment segment, long nextFile) {
        Long next = sealed().higher(segment.baseOffset());
        return fromCheckpoint(segment.baseOffset(), nextFile)
                .map(Entry::extent)
                .filter(extent -> extent.sizeBytes() == segment.sizeBytes())
                .map(SegmentExtent::endOffset)
                .orElse(next == null ? nextFile : Math.min(next, nextFile));
    }

    /**
     * The segments with offsets from {@code start} on that are missing before the first file. If only the checkpoint
     * tells of one, and not where it ended, one entry stands for all of them.
     */
    List<Entry> before(long first, long start) throws IOException {
        long deleted = names.stream()
                .mapToLong(name -> LogPaths.offsetOf(name, LogPaths.DELETED))
                .filter(base -> base < first)
                .max()
                .orElse(-1);
        NavigableSet<Long> bases = new TreeSet<>(checkpoint.keySet());
        bases.addAll(sealed());
        for (long base : bases.subSet(deleted, false, first, false)) {
            List<Entry> missing = between(base, first);
            if (!missing.isEmpty() && missing.getFirst().extent().endOffset() > start) {
                return missing;
            }
        }
        return checkpoint.subMap(deleted, false, first, false).entrySet().stream()
                .filter(one -> Math.min(one.getValue().endOffset(), checkpointed) > Math.max(start, one.getKey()))
                .limit(1)
                .map(one -> new Entry(
                        one.getKey(),
                        new SegmentExtent(
                                one.getValue().sizeBytes(),
                                first,
                                one.getValue().maxTimestampMs()),
                        EpochTable.EMPTY))
                .toList();
    }

    /** Whether the segment of this point has a seal, other than that of a clean stop at or before the point. */
    boolean isSealedAfter(FlushPoint point) throws IOException {
        return sealed().contains(point.segmentBase())
                && seal(point.segmentBase())
                        .map(Entry::extent)
                        .filter(extent -> extent.endOffset() < point.offset()
                                || (extent.endOffset() == point.offset() && extent.sizeBytes() == point.position()))
                        .isEmpty();
    }

    /** Whether a segment was larger once. */
    boolean isShortened(Segment segment) throws IOException {
        SegmentExtent remembered = checkpoint.get(segment.baseOffset());
        return (remembered != null && remembered.sizeBytes() > segment.sizeBytes())
                || seal(segment.baseOffset())
                        .filter(seal -> seal.extent().sizeBytes() > segment.sizeBytes())
                        .isPresent();
    }

    private NavigableSet<Long> sealed() {
        return names.stream()
                .map(name -> LogPaths.offsetOf(name, LogPaths.INDEX))
                .filter(base -> base >= 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<Entry> fromCheckpoint(long base, long next) {
        return Optional.ofNullable(checkpoint.get(base))
                .filter(extent -> extent.endOffset() <= Math.min(next, checkpointed))
                .map(extent -> new Entry(base, extent, EpochTable.EMPTY));
    }

    private Optional<Entry> seal(long base) throws IOException {
        return SegmentSeal.readAny(paths, base)
                .map(seal -> new Entry(
                        base,
                        new SegmentExtent(seal.sizeBytes(), seal.endOffset(), seal.maxTimestampMs()),
                        seal.epochs()));
    }
}
