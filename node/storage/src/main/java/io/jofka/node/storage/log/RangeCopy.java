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
    private final List<LogIntegrity.Source> answering;
    private final BooleanSupplier stopping;
    private boolean allAnswered = true;

    RangeCopy(LogInternals log, List<LogIntegrity.Source> sources, BooleanSupplier stopping) {
        this.log = log;
        this.answering = new ArrayList<>(sources);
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
    private long step(long offset, SegmentDamage.Offsets room, Target target) throws IOException {
        long availableFrom = room.to();
        long deletedBelow = 0;
        for (LogIntegrity.Source source : List.copyOf(answering)) {
            if (stopping.getAsBoolean()) {
                throw new CancellationException("the repair was stopped");
            }
            Optional<LogIntegrity.Copy> copy = source.copy(offset);
            if (copy.isEmpty()) {
                answering.remove(source);
                allAnswered = false;
                continue;
            }
            long next = take(copy.get(), offset, room, target);
            if (next > offset) {
                // it probably has the next part too
                answering.remove(source);
                answering.addFirst(source);
                return next;
            }
            deletedBelow = Math.max(deletedBelow, Math.min(copy.get().logStartOffset(), room.to()));
            if (copy.get().availableFrom() > offset) {
                availableFrom = Math.min(availableFrom, copy.get().availableFrom());
            }
        }
        Optional<LogConfig.Remote> remote = log.config().remote();
        if (remote.isPresent()) {
            // a replica that starts beyond the remote end knows of an upload that this node has yet to learn of
            allAnswered &= deletedBelow <= offset || offset < remote.get().endOffset();
            deletedBelow = Math.min(remote.get().endOffset(), room.to());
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
    private long take(LogIntegrity.Copy copy, long offset, SegmentDamage.Offsets room, Target target)
            throws IOException {
        ByteBuffer batches = copy.batches();
        log.context.metrics().repairedBytes.add(batches.remaining());
        long next = offset;
        long lowest = room.from();
        for (int at = batches.position(); batches.limit() - at >= BatchFields.HEADER_SIZE && next < room.to(); ) {
            int size = BatchFields.sizeAt(batches, at);
            if (size < BatchFields.HEADER_SIZE || size > batches.limit() - at || !BatchFields.crcMatches(batches, at)) {
                break;
            }
            BatchHeader header = BatchHeader.read(batches, at);
            if (header.baseOffset() >= room.to()) {
                // compaction has removed the rest of the range there
                return room.to();
            }
            if (header.baseOffset() < lowest || header.lastOffset() < next || header.lastOffset() >= room.to()) {
                break;
            }
            int epoch = log.epochs().epochAt(header.lastOffset());
            if (epoch < 0 || epoch == header.leaderEpoch()) {
                if (!isAbortedOnlyThere(header, copy)) {
                    target.batch(batches.slice(at, size));
                }
            } else if (!wasNeverHere(header, epoch, copy)) {
                break;
            }
            next = header.nextOffset();
            lowest = next;
            at += size;
        }
        return next;
    }

    /** Compaction removed such a batch before this log was copied, so its index does not hide the batch from readers. */
    private boolean isAbortedOnlyThere(BatchHeader header, LogIntegrity.Copy copy) {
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
    private boolean wasNeverHere(BatchHeader header, int ownEpoch, LogIntegrity.Copy copy) {
        return log.config().compact() && header.leaderEpoch() > ownEpoch && header.lastOffset() < copy.highWatermark();
    }
}
