package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.LostRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a damaged segment again, from its valid batches and the copies of other replicas, and swaps it in as compaction
 * does. Appends and reads continue meanwhile. Used once.
 */
final class SegmentRepair implements RangeCopy.Target {
    private final LogInternals log;
    private final BooleanSupplier stopping;
    private final RangeCopy copy;
    private final int truncations;
    private final List<SegmentDamage.Offsets> unavailable = new ArrayList<>();
    /** The new segment; null while the repair only checks which offsets are available. */
    private @Nullable CleanedSegment output;

    private final MarkerPlan markers;
    /** The messages from {@link MarkerPlan#planForLostRange}, by the first lost offset. */
    private final NavigableMap<Long, String> notes = new TreeMap<>();

    /** Damaged ranges with some of these offsets stay as they are. */
    private List<SegmentDamage.Offsets> kept = List.of();

    private Segment segment;
    private boolean acceptsLoss;

    SegmentRepair(
            LogInternals log,
            Segment segment,
            List<LogIntegrity.Source> sources,
            LogIntegrity.OpenTransactionsAt snapshot,
            BooleanSupplier stopping) {
        this.log = log;
        this.segment = segment;
        this.stopping = stopping;
        this.copy = new RangeCopy(log, sources, stopping);
        this.markers = new MarkerPlan(log, snapshot, stopping);
        this.truncations = log.truncations();
    }

    /** Returns the offsets that no replica delivered. */
    List<DamagedRange> run(boolean acceptLoss) {
        try {
            // copying the segment is futile as long as the offsets that were missing last time still are
            for (SegmentDamage.Offsets missing :
                    acceptLoss ? List.<SegmentDamage.Offsets>of() : segment.damage.unavailable()) {
                copy.run(missing, this);
            }
            acceptsLoss = acceptLoss;
            if (acceptLoss) {
                markers.replayBelow(segment.baseOffset());
            }
            if (unavailable.isEmpty() && rewrite()) {
                reportRepair();
            } else {
                notes.clear();
                repairOtherRanges();
                reportFailure();
            }
            return unavailable.stream().map(this::range).toList();
        } catch (RetiredSegment | CancellationException ended) {
            return log.integrity.ranges(segment);
        } catch (IOException failure) {
            throw log.paths.writeFailed("repair the log", failure);
        }
    }

    /** Repairs the available ranges, unless the segment has offset checksums: kept damage could then look valid. */
    private void repairOtherRanges() throws IOException {
        kept = List.copyOf(unavailable);
        acceptsLoss = false;
        List<DamagedRange> others = log.integrity.ranges(segment).stream()
                .filter(range -> !isKept(range.fromOffset(), range.toOffset()))
                .toList();
        if (kept.isEmpty() || others.isEmpty() || hasOffsetChecksums()) {
            return;
        }
        if (rewrite()) {
            others.forEach(range -> log.integrity.report("log.repaired", "A log has been repaired at", range));
            SegmentDamage before = segment.damage;
            Segment[] all = log.segments();
            segment = all[LogInternals.floor(all, segment.baseOffset())];
            segment.damage.recordFailedRepair(before.unavailable(), before.isLost());
            LogScrub.inspect(log, segment);
        }
        unavailable.sort(Comparator.comparingLong(SegmentDamage.Offsets::from));
    }

    private boolean isKept(long from, long to) {
        return kept.stream().anyMatch(offsets -> offsets.from() < to && from < offsets.to());
    }

    private boolean hasOffsetChecksums() {
        try (SegmentReader reader = new SegmentReader(log, segment)) {
            return !reader.index().checksums().isEmpty();
        }
    }

    private boolean rewrite() throws IOException {
        LogRetention.rollIfActive(log, segment);
        long base = segment.baseOffset();
        boolean swapped = false;
        try (CleanedSegment cleaned =
                new CleanedSegment(log.paths, base, log.config().indexIntervalBytes(), segment.sizeBytes())) {
            output = cleaned;
            copyAll();
            if (output != null) {
                cleaned.finish();
                compactAgain();
                swapped = new SegmentSwap(log, truncations)
                        .swap(List.of(segment), cleaned, segment.endOffset(), Set.of());
            }
        } finally {
            if (!swapped && log.context.health().failure().isEmpty()) {
                log.context.disk().deleteIfExists(log.paths.file(LogPaths.name(base, LogPaths.CLEANED)));
            }
        }
        return swapped;
    }

    private void copyAll() throws IOException {
        try (SegmentReader reader = new SegmentReader(log, segment);
                BatchCursor walk = BatchCursor.scan(reader, reader.before(segment.baseOffset()))
                        .ignoringDamage()) {
            int position = 0;
            long offset = segment.baseOffset();
            boolean more = true;
            while (more) {
                if (stopping.getAsBoolean()) {
                    throw new CancellationException("the repair was stopped");
                }
                more = walk.next();
                if (walk.position() > position) {
                    long end = more ? walk.baseOffset() : walk.nextOffset();
                    if (!isKept(offset, end)) {
                        copyRange(new SegmentDamage.Offsets(offset, end));
                    } else if (output != null) {
                        output.copyDamagedBytes(reader, position, walk.position());
                    }
                }
                if (more && output != null) {
                    write(walk.load());
                }
                position = walk.end();
                offset = walk.nextOffset();
            }
        }
    }

    private void copyRange(SegmentDamage.Offsets range) throws IOException {
        log.aborted.overlapping(range.from(), range.to()).stream()
                .filter(aborted -> aborted.lastOffset() < range.to())
                .forEach(markers::add);
        copy.run(range, this);
        writeMarkersBelow(range.to());
    }

    @Override
    public void batch(ByteBuffer batch) throws IOException {
        BatchHeader header = BatchHeader.read(batch, batch.position());
        writeMarkersBelow(header.baseOffset());
        boolean isMarker = markers.pending.floorKey(header.lastOffset()) != null;
        if (isMarker && header.recordCount() == 0) {
            writeMarkersBelow(header.nextOffset());
            return;
        }
        if (isMarker) {
            markers.pending.pollFirstEntry();
        }
        write(batch);
    }

    /** These markers are lost, or compaction has removed them on the other replica and not yet here. */
    private void writeMarkersBelow(long offset) throws IOException {
        while (markers.pending.lowerKey(offset) != null) {
            write(markers.take(epochAt(markers.pending.firstKey())));
        }
    }

    private int epochAt(long offset) {
        return Math.max(0, log.epochs().epochAt(offset));
    }

    private void write(ByteBuffer batch) throws IOException {
        if (output != null) {
            markers.replay(BatchHeader.read(batch, batch.position()));
            output.add(batch);
        }
    }

    @Override
    public void unavailable(SegmentDamage.Offsets offsets) throws IOException {
        boolean continues = !unavailable.isEmpty() && unavailable.getLast().to() == offsets.from();
        unavailable.add(
                continues ? new SegmentDamage.Offsets(unavailable.removeLast().from(), offsets.to()) : offsets);
        if (acceptsLoss && copy.haveAllAnswered()) {
            writeMarkersBelow(offsets.from());
            notes.put(offsets.from(), markers.planForLostRange(offsets.from(), offsets.to()));
            batch(LostRecords.placeholder(offsets.to() - 1, epochAt(offsets.to() - 1)));
        } else {
            output = null;
        }
    }

    /** The copies may have values that compaction had removed here. It must see them before their tombstones go. */
    private void compactAgain() {
        if (log.compactedTo() > segment.baseOffset()) {
            log.markDirtyFrom(segment.baseOffset());
            log.context.checkpoint();
        }
    }

    private void reportRepair() {
        unavailable.forEach(
                lost -> log.integrity.report("log.loss-accepted", "An operator accepted the loss of", range(lost)));
        if (unavailable.isEmpty()) {
            List<DamagedRange> ranges = log.integrity.ranges(segment);
            SegmentDamage.Offsets all = new SegmentDamage.Offsets(segment.baseOffset(), segment.endOffset());
            (ranges.isEmpty() ? List.of(range(all)) : ranges)
                    .forEach(range -> log.integrity.report("log.repaired", "A log has been repaired at", range));
        }
    }

    private void reportFailure() {
        boolean known = segment.damage.isLost() && segment.damage.unavailable().equals(unavailable);
        segment.damage.recordFailedRepair(unavailable, copy.haveAllAnswered());
        if (segment.damage.isLost() && !known) {
            unavailable.forEach(
                    lost -> log.integrity.report("log.lost", "No replica has a copy of the damaged", range(lost)));
        }
    }

    private DamagedRange range(SegmentDamage.Offsets offsets) {
        String cause = segment.damage.ranges().stream()
                .filter(bytes -> bytes.toOffset() > offsets.from())
                .map(SegmentDamage.Bytes::cause)
                .findFirst()
                .orElse("the file was deleted while it was open");
        return new DamagedRange(
                offsets.from(),
                offsets.to(),
                LogPaths.name(segment.baseOffset(), LogPaths.LOG),
                cause
                        + String.join(
                                "", notes.subMap(offsets.from(), offsets.to()).values()),
                copy.haveAllAnswered());
    }
}
