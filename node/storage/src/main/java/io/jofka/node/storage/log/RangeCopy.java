package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogIntegrity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Fetches damaged offsets from other replicas, each part from the first replica that has it. A batch with the same
 * offset and leader epoch is the same batch on all replicas (KIP-101), so the log's epoch table tells which copies are
 * right. Not thread-safe.
 */
final class RangeCopy {
    /** Receives a range in ascending order. */
    interface Target {
        void batch(ByteBuffer batch) throws IOException;

        void unavailable(SegmentDamage.Offsets offsets) throws IOException;
    }

    private final LogInternals log;
    private final List<LogIntegrity.Source> reachableSources;
    private final BooleanSupplier stopping;
    private boolean allAnswered = true;

    RangeCopy(LogInternals log, List<LogIntegrity.Source> sources, BooleanSupplier stopping) {
        this.log = log;
        this.reachableSources = new ArrayList<>(sources);
        this.stopping = stopping;
    }

    boolean haveAllAnswered() {
        return allAnswered;
    }

    /** Offsets below the log start offset are left out. */
    void run(SegmentDamage.Offsets range, Target target) throws IOException {
        long next = Math.max(range.from(), log.startOffset());
        // the batch that contains the log start offset may begin below it
        long lowest = range.from();
        while (next < range.to()) {
            next = step(next, new SegmentDamage.Offsets(lowest, range.to()), target);
            lowest = next;
        }
    }

    /** Returns the offset up to which the target has been served. */
    private long step(long offset, SegmentDamage.Offsets bounds, Target target) throws IOException {
        long availableFrom = bounds.to();
        long deletedBelow = 0;
        for (LogIntegrity.Source source : List.copyOf(reachableSources)) {
            if (stopping.getAsBoolean()) {
                throw new CancellationException("the repair was stopped");
            }
            Optional<LogIntegrity.Copy> copy = source.copy(offset);
            if (copy.isEmpty()) {
                reachableSources.remove(source);
                allAnswered = false;
                continue;
            }
            long next = take(copy.get(), offset, bounds, target);
            if (next > offset) {
                // it probably has the next part too
                reachableSources.remove(source);
                reachableSources.addFirst(source);
                return next;
            }
            deletedBelow = Math.max(deletedBelow, Math.min(copy.get().logStartOffset(), bounds.to()));
            if (copy.get().availableFrom() > offset) {
                availableFrom = Math.min(availableFrom, copy.get().availableFrom());
            }
        }
        Optional<LogConfig.Remote> remote = log.config().remote();
        if (remote.isPresent()) {
            // a replica that starts beyond the remote end knows of an upload that this node has yet to learn of
            allAnswered &= deletedBelow <= offset || offset < remote.get().endOffset();
            deletedBelow = Math.min(remote.get().endOffset(), bounds.to());
        }
        if (deletedBelow > offset) {
            // these records are in the object store, or have been deleted and this log had not followed yet
            new LogRetention(log).advanceTo(Math.min(deletedBelow, availableFrom));
            return Math.min(deletedBelow, availableFrom);
        }
        target.unavailable(new SegmentDamage.Offsets(offset, availableFrom));
        return availableFrom;
    }

    /** Passes on the batches that belong to this log, and returns the offset after them. */
    private long take(LogIntegrity.Copy copy, long offset, SegmentDamage.Offsets bounds, Target target)
            throws IOException {
        ByteBuffer batches = copy.batches();
        log.context.metrics().repairedBytes.add(batches.remaining());
        long next = offset;
        long lowest = bounds.from();
        for (int at = batches.position(); batches.limit() - at >= BatchFields.HEADER_SIZE && next < bounds.to(); ) {
            int size = BatchFields.sizeAt(batches, at);
            if (size < BatchFields.HEADER_SIZE || size > batches.limit() - at || !BatchFields.crcMatches(batches, at)) {
                break;
            }
            BatchHeader header = BatchHeader.read(batches, at);
            if (header.baseOffset() >= bounds.to()) {
                // compaction has removed the rest of the range there
                return bounds.to();
            }
            if (header.baseOffset() < lowest || header.lastOffset() < next || header.lastOffset() >= bounds.to()) {
                break;
            }
            int epoch = log.epochs().epochAt(header.lastOffset());
            if (epoch < 0 || epoch == header.leaderEpoch()) {
                if (!isAbortedOnlyAtSource(header, copy)) {
                    target.batch(batches.slice(at, size));
                }
            } else if (!wasCompactedBeforeCopy(header, epoch, copy)) {
                break;
            }
            next = header.nextOffset();
            lowest = next;
            at += size;
        }
        return next;
    }

    /** Compaction removed such a batch before this log was copied, so its index does not hide the batch from readers. */
    private boolean isAbortedOnlyAtSource(BatchHeader header, LogIntegrity.Copy copy) {
        Predicate<Log.AbortedTransaction> hides = aborted -> aborted.producerId() == header.producerId()
                && aborted.firstOffset() <= header.baseOffset()
                && header.baseOffset() < aborted.lastOffset();
        return header.isTransactional()
                && !header.isControl()
                && (log.config().compact() || log.compactedTo() > 0)
                && copy.aborted().stream().anyMatch(hides.and(aborted -> aborted.lastOffset() < log.endOffset()))
                && log.aborted.overlapping(header.baseOffset(), header.nextOffset()).stream()
                        .noneMatch(hides);
    }

    /** The copy of a compacted log learns of an epoch with its first remaining batch, so others may have earlier ones. */
    private boolean wasCompactedBeforeCopy(BatchHeader header, int ownEpoch, LogIntegrity.Copy copy) {
        return log.config().compact() && header.leaderEpoch() > ownEpoch && header.lastOffset() < copy.highWatermark();
    }
}
