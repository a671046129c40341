package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.Retention;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A log in segment files of a {@link LogDirectory}. See {@link LogInternals} for its state and locks. */
final class SegmentLog implements Log {
    /** Segments are rarely retired; a reader that sees it this often has met a change that failed halfway. */
    private static final int MAX_ATTEMPTS = 1_000;

    private final LogInternals internals;
    private final RecoveryReport recovery;
    private final LogIntegrity integrity;
    private volatile SliceFinder.@Nullable Hint hint;

    /** This log's queue entry in the flush pool, for group commit. */
    final FlushPool.QueueEntry flushEntry = new FlushPool.QueueEntry(this);

    SegmentLog(LogInternals internals, RecoveryReport recovery) {
        this.internals = internals;
        this.recovery = recovery;
        this.integrity = new SegmentLogIntegrity(this, internals, internals.integrity);
    }

    /** Opens a log that was closed cleanly, without reading any files. */
    static SegmentLog fromState(LogPaths paths, LogConfig config, LogState state) {
        long now = paths.context().clock().wallMs();
        List<LogState.SegmentState> remembered = state.segments();
        Segment[] segments = new Segment[remembered.size()];
        for (int i = 0; i < segments.length; i++) {
            LogState.SegmentState at = remembered.get(i);
            long end = i + 1 < segments.length ? remembered.get(i + 1).baseOffset() : state.endOffset();
            SegmentExtent extent = new SegmentExtent(at.sizeBytes(), end, at.maxTimestampMs());
            segments[i] = at.sizeBytes() == 0 && end == at.baseOffset()
                    ? Segment.empty(paths, end, now)
                    : new Segment(paths, at.baseOffset(), extent, WriteTimes.at(now));
        }
        WriteTimes.restore(segments, state, Long.MAX_VALUE);
        FlushPoint flushPoint = state.flushPoint().offset() > state.endOffset()
                ? FlushPoint.before(state.endOffset(), state.flushPoint().segmentBase())
                : state.flushPoint();
        LogInternals internals =
                new LogInternals(paths, config, segments, state.startOffset(), state.epochs(), flushPoint);
        internals.restore(
                state.damagedAt() < 0
                        ? null
                        : new LogInternals.Damage(
                                state.damagedAt(), state.flushPoint().offset()),
                state.cleanedTo());
        internals.integrity.restore(state.integrity(), state.endOffset());
        if (state.integrity().endConfirmed()) {
            internals.integrity.confirmEnd();
        }
        if (state.aborted()) {
            internals.aborted.markOnDisk();
        }
        internals.snapshots.initialize(state.snapshots());
        String detail = state.damagedAt() >= 0 ? "flushed records are invalid or missing" : "";
        return new SegmentLog(internals, new RecoveryReport(state.damagedAt() < 0, 0, state.damagedAt(), 0, detail));
    }

    /** Creates an empty log in an existing directory. */
    static SegmentLog create(LogPaths paths, LogConfig config) {
        Segment[] segments = {Segment.empty(paths, 0, paths.context().clock().wallMs())};
        LogInternals internals =
                new LogInternals(paths, config, segments, 0, EpochTable.EMPTY, FlushPoint.before(0, 0));
        internals.directoryCreated();
        return new SegmentLog(internals, new RecoveryReport(true, 0, -1, 0, ""));
    }

    LogInternals internals() {
        return internals;
    }

    TopicPartition partition() {
        return internals.paths.partition();
    }

    @Override
    public long logStartOffset() {
        return internals.startOffset();
    }

    @Override
    public long logEndOffset() {
        return internals.endOffset();
    }

    @Override
    public long flushedOffset() {
        return internals.journal.durablePoint().offset();
    }

    @Override
    public long sizeBytes() {
        return Segment.totalBytes(internals.segments());
    }

    @Override
    public List<SegmentInfo> segments() {
        Segment[] all = internals.segments();
        List<SegmentInfo> infos = new ArrayList<>(all.length);
        for (int i = 0; i < all.length; i++) {
            SegmentExtent extent = all[i].extent();
            infos.add(new SegmentInfo(
                    all[i].baseOffset(),
                    extent.endOffset(),
                    extent.sizeBytes(),
                    extent.maxTimestampMs(),
                    i == all.length - 1));
        }
        return infos;
    }

    @Override
    public void append(ByteBuffer[] batches, List<BatchHeader> headers, long ageMs) {
        new LogAppender(internals, batches, headers, ageMs).run();
    }

    @Override
    public long writtenMs(long fromOffset, long endOffset) {
        Segment[] all = internals.segments();
        int at = LogInternals.floor(all, fromOffset);
        long latestMs = all[at].written.lastMs();
        while (++at < all.length && all[at].baseOffset() < endOffset) {
            latestMs = Math.max(latestMs, all[at].written.lastMs());
        }
        return latestMs;
    }

    @Override
    public long flush() {
        return internals.journal.flush();
    }

    @Override
    public LogSlice read(long offset, int maxBytes, long endOffset, boolean atLeastOne) {
        return read(
                new SliceFinder.Request(offset, maxBytes, endOffset, atLeastOne ? Integer.MAX_VALUE : maxBytes, false));
    }

    @Override
    public LogSlice load(long offset, int maxBytes, long endOffset, int maxFirstBytes) {
        return read(new SliceFinder.Request(offset, maxBytes, endOffset, maxFirstBytes, true));
    }

    private LogSlice read(SliceFinder.Request request) {
        long offset = request.offset();
        return retryIfRetired(() -> {
            Segment[] all = internals.segments();
            for (int i = LogInternals.floor(all, offset);
                    i < all.length && Math.max(offset, all[i].baseOffset()) < request.endOffset();
                    i++) {
                SegmentExtent extent = all[i].extent();
                LogSlice slice = offset < extent.endOffset() && extent.sizeBytes() > 0 ? slice(all[i], request) : null;
                if (slice != null) {
                    return slice;
                }
            }
            return LogSlice.empty(offset);
        });
    }

    private @Nullable LogSlice slice(Segment segment, SliceFinder.Request request) {
        try (SegmentReader reader = new SegmentReader(internals, segment)) {
            SliceFinder finder = new SliceFinder(reader, request, hint);
            LogSlice slice = finder.find();
            if (slice instanceof FileSlice) {
                hint = finder.hint();
                internals.context.metrics().readSlices.increment();
            }
            return slice;
        }
    }

    @Override
    public LogIntegrity integrity() {
        return integrity;
    }

    /** Repeats a read that meets a retired segment, after waiting for the change of the segment list to finish. */
    <T> T retryIfRetired(Supplier<T> reading) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return reading.get();
            } catch (RetiredSegment changed) {
                if (Thread.holdsLock(internals.forceLock())) {
                    // this thread is making the change itself
                    throw changed;
                }
                synchronized (internals.forceLock()) {
                    // segments are retired under this lock, which is held until the new list is published
                }
            }
        }
        throw DirectoryHealth.damaged("Cannot read the segments of " + partition());
    }

    @Override
    public Optional<TimestampedOffset> findByTimestamp(long timestampMs, long endOffset) {
        return retryIfRetired(() -> new TimeSearch(internals, endOffset).first(timestampMs));
    }

    @Override
    public Optional<TimestampedOffset> maxTimestamp(long endOffset) {
        return retryIfRetired(() -> new TimeSearch(internals, endOffset).largest());
    }

    @Override
    public int latestEpoch() {
        return internals.epochs().latest();
    }

    @Override
    public void assignEpoch(int epoch) {
        internals.assignEpoch(epoch);
    }

    @Override
    public EpochEnd endOffsetFor(int epoch) {
        return internals.epochs().endOffsetFor(epoch, internals.endOffset());
    }

    @Override
    public void truncateTo(long offset) {
        if (internals.damage() != null || offset < internals.endOffset()) {
            internals.requireWritable();
            // these offsets get the records of another replica
            OffsetMarkers.remove(internals.paths, LogPaths.ACCEPTED);
        }
        new LogTruncation(internals).truncateTo(offset);
    }

    @Override
    public void advanceStart(long offset) {
        internals.requireWritable();
        if (offset > internals.startOffset()) {
            new LogRetention(internals).advanceTo(offset);
        }
    }

    @Override
    public long applyRetention(long nowMs, long highWatermark) {
        return new LogRetention(internals).apply(nowMs, highWatermark);
    }

    @Override
    public long firstRetained(Retention limits, long nowMs, long highWatermark) {
        return new LogRetention(internals).firstRetained(limits, nowMs, highWatermark);
    }

    @Override
    public long compact(long nowMs, long highWatermark, BooleanSupplier stopping) {
        return new LogCompaction(internals, stopping).run(nowMs, highWatermark);
    }

    @Override
    public void configure(LogConfig config) {
        internals.configure(config);
    }

    @Override
    public void addAborted(AbortedTransaction transaction) {
        internals.requireWritable();
        internals.aborted.add(transaction, internals.startOffset());
        internals.markChanged();
    }

    @Override
    public List<AbortedTransaction> abortedIn(long fromOffset, long endOffset) {
        return internals.aborted.overlapping(fromOffset, endOffset);
    }

    @Override
    public void scan(long fromOffset, BatchVisitor visitor) {
        HeaderScan scan = new HeaderScan(internals, fromOffset, visitor);
        while (retryIfRetired(scan::next)) {
            // each call visits one segment
        }
    }

    @Override
    public Optional<StateSnapshot> latestSnapshot() {
        return internals.snapshots.latest(internals.endOffset());
    }

    @Override
    public void writeSnapshot(StateSnapshot snapshot) {
        internals.requireWritable();
        if (snapshot.offset() > internals.endOffset()) {
            throw new IllegalArgumentException("snapshot offset " + snapshot.offset() + " exceeds the log end offset");
        }
        LogFlusher.flushAborted(internals);
        internals.snapshots.write(snapshot);
        internals.markChanged();
    }

    @Override
    public Optional<StateSnapshot> baseSnapshot() {
        return internals.snapshots.base();
    }

    @Override
    public void writeBaseSnapshot(StateSnapshot snapshot) {
        internals.requireWritable();
        internals.snapshots.writeBase(snapshot);
    }

    @Override
    public RecoveryReport recovery() {
        return recovery;
    }

    @Override
    public void close() {
        if (!internals.isClosed()) {
            new LogCloser(internals).close();
        }
    }

    @Override
    public void delete() {
        new LogCloser(internals).delete();
    }
}
