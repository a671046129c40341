package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Puts a compacted or repaired file in the place of closed segments; {@link SwapRecovery} completes it after a crash.
 *
 * @param truncations the log's truncation count before the segments were read; after another one, the file is outdated
 */
record SegmentSwap(LogInternals log, int truncations) {
    /** Returns false when the segments of the run are no longer in the log. */
    boolean swap(List<Segment> run, CleanedSegment cleaned, long durableTo, Set<Long> removedMarkers)
            throws IOException {
        long base = run.getFirst().baseOffset();
        long end = run.getLast().endOffset();
        synchronized (log.forceLock()) {
            // a record may only be removed if the later one is durable, and the seal of the new segment states that
            // everything below its end is; this flush may take long, and appends continue during it
            log.journal.invalidateEntries();
            LogFlusher.flushBelow(log, durableTo);
            synchronized (log) {
                log.requireWritable();
                if (log.truncations() != truncations) {
                    throw new RetiredSegment();
                }
                Segment[] all = log.segments();
                int at = indexOf(all, run);
                if (at < 0) {
                    return false;
                }
                log.aborted.removeEndingAt(removedMarkers);
                SegmentExtent extent = new SegmentExtent(cleaned.sizeBytes(), end, cleaned.maxTimestampMs());
                EpochTable epochs = log.epochs().between(base, end);
                SegmentSeal seal = new SegmentSeal(
                        base, end, extent.sizeBytes(), extent.maxTimestampMs(), epochs, cleaned.index());
                seal.prepare(log.paths);
                String swap = SwapRecovery.swapName(base, end);
                log.context.disk().rename(log.paths.file(LogPaths.name(base, LogPaths.CLEANED)), log.paths.file(swap));
                replace(run, swap, seal);
                publish(all, at, run.size(), extent, base, cleaned.index());
                return true;
            }
        }
    }

    /** From here on, a restart would complete the swap. This process must complete it too, or stop using the log. */
    @GuardedBy("log")
    private void replace(List<Segment> run, String swap, SegmentSeal seal) {
        List<String> old = new ArrayList<>();
        for (Segment segment : run) {
            old.add(LogPaths.name(segment.baseOffset(), LogPaths.LOG));
            old.add(LogPaths.name(segment.baseOffset(), LogPaths.INDEX));
        }
        log.paths.flushDirectory();
        // new readers wait for the lock: the paths are about to refer to other files
        log.retire(run);
        run.forEach(segment -> log.context.files().invalidate(segment, true));
        try {
            SwapRecovery.removeOld(log.paths, seal, old);
            SwapRecovery.putInPlace(log.paths, swap, seal);
        } catch (IOException failure) {
            throw log.context.health().takeOffline("replace a segment of " + log.paths.partition(), failure);
        }
    }

    @GuardedBy("log")
    private void publish(Segment[] all, int at, int count, SegmentExtent extent, long base, SparseIndex index) {
        WriteTimes written = Arrays.stream(all, at, at + count)
                .map(segment -> segment.written)
                .reduce(all[at].written, WriteTimes::including);
        Segment fresh = new Segment(log.paths, base, extent, written);
        fresh.exists = true;
        fresh.setIndex(index);
        log.swap(at, count, fresh);
        log.context.indexes().admit(fresh, index);
    }

    private static int indexOf(Segment[] all, List<Segment> run) {
        int at = Arrays.asList(all).indexOf(run.getFirst());
        boolean whole = at >= 0
                && at + run.size() < all.length
                && Arrays.asList(all).subList(at, at + run.size()).equals(run);
        return whole ? at : -1;
    }
}
