package io.jofka.node.broker.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.partition.EndedTransaction;
import io.jofka.node.partition.EndingTransactions;
import io.jofka.node.partition.ProducerEntry;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.StateSnapshot;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The log of a {@link FollowerReplica} with its producer state. Retention, compaction and checkpoints run alongside
 * appends: one at a time, and never while the log is being opened or closed. Thread-safe; its monitor is the innermost
 * lock.
 */
final class FollowerLog {
    private final TopicPartition partition;
    private final LeaderOpener opener;
    private final ReentrantLock maintenance = new ReentrantLock();

    @GuardedBy("this")
    private PartitionSettings settings;

    @GuardedBy("this")
    private @Nullable Log log;

    @GuardedBy("this")
    private ProducerState producers;

    /** Whether the producer state lacks batches of the log: their replay failed, for example because the disk is full. */
    @GuardedBy("this")
    private boolean incomplete;

    @GuardedBy("this")
    private final EndingTransactions ending = new EndingTransactions();

    @GuardedBy("this")
    private @Nullable CompletableFuture<Long> runningFlush;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private int truncations;

    /** Everything below this offset is committed, or belongs to transactions whose markers are. */
    @GuardedBy("this")
    private long stable;

    /** Becomes {@link #stable} once the high watermark reaches {@link #stableAt}. */
    @GuardedBy("this")
    private long nextStable;

    @GuardedBy("this")
    private long stableAt;

    @GuardedBy("this")
    private long storedBaseOffset;

    private volatile String offline = "";

    /** As reported by the leader: all replicas have compacted their logs up to this offset. */
    private volatile long allCompactedTo;

    FollowerLog(TopicPartition partition, PartitionSettings settings, LeaderOpener opener) {
        this.partition = partition;
        this.settings = settings;
        this.opener = opener;
        this.producers = new ProducerState(opener.config().maxProducers());
    }

    /** Why the log cannot be written; empty while it can. */
    String offlineReason() {
        return offline;
    }

    synchronized void fail(String why) {
        if (offline.isEmpty()) {
            offline = why;
        }
    }

    synchronized @Nullable Log log() {
        return log;
    }

    /** The log, or null while it is not open and after a failure. */
    synchronized @Nullable Log writable() {
        return closed || !offline.isEmpty() ? null : log;
    }

    /** Whether the index of aborted transactions covers the whole log. */
    synchronized boolean isComplete() {
        return !incomplete;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized Collection<ProducerEntry> producers() {
        return producers.entries();
    }

    synchronized PartitionSettings settings() {
        return settings;
    }

    synchronized void configure(PartitionSettings newSettings) {
        if (!newSettings.equals(settings)) {
            settings = newSettings;
            Log now = writable();
            if (now != null) {
                now.configure(newSettings.log());
            }
        }
    }

    /** How far the log is compacted; empty unless its topic is compacted. */
    synchronized OptionalLong compactedTo() {
        return log == null || !settings.log().compact()
                ? OptionalLong.empty()
                : OptionalLong.of(log.integrity().compactedTo());
    }

    long allCompactedTo() {
        return allCompactedTo;
    }

    void allCompactedTo(long offset) {
        allCompactedTo = settings().log().compact() ? offset : 0;
    }

    /**
     * Opens the log; called once, on an opener thread. A damaged log is truncated. Recovery may take long, but does not
     * block readers of this object's state.
     *
     * @param damaged called with the offset before a damaged log is truncated there; may throw to prevent that
     */
    void open(LogStore store, LongConsumer damaged) {
        maintenance.lock();
        try {
            PartitionSettings with = settings();
            if (isClosed()) {
                return;
            }
            Log opened = store.open(partition, with.log());
            try {
                long damagedAt = opened.recovery().damagedAt();
                if (damagedAt >= 0) {
                    damaged.accept(damagedAt);
                    opened.truncateTo(Math.max(damagedAt, opened.logStartOffset()));
                }
                LeaderOpener.State rebuilt = stateOf(opened, damaged);
                synchronized (this) {
                    if (!settings.equals(with)) {
                        opened.configure(settings.log());
                    }
                    producers = rebuilt.producers();
                    rebuilt.ended().forEach(ending::add);
                    log = opened;
                }
            } catch (RuntimeException e) {
                opened.close();
                throw e;
            }
        } finally {
            maintenance.unlock();
        }
    }

    /** Damaged records that were not committed may be on no other replica, so that only a truncation removes them. */
    private LeaderOpener.State stateOf(Log opened, LongConsumer damaged) {
        try {
            return opener.repairedState(partition, opened);
        } catch (DamagedRecords e) {
            long offset = Math.max(e.range().fromOffset(), opened.integrity().highWatermark());
            if (e.range().toOffset() <= offset) {
                throw e;
            }
            damaged.accept(offset);
            opened.truncateTo(offset);
            return opener.repairedState(partition, opened);
        }
    }

    /** Appends batches that continue the log, or start it anywhere if it is empty. */
    synchronized void append(ByteBuffer batches, List<BatchHeader> headers, long ageMs) {
        Log to = opened();
        if (incomplete) {
            restore();
        }
        long end = to.logEndOffset();
        if (headers.getFirst().baseOffset() < end) {
            // the leader's log starts in the middle of this batch, and this log is empty
            to.truncateTo(headers.getFirst().baseOffset());
        }
        to.append(new ByteBuffer[] {batches}, headers, ageMs);
        EndingTransactions ended = ending;
        incomplete = true;
        opener.replay(to, producers, end, headers, ended::add);
        incomplete = false;
    }

    /** Transactions whose markers are not below the high watermark; older ones are forgotten. */
    synchronized List<EndedTransaction> ended(long highWatermark) {
        return ending.above(highWatermark);
    }

    synchronized void truncateTo(long offset) {
        opened().truncateTo(offset);
        // batches are not split, so the log may end below the offset
        ending.truncate(opened().logEndOffset());
        storedBaseOffset = Math.min(storedBaseOffset, offset);
        rebuild();
    }

    /** Restarts the log empty at an offset beyond its end. */
    synchronized void restartAt(long offset) {
        opened().advanceStart(offset);
        rebuild();
    }

    /** Restarts the log empty at its end, and forgets its producers. */
    synchronized void clear() {
        long end = opened().logEndOffset();
        incomplete = true;
        // a snapshot at the end would outlast the records
        opened().writeSnapshot(
                        BaseSnapshots.at(end, new ProducerState(opener.config().maxProducers())));
        BaseSnapshots.restart(opened(), end);
        ending.truncate(0);
        rebuild();
    }

    /** Restarts the log empty at the end of the remote records. */
    synchronized void restartAt(StateSnapshot base) {
        opened().writeBaseSnapshot(base);
        storedBaseOffset = base.offset();
        incomplete = true;
        BaseSnapshots.restart(opened(), base.offset());
        ending.truncate(0);
        rebuild();
    }

    /** Stores the producer state of the records that local retention may delete, and returns the offset after them. */
    synchronized long prepareLocalRetention(long highWatermark) {
        Log now = opened();
        if (now.logEndOffset() >= settings.remoteEnd() && !settings.continuesRemote(now)) {
            // without its diverging records, the log would seem fit to lead
            return 0;
        }
        long offset = Math.min(settings.remoteEnd(), highWatermark);
        if (offset > storedBaseOffset && offset > now.logStartOffset() && !incomplete) {
            // a new file must not hide that the producers of earlier records are missing
            boolean unknown =
                    now.baseSnapshot().filter(BaseSnapshots::isUnknown).isPresent()
                            || settings.remote()
                                    .filter(remote -> BaseSnapshots.isMissing(now, remote))
                                    .isPresent();
            if (BaseSnapshots.store(
                    now, unknown ? BaseSnapshots.unknown(offset) : BaseSnapshots.at(offset, producers))) {
                storedBaseOffset = offset;
            }
        }
        return offset;
    }

    @GuardedBy("this")
    private Log opened() {
        return Objects.requireNonNull(log, "the log is not open");
    }

    /**
     * Offset up to which compaction may remove records. A value of an open or aborted transaction must not replace an
     * earlier committed one. A marker counts once it is committed: another leader may not have it. A leader knows this
     * offset exactly; here it may lag by one call.
     */
    synchronized long compactableTo(long highWatermark) {
        if (highWatermark >= stableAt && !incomplete) {
            stable = nextStable;
            stableAt = opened().logEndOffset();
            nextStable = Math.min(stableAt, producers.firstOpenTransaction());
            if (highWatermark >= stableAt) {
                stable = nextStable;
            }
        }
        return stable;
    }

    @GuardedBy("this")
    private void rebuild() {
        truncations++;
        stable = 0;
        nextStable = 0;
        stableAt = 0;
        restore();
    }

    /**
     * Rebuilds the producer state, and the index of aborted transactions, from the log. Until this succeeds, nothing is
     * appended and no snapshot is stored.
     */
    @GuardedBy("this")
    private void restore() {
        incomplete = true;
        LeaderOpener.State rebuilt = opener.state(opened());
        producers = rebuilt.producers();
        rebuilt.ended().forEach(ending::add);
        incomplete = false;
    }

    /** Whether the log has unflushed records that must survive a power failure once they are acknowledged. */
    synchronized boolean needsFlush() {
        Log now = writable();
        return now != null && settings.rules().needFlush(now.flushedOffset(), now.logEndOffset(), ending);
    }

    /** Starts to flush appended records if the topic's acknowledgements require it; one flush runs at a time. */
    synchronized Optional<CompletableFuture<Long>> startFlush(FlushQueue flushQueue) {
        Log now = log;
        if (now == null || !needsFlush()) {
            return Optional.empty();
        }
        CompletableFuture<Long> running = runningFlush;
        CompletableFuture<Long> started = running == null || running.isDone()
                ? flushQueue.flushSoon(now)
                : running.thenCompose(_ -> flushQueue.flushSoon(now));
        runningFlush = started;
        return Optional.of(started);
    }

    /** Runs retention or compaction; skipped if maintenance already runs or the log is closing. */
    void maintain(Consumer<Log> work) {
        Log now = log();
        if (now != null && offline.isEmpty() && maintenance.tryLock()) {
            try {
                if (!isClosed()) {
                    work.accept(now);
                }
            } finally {
                maintenance.unlock();
            }
        }
    }

    /** Flushes the log and stores the current producer state. */
    void checkpoint() {
        if (maintenance.tryLock()) {
            try {
                Optional<Checkpoint> due = dueCheckpoint();
                if (due.isPresent()) {
                    due.get().flush();
                    store(due.get());
                }
            } finally {
                maintenance.unlock();
            }
        }
    }

    /** The producer state at the log end, and the number of truncations at that time. */
    private record Checkpoint(Log log, StateSnapshot snapshot, int truncations) {
        void flush() {
            if (log.flushedOffset() < snapshot.offset()) {
                log.flush();
            }
        }
    }

    private synchronized Optional<Checkpoint> dueCheckpoint() {
        Log now = writable();
        return now == null ? Optional.empty() : dueCheckpoint(now);
    }

    @GuardedBy("this")
    private Optional<Checkpoint> dueCheckpoint(Log now) {
        long end = now.logEndOffset();
        return !incomplete
                        && end > 0
                        && now.latestSnapshot().map(StateSnapshot::offset).orElse(-1L) < end
                ? Optional.of(new Checkpoint(
                        now, new StateSnapshot(end, ProducerSnapshot.encode(producers, end)), truncations))
                : Optional.empty();
    }

    /**
     * Skips the snapshot if the log was truncated meanwhile: other records may have taken the place of the old ones.
     */
    private synchronized void store(Checkpoint done) {
        if (done.truncations() == truncations) {
            done.log().writeSnapshot(done.snapshot());
        }
    }

    /** Ends writes; returns false if that was already the case. {@link #close} or {@link #delete} has to follow. */
    synchronized boolean beginClose() {
        boolean first = !closed;
        closed = true;
        return first;
    }

    /** Closes the log; blocks until all work on it has ended. */
    void close() {
        end(this::closeAfterCheckpoint);
    }

    /** Deletes the files; blocks until all work on them has ended. */
    void delete(LogStore store) {
        if (!end(Log::delete)) {
            store.remove(partition);
        }
    }

    /** Returns false if the log was never opened. */
    private boolean end(Consumer<Log> how) {
        CompletableFuture<Long> running;
        synchronized (this) {
            running = runningFlush;
        }
        if (running != null) {
            running.handle((offset, failure) -> 0).join();
        }
        maintenance.lock();
        try {
            synchronized (this) {
                if (log == null) {
                    return false;
                }
                how.accept(log);
                return true;
            }
        } finally {
            maintenance.unlock();
        }
    }

    /** Closes the log even if the disk fails: it has to be closed before it can be reopened. */
    private synchronized void closeAfterCheckpoint(Log now) {
        try {
            if (offline.isEmpty()) {
                dueCheckpoint(now).ifPresent(last -> {
                    last.flush();
                    store(last);
                });
            }
        } finally {
            now.close();
        }
    }
}
