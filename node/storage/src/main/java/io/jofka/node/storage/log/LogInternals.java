package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Invariant;
import io.jofka.node.storage.LogConfig;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The shared state of one log, and the locking rules for its files. There are two locks, always taken in this order:
 *
 * <ul>
 *   <li>{@link #forceLock()}: while it is held, no segment is retired, so every file in the list exists and keeps its
 *     name. Flushes and seals hold only this lock, concurrently with appends.
 *   <li>the monitor of this object: while it is held, neither the list of segments nor their contents change. An append
 *     holds only the monitor, from planning to publishing: a roll only adds a segment.
 *   <li>Operations that remove, replace or shorten files hold both: retention, moving the log start offset, truncation,
 *     the swap at the end of compaction, and deletion of the log.
 * </ul>
 *
 * <p>Reads, lookups and the copy phase of compaction hold neither. They work on a snapshot of the list and never open
 * an empty segment, which may have no file. A failure in a segment that was {@link Segment#isRetired() retired} in the
 * meantime does not mean that the log is damaged: {@link RetiredSegment} makes them read the list again.
 *
 * <p>The state changes only in the methods below. {@link GuardedBy} names the inner lock that a change needs; methods
 * that need both locks also check the outer one.
 */
final class LogInternals {
    /**
     * Invalid bytes in the log.
     *
     * @param offset the first damaged offset
     * @param flushedOffset the forced offset when the damage was found, kept for the next start
     */
    record Damage(long offset, long flushedOffset) {}

    /**
     * Directory entries that are not durable yet.
     *
     * @param files whether there are some in the log's directory
     * @param directory whether the entry of that directory itself is one
     */
    record NewEntries(boolean files, boolean directory) {
        boolean isEmpty() {
            return !files && !directory;
        }
    }

    private static final NewEntries NO_ENTRIES = new NewEntries(false, false);

    final LogPaths paths;
    final LogContext context;
    final AbortedIndex aborted;
    final ProducerSnapshots snapshots;
    final IntegrityState integrity;
    final JournalLink journal = new JournalLink(this);
    private final Object forceLock = new Object();
    private volatile LogConfig config;

    /** Never empty, in ascending order, the last one active. The array itself is never modified. */
    private volatile Segment[] segments;

    private volatile long startOffset;
    private volatile EpochTable epochs;
    private volatile FlushPoint flushPoint;

    /** Appends are rejected while the log is damaged. */
    private volatile @Nullable Damage damage;

    /** Clock time in nanoseconds when the oldest unflushed byte was appended; 0 when everything is flushed. */
    private volatile long unflushedSinceNanos;

    private volatile long compactedTo;
    private volatile long truncationMarker = Long.MAX_VALUE;

    @GuardedBy("this")
    private int truncations;

    private volatile boolean changed = true;
    private volatile boolean closed;
    private volatile boolean deleted;

    @GuardedBy("this")
    private NewEntries newEntries = NO_ENTRIES;

    LogInternals(
            LogPaths paths,
            LogConfig config,
            Segment[] segments,
            long startOffset,
            EpochTable epochs,
            FlushPoint flushPoint) {
        this.paths = paths;
        this.context = paths.context();
        this.config = config;
        this.segments = segments;
        this.startOffset = startOffset;
        this.epochs = epochs;
        this.flushPoint = flushPoint;
        this.aborted = new AbortedIndex(paths);
        this.snapshots = new ProducerSnapshots(paths);
        this.integrity = new IntegrityState(this);
    }

    /** The outer lock, to be used in a {@code synchronized} statement. */
    Object forceLock() {
        Invariant.check(
                Thread.holdsLock(forceLock) || !Thread.holdsLock(this),
                "the force lock of %s must be taken before the monitor",
                paths.partition());
        return forceLock;
    }

    boolean holdsForceLock() {
        return Thread.holdsLock(forceLock);
    }

    private void requireForceLock() {
        Invariant.check(holdsForceLock(), "the force lock of %s is not held", paths.partition());
    }

    LogConfig config() {
        return config;
    }

    void configure(LogConfig next) {
        config = next;
    }

    Segment[] segments() {
        return segments;
    }

    Segment active() {
        Segment[] all = segments;
        return all[all.length - 1];
    }

    long startOffset() {
        return startOffset;
    }

    long endOffset() {
        return active().endOffset();
    }

    EpochTable epochs() {
        return epochs;
    }

    FlushPoint flushPoint() {
        return flushPoint;
    }

    @Nullable
    Damage damage() {
        return damage;
    }

    /** The offset up to which the log has been compacted; 0 if never. */
    long compactedTo() {
        return compactedTo;
    }

    /** Offset of the durable truncation marker until the next checkpoint; {@code Long.MAX_VALUE} without one. */
    long truncationMarker() {
        return truncationMarker;
    }

    /** Number of truncations; shows whether the marker is older than a checkpoint. */
    synchronized int truncations() {
        return truncations;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isDeleted() {
        return deleted;
    }

    /** Whether the oldest unflushed byte was appended before this clock time in nanoseconds. */
    boolean isUnflushedSince(long nanos) {
        long since = unflushedSinceNanos;
        return since != 0 && since - nanos < 0 && !closed;
    }

    boolean isUnflushed() {
        return unflushedSinceNanos != 0 && !closed;
    }

    /** Must be called before any change of the log. */
    void requireWritable() {
        if (closed) {
            throw new IllegalStateException("log " + paths.partition() + " is closed");
        }
        context.health().requireOnline();
    }

    void requireUndamaged() {
        Damage found = damage;
        if (found != null) {
            throw DirectoryHealth.damaged("log " + paths.partition() + " is damaged at offset " + found.offset()
                    + " and rejects appends until it is truncated to that offset");
        }
    }

    /** Index in {@code all} of the segment that contains the offset; 0 for lower offsets. */
    static int floor(Segment[] all, long offset) {
        int low = 1;
        int high = all.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (all[middle].baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    // opening: the log is not shared yet

    void restore(@Nullable Damage found, long compacted) {
        damage = found;
        compactedTo = compacted;
    }

    void restoreTruncationMarker(long offset) {
        truncationMarker = Math.min(offset, truncationMarker);
    }

    /** A file was created or deleted; the next flush makes that durable. */
    synchronized void markDirectoryDirty() {
        newEntries = new NewEntries(true, newEntries.directory());
    }

    synchronized void directoryCreated() {
        newEntries = new NewEntries(newEntries.files(), true);
    }

    /**
     * After a crash. Even an empty file may have been created just before it; later appends need its directory entry to
     * be durable.
     */
    synchronized void recovered() {
        markDirectoryDirty();
        if (endOffset() > flushPoint.offset()) {
            appended();
        }
    }

    // checkpoints

    /** Whether the state differs from the last checkpoint. */
    boolean isChanged() {
        return changed;
    }

    void markChanged() {
        if (!changed) {
            changed = true;
        }
    }

    /** Must be called before the state is read for a checkpoint, so that no later change is missed. */
    void beginCheckpoint() {
        changed = false;
    }

    @GuardedBy("forceLock()")
    void truncationMarkerRemoved() {
        truncationMarker = Long.MAX_VALUE;
    }

    // appends

    /** Adds a segment that starts where the active one ends. */
    @GuardedBy("this")
    void roll(Segment next) {
        active().endAt(next.baseOffset());
        Segment[] more = Arrays.copyOf(segments, segments.length + 1);
        more[segments.length] = next;
        segments = more;
    }

    @GuardedBy("this")
    void fileCreated(Segment segment) {
        segment.exists = true;
        markDirectoryDirty();
    }

    /** Publishes records in the active segment. Their epochs come first: readers look up the epoch of what they see. */
    @GuardedBy("this")
    void extend(SegmentExtent extent, EpochTable now) {
        epochs = now;
        active().extend(extent);
    }

    @GuardedBy("this")
    void appended() {
        if (unflushedSinceNanos == 0) {
            unflushedSinceNanos = Math.max(1, context.clock().nanos());
        }
        markChanged();
    }

    synchronized void assignEpoch(int epoch) {
        requireWritable();
        epochs = epochs.with(epoch, endOffset());
        markChanged();
    }

    // flushes

    /** Returns the directory entries to flush; entries created from here on are left to the next flush. */
    synchronized NewEntries takeNewEntries() {
        NewEntries taken = newEntries;
        newEntries = NO_ENTRIES;
        return taken;
    }

    /** Everything appended so far is about to be flushed. */
    @GuardedBy("this")
    NewEntries beginFlush() {
        unflushedSinceNanos = 0;
        return takeNewEntries();
    }

    /** After a flush that could not start for lack of a file descriptor, so that the retry misses nothing. */
    synchronized void abortFlush(NewEntries taken) {
        newEntries = new NewEntries(newEntries.files() || taken.files(), newEntries.directory() || taken.directory());
        if (unflushedSinceNanos == 0) {
            unflushedSinceNanos = Math.max(1, context.clock().nanos());
        }
    }

    @GuardedBy("forceLock()")
    void completeFlush(FlushPoint now) {
        flushPoint = now;
        markChanged();
    }

    // changes that remove, replace or shorten files

    /** From now on the paths of these segments may refer to other files, and readers wait for the new list. */
    @GuardedBy("this")
    void retire(Iterable<Segment> gone) {
        requireForceLock();
        for (Segment segment : gone) {
            segment.retire();
        }
    }

    @GuardedBy("this")
    void raiseStart(long offset) {
        requireForceLock();
        startOffset = offset;
        epochs = epochs.from(offset);
        markChanged();
    }

    /** Replaces the oldest segments; the files of those that are gone may be removed afterwards. */
    @GuardedBy("this")
    void dropOldest(List<Segment> gone, Segment... kept) {
        // a reader that finds no records at its offset must see a log start offset above it
        if (kept[0].baseOffset() > startOffset) {
            raiseStart(kept[0].baseOffset());
        }
        retire(gone);
        segments = kept;
        // a power failure may restore deleted files, torn where they were not flushed; only the next flush, which makes
        // the deletion durable, raises the forced offset
        markDirectoryDirty();
        markChanged();
    }

    /** A durable marker with this offset was written; the truncation follows. */
    @GuardedBy("this")
    void beginTruncation(long marker) {
        requireForceLock();
        truncationMarker = marker;
        truncations++;
    }

    /** Replaces the segments from the index on by a shorter one that ends the log. */
    @GuardedBy("this")
    void truncate(int from, Segment last) {
        Segment[] all = segments;
        retire(Arrays.asList(all).subList(from, all.length));
        Segment[] fewer = Arrays.copyOf(all, from + 1);
        fewer[from] = last;
        segments = fewer;
        epochs = epochs.before(last.endOffset());
        truncated();
    }

    /** Removes epochs without records that start at the offset or later. */
    @GuardedBy("this")
    void truncateEpochs(long offset) {
        requireForceLock();
        epochs = epochs.before(offset);
        markChanged();
    }

    /** Replaces everything by an empty segment, which may start anywhere. */
    @GuardedBy("this")
    void restart(Segment empty) {
        // a reader that finds no records at its offset must see a log start offset above it
        startOffset = Math.max(empty.baseOffset(), startOffset);
        retire(List.of(segments));
        segments = new Segment[] {empty};
        startOffset = empty.baseOffset();
        epochs = EpochTable.EMPTY;
        truncated();
    }

    /** The restart is durable. */
    @GuardedBy("this")
    void restarted() {
        requireForceLock();
        flushPoint = FlushPoint.before(startOffset, startOffset);
    }

    @GuardedBy("this")
    private void truncated() {
        Segment last = active();
        if (flushPoint.offset() > last.endOffset()) {
            flushPoint = FlushPoint.all(last.baseOffset(), last.extent());
        }
        compactedTo = Math.min(compactedTo, last.baseOffset());
        integrity.truncated(last.endOffset());
        damage = null;
        markDirectoryDirty();
        markChanged();
    }

    /** Puts a compacted segment in the place of retired ones. */
    @GuardedBy("this")
    void swap(int from, int count, Segment compacted) {
        requireForceLock();
        Segment[] all = segments;
        Segment[] fewer = new Segment[all.length - count + 1];
        System.arraycopy(all, 0, fewer, 0, from);
        fewer[from] = compacted;
        System.arraycopy(all, from + count, fewer, from + 1, all.length - from - count);
        segments = fewer;
        if (flushPoint.offset() >= compacted.baseOffset() && flushPoint.offset() < compacted.endOffset()) {
            flushPoint = FlushPoint.before(flushPoint.offset(), compacted.baseOffset());
        }
        markChanged();
    }

    @GuardedBy("this")
    void markCompactedTo(long offset) {
        compactedTo = Math.max(compactedTo, Math.min(offset, endOffset()));
        markChanged();
    }

    /** Records from this offset on have to be compacted again. */
    synchronized void markDirtyFrom(long offset) {
        compactedTo = Math.min(compactedTo, offset);
        markChanged();
    }

    // closing and deletion

    @GuardedBy("forceLock()")
    void close() {
        closed = true;
    }

    /** All segments are retired; what remains is an empty log without files. */
    @GuardedBy("this")
    void delete(Segment empty) {
        requireForceLock();
        deleted = true;
        segments = new Segment[] {empty};
    }
}
