package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.LostRecords;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The {@link LogIntegrity} of a {@link SegmentLog}. */
record SegmentLogIntegrity(SegmentLog log, LogInternals internals, IntegrityState state) implements LogIntegrity {
    private static final System.Logger LOG = System.getLogger(SegmentLogIntegrity.class.getName());
    private static final int COPY_BYTES = 1 << 20;

    @Override
    public long highWatermark() {
        return state.highWatermark();
    }

    @Override
    public void advanceHighWatermark(long highWatermark) {
        state.advanceHighWatermark(highWatermark);
    }

    @Override
    public boolean isEndConfirmed() {
        return state.isEndConfirmed();
    }

    @Override
    public void confirmEnd() {
        state.confirmEnd();
    }

    @Override
    public long compactedTo() {
        return internals.compactedTo();
    }

    @Override
    public void purgeOnlyBelow(long offset) {
        state.purgeBelow(offset);
    }

    @Override
    public boolean needsRepair() {
        return internals.damage() == null && state.isDamaged();
    }

    @Override
    public List<DamagedRange> damage() {
        return state.damagedSegments().stream()
                .flatMap(segment -> state.ranges(segment).stream())
                .toList();
    }

    @Override
    public List<DamagedRange> repair(
            List<Source> sources, boolean acceptLoss, OpenTransactionsAt snapshot, BooleanSupplier stopping) {
        internals.requireWritable();
        internals.requireUndamaged();
        List<DamagedRange> unavailable = new ArrayList<>();
        for (Segment segment : state.damagedSegments()) {
            try {
                unavailable.addAll(new SegmentRepair(internals, segment, sources, snapshot, stopping).run(acceptLoss));
            } catch (StorageFailure e) {
                if (!acceptLoss || unavailable.isEmpty()) {
                    throw e;
                }
                // the caller must learn what was given up before; its next attempt meets the failure again
                break;
            }
        }
        return unavailable;
    }

    @Override
    public Optional<DamagedRange> missingEnd() {
        return Optional.ofNullable(internals.damage())
                .map(damage -> new DamagedRange(
                        damage.offset(),
                        Math.max(damage.flushedOffset(), damage.offset() + 1),
                        LogPaths.name(internals.active().baseOffset(), LogPaths.LOG),
                        log.recovery().detail(),
                        true));
    }

    @Override
    public Optional<DamagedRange> acceptMissingEnd() {
        return missingEnd().map(range -> {
            internals.requireWritable();
            MarkerPlan markers = new MarkerPlan(internals, OpenTransactionsAt.START, () -> false);
            markers.replayBelow(range.fromOffset());
            List<Log.AbortedTransaction> aborted = log.abortedIn(range.fromOffset(), range.fromOffset() + 1).stream()
                    .filter(one -> one.firstOffset() < range.fromOffset())
                    .toList();
            aborted.forEach(markers::add);
            DamagedRange givenUp = range.withNote(markers.planForLostRange(range.fromOffset(), Long.MAX_VALUE));
            // after a crash, recovery reports the end as missing again
            OffsetMarkers.write(internals.paths, LogPaths.ACCEPTED, range.toOffset());
            try {
                replaceEnd(range, markers, aborted);
            } catch (StorageFailure failure) {
                internals.restore(
                        new LogInternals.Damage(log.logEndOffset(), range.toOffset()), internals.compactedTo());
                throw failure;
            }
            OffsetMarkers.remove(internals.paths, LogPaths.ACCEPTED);
            state.report("log.loss-accepted", "An operator accepted the loss of", givenUp);
            return givenUp;
        });
    }

    private void replaceEnd(DamagedRange range, MarkerPlan markers, List<Log.AbortedTransaction> aborted) {
        int epoch = Math.max(0, log.latestEpoch());
        new LogTruncation(internals).truncateTo(range.fromOffset());
        while (!markers.pending.isEmpty()) {
            append(markers.take(epoch));
        }
        aborted.forEach(log::addAborted);
        // the gap must not hide records that the object store has
        internals
                .config()
                .remote()
                .filter(remote -> remote.endOffset() > range.fromOffset())
                .ifPresent(remote -> log.advanceStart(remote.endOffset()));
        if (log.logEndOffset() < range.toOffset()) {
            // readers have seen these offsets, so other records must not get them
            append(LostRecords.placeholder(range.toOffset() - 1, epoch));
        }
        var _ = log.flush();
    }

    private void append(ByteBuffer batch) {
        log.append(new ByteBuffer[] {batch}, List.of(BatchHeader.read(batch, 0)));
    }

    @Override
    public Copy copy(long offset) {
        if (offset < log.logStartOffset()) {
            return emptyCopy(log.logStartOffset());
        }
        long committed = highWatermark();
        try (LogSlice slice = log.load(offset, COPY_BYTES, log.logEndOffset(), Integer.MAX_VALUE)) {
            // retention may have deleted the segment in the meantime
            return slice.isEmpty() || offset < log.logStartOffset()
                    ? emptyCopy(offset < log.logStartOffset() ? log.logStartOffset() : Long.MAX_VALUE)
                    : new Copy(
                            slice.toBuffer(),
                            offset,
                            log.logStartOffset(),
                            committed,
                            log.abortedIn(slice.baseOffset(), slice.nextOffset()));
        } catch (DamagedRecords damaged) {
            return emptyCopy(damaged.range().toOffset());
        } finally {
            if (internals.isClosed()) {
                Stream.of(internals.segments())
                        .forEach(segment -> internals.context.files().invalidate(segment, false));
            }
        }
    }

    private Copy emptyCopy(long offset) {
        return new Copy(ByteBuffer.allocate(0), offset, log.logStartOffset(), 0, List.of());
    }

    @Override
    public void restoreAborted() {
        OptionalLong from = internals.aborted.missingFrom();
        if (from.isEmpty()) {
            return;
        }
        boolean added;
        try {
            added = internals.aborted.complete(AbortedScan.from(from.getAsLong(), log, internals.context.inflation()));
        } catch (IOException failure) {
            throw internals.paths.writeFailed("write the aborted-transaction index", failure);
        }
        internals.markChanged();
        if (!added) {
            // compaction or retention had shortened the file after the checkpoint
            return;
        }
        String message = "The index of aborted transactions was incomplete and has been rebuilt from the log";
        LOG.log(System.Logger.Level.WARNING, message + ": " + internals.paths.file(LogPaths.ABORTED));
        internals
                .context
                .events()
                .publish(
                        "log.repaired",
                        message,
                        Map.of("partition", log.partition().toString(), "file", LogPaths.ABORTED));
    }

    @Override
    public boolean hasUncheckedFiles() {
        return state.isWritten();
    }

    @Override
    public void findDeletedFiles() {
        long from = state.takeWrittenFrom();
        Segment[] all = internals.segments();
        for (int i = all.length - 1; i >= 0 && (all[i].endOffset() > from || all[i].sizeBytes() == 0); i--) {
            LogScrub.detectUnlinkedFile(internals, all[i]);
        }
    }

    @Override
    public long scrubbedMs() {
        return state.scrubbedMs();
    }

    @Override
    public boolean isScrubbing() {
        return state.scrubOffset() >= 0;
    }

    @Override
    public void startScrub() {
        state.startScrub();
    }

    @Override
    public void endScrub() {
        state.finishScrub();
    }

    @Override
    public long scrub(long maxBytes) {
        return isScrubbing() ? log.retryIfRetired(() -> LogScrub.step(internals, maxBytes)) : 0;
    }
}
