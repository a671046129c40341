package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.storage.StorageFailure.Scope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One pass of compaction: when enough of the log is dirty, or a dirty record has waited too long, keeps only the last
 * record of each key in the closed segments. Runs concurrently with appends and reads; only swapping in finished files
 * takes the log's locks. Merges adjacent segments that have become small. After a crash, either the old segments or the
 * new one are in place.
 */
final class LogCompaction {
    /** Approximate heap per remembered producer. */
    private static final int PRODUCER_BYTES = 128;

    private final LogInternals log;
    private final LogConfig config;
    private final int truncations;
    private final BooleanSupplier stopping;
    private long mapEnd;

    /** @param stopping polled at each batch; once it returns true the pass ends without further changes */
    LogCompaction(LogInternals log, BooleanSupplier stopping) {
        this.log = log;
        this.config = log.config();
        this.truncations = log.truncations();
        this.stopping = stopping;
    }

    /** Processes a batch of a segment; returns false to end the walk. */
    @FunctionalInterface
    private interface Step {
        boolean visit(BatchCursor walk) throws IOException;
    }

    long run(long nowMs, long highWatermark) {
        log.requireWritable();
        if (!config.compact() || log.damage() != null || log.integrity.isDamaged()) {
            return 0;
        }
        try {
            Segment active = log.active();
            if (isOverdue(active, nowMs)) {
                LogRetention.rollIfActive(log, active);
            }
            Segment[] all = log.segments();
            long dirtyFrom = Math.max(log.compactedTo(), all[0].baseOffset());
            int end = countCleanable(all, nowMs, highWatermark);
            return end > 0 && isDue(all, end, dirtyFrom, nowMs) ? clean(Arrays.copyOf(all, end), dirtyFrom, nowMs) : 0;
        } catch (RetiredSegment | CancellationException ended) {
            // the log was truncated or deleted, or compaction was stopped: the next call finds what remains to be done
            return 0;
        } catch (IOException failure) {
            throw log.paths.writeFailed("compact the log", failure);
        } catch (StorageFailure failure) {
            if (failure.scope() != Scope.PARTITION || log.truncations() == truncations) {
                throw failure;
            }
            // the log was truncated and other bytes were written in the same place
            return 0;
        }
    }

    /** A record must not be removed because of a later one with the same key that was truncated in the meantime. */
    @GuardedBy("log")
    private void requireNotTruncated() {
        if (log.truncations() != truncations) {
            throw new RetiredSegment();
        }
    }

    /** The number of oldest segments that can be compacted: closed, below the high watermark and old enough. */
    private int countCleanable(Segment[] all, long nowMs, long highWatermark) {
        int end = 0;
        while (end < all.length - 1) {
            SegmentExtent extent = all[end].extent();
            boolean young =
                    config.minCompactionLagMs() > 0 && all[end].written.lastMs() > nowMs - config.minCompactionLagMs();
            if (extent.endOffset() > highWatermark || young) {
                break;
            }
            end++;
        }
        return end;
    }

    private boolean isDue(Segment[] all, int end, long dirtyFrom, long nowMs) {
        long clean = 0;
        long dirty = 0;
        boolean overdue = false;
        for (int i = 0; i < end; i++) {
            Segment segment = all[i];
            if (segment.endOffset() <= dirtyFrom) {
                clean += segment.sizeBytes();
            } else {
                dirty += segment.sizeBytes();
                overdue |= isOverdue(segment, nowMs);
            }
        }
        return dirty > 0 && (overdue || dirty > config.minCleanableDirtyRatio() * (clean + dirty));
    }

    private boolean isOverdue(Segment segment, long nowMs) {
        return segment.sizeBytes() > 0 && nowMs - segment.written.firstMs() > config.maxCompactionLagMs();
    }

    private void forEachBatch(Segment segment, Step step) throws IOException {
        if (segment.sizeBytes() == 0) {
            return;
        }
        BatchCursor.Start first = BatchCursor.Start.first(segment);
        try (SegmentReader reader = new SegmentReader(log, segment);
                BatchCursor walk = BatchCursor.scan(reader, first)) {
            boolean more = true;
            while (more && walk.next()) {
                if (stopping.getAsBoolean() || log.integrity.isDamaged()) {
                    throw new CancellationException("compaction was stopped");
                }
                more = step.visit(walk);
            }
        }
    }

    private long clean(Segment[] segments, long dirtyFrom, long nowMs) throws IOException {
        Map<Long, Long> newest = newestBatches(log.context.config().compactionMapBytes() / PRODUCER_BYTES);
        long dirtyRecords = scanHeaders(log.segments(), dirtyFrom, nowMs, newest);
        MemoryBudget.Account memory = log.context.compactionMemory();
        int maxBytes = log.context.config().compactionMapBytes();
        OffsetMap latest = new OffsetMap(dirtyRecords, Math.clamp(memory.available(), maxBytes / 64, maxBytes));
        memory.add(latest.memoryBytes());
        try {
            return cleanWith(latest, segments, dirtyFrom, nowMs, newest);
        } finally {
            memory.release(latest.memoryBytes());
        }
    }

    private long cleanWith(OffsetMap latest, Segment[] segments, long dirtyFrom, long nowMs, Map<Long, Long> newest)
            throws IOException {
        mapEnd = segments[segments.length - 1].endOffset();
        buildOffsetMap(latest, segments, dirtyFrom, new BatchCleaner(log, latest, mapEnd, nowMs, newest));
        if (mapEnd <= dirtyFrom) {
            return 0;
        }
        BatchCleaner cleaner = new BatchCleaner(log, latest, mapEnd, nowMs, newest);
        long freed = 0;
        for (List<Segment> run : groupSegments(segments, nowMs)) {
            freed += cleanRun(run, cleaner);
        }
        synchronized (log) {
            requireNotTruncated();
            log.markCompactedTo(mapEnd);
        }
        log.context.metrics().compactions.increment();
        log.context.metrics().compactedBytesFreed.add(freed);
        return freed;
    }

    /**
     * A map from producer id to the offset of its latest batch, for a limited number of producers. Beyond the limit,
     * those that wrote longest ago are evicted, as they are from the leader's memory: they may continue with any
     * sequence number.
     */
    private static Map<Long, Long> newestBatches(int maxProducers) {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Long, Long> eldest) {
                return size() > maxProducers;
            }
        };
    }

    /**
     * Reads the headers of the whole log: finds the latest batch of each live producer and returns the number of dirty
     * records.
     */
    private long scanHeaders(Segment[] all, long dirtyFrom, long nowMs, Map<Long, Long> newest) throws IOException {
        long[] records = new long[1];
        for (Segment segment : all) {
            boolean isRecent = nowMs - segment.written.lastMs() < config.producerExpiryMs();
            forEachBatch(segment, walk -> {
                if (walk.producerId() >= 0 && isRecent) {
                    newest.put(walk.producerId(), walk.baseOffset());
                }
                if (walk.lastOffset() >= dirtyFrom) {
                    records[0] += walk.header().recordCount();
                }
                return true;
            });
        }
        return records[0];
    }

    /**
     * Records the last offset of each key from {@code dirtyFrom} on. The pass ends where the map is full, even inside a
     * batch, so that each pass makes progress however many records a batch has.
     */
    private void buildOffsetMap(OffsetMap latest, Segment[] segments, long dirtyFrom, BatchCleaner cleaner)
            throws IOException {
        boolean[] hasCapacity = {true};
        for (Segment segment : segments) {
            if (segment.endOffset() > dirtyFrom && hasCapacity[0]) {
                forEachBatch(segment, walk -> {
                    if (walk.lastOffset() >= dirtyFrom && !walk.isControl() && !cleaner.isAborted(walk.header())) {
                        hasCapacity[0] = putKeys(latest, walk.load(), dirtyFrom);
                    }
                    return hasCapacity[0];
                });
            }
        }
    }

    private boolean putKeys(OffsetMap latest, ByteBuffer batch, long dirtyFrom) {
        try {
            for (LogRecord record : BatchReader.of(batch, 0, log.context.inflation())) {
                ByteBuffer key = record.key();
                if (key != null && record.offset() >= dirtyFrom && !latest.put(key, record.offset())) {
                    mapEnd = record.offset();
                    return false;
                }
            }
            return true;
        } catch (BadBatch damage) {
            throw DirectoryHealth.damaged("Damaged batch in " + log.paths.partition() + ": " + damage.detail());
        }
    }

    /** Groups adjacent segments that fit into one, up to the end of the map. */
    private List<List<Segment>> groupSegments(Segment[] segments, long nowMs) {
        List<List<Segment>> runs = new ArrayList<>();
        List<Segment> run = new ArrayList<>();
        long size = 0;
        for (Segment segment : segments) {
            if (segment.baseOffset() >= mapEnd) {
                break;
            }
            boolean fits = size + segment.sizeBytes() <= Math.min(config.segmentBytes(), Integer.MAX_VALUE)
                    && (run.isEmpty() || canMerge(run.getFirst(), segment, nowMs));
            if (!fits && !run.isEmpty()) {
                runs.add(run);
                run = new ArrayList<>();
                size = 0;
            }
            run.add(segment);
            size += segment.sizeBytes();
        }
        if (!run.isEmpty()) {
            runs.add(run);
        }
        return runs;
    }

    /** A merged segment is as young as its last write. Without a limit, each pass would renew the oldest records and producers. */
    private boolean canMerge(Segment first, Segment last, long nowMs) {
        long spanMs = last.written.lastMs() - first.written.firstMs();
        boolean producersAgeAlike = spanMs <= LogConfig.maxSpanMs(config.producerExpiryMs())
                || nowMs - last.written.lastMs() >= config.producerExpiryMs();
        return last.endOffset() - first.baseOffset() <= Integer.MAX_VALUE
                && producersAgeAlike
                && (!config.delete() || spanMs <= LogConfig.maxSpanMs(config.retentionMs()));
    }

    private long cleanRun(List<Segment> run, BatchCleaner cleaner) throws IOException {
        long base = run.getFirst().baseOffset();
        boolean changed = run.size() > 1;
        long before = run.stream().mapToLong(Segment::sizeBytes).sum();
        CleanedSegment cleaned = new CleanedSegment(log.paths, base, config.indexIntervalBytes(), before);
        boolean swapped = false;
        try (cleaned) {
            for (Segment segment : run) {
                changed |= copy(segment, cleaned, cleaner);
            }
            if (changed) {
                cleaned.finish();
                swapped = new SegmentSwap(log, truncations).swap(run, cleaned, mapEnd, cleaner.removedMarkers());
            }
        } finally {
            if (!swapped && log.context.health().failure().isEmpty()) {
                log.context.disk().deleteIfExists(log.paths.file(LogPaths.name(base, LogPaths.CLEANED)));
            }
        }
        return swapped ? before - cleaned.sizeBytes() : 0;
    }

    /** Returns true when a batch was removed or rewritten, or if only the new file has checksums of all its gaps. */
    private boolean copy(Segment segment, CleanedSegment cleaned, BatchCleaner cleaner) throws IOException {
        boolean[] changed = new boolean[1];
        forEachBatch(segment, walk -> {
            ByteBuffer batch = walk.load();
            ByteBuffer kept = cleaner.clean(batch, walk.header());
            changed[0] |= isOther(kept, batch);
            if (kept != null) {
                cleaned.add(kept);
            }
            return true;
        });
        SparseIndex index = segment.loadedIndex();
        return changed[0]
                || (index != null
                        && !index.checksums().isComplete()
                        && !cleaned.index().checksums().isEmpty());
    }

    /** Compares by identity on purpose: the cleaner returns the same buffer when it keeps the whole batch. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isOther(@Nullable Object kept, Object batch) {
        return kept != batch;
    }
}
