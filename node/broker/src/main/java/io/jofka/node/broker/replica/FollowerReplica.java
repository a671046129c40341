package io.jofka.node.broker.replica;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.partition.UndecidedIsr;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A replica that follows a leader. Appends the leader's batches byte for byte, and truncates its log where it diverges
 * by leader epoch (KIP-101), never by high watermark. Thread-safe. Every response is matched with the position it was
 * requested for; a stale response is dropped.
 */
final class FollowerReplica {
    private static final System.Logger LOG = System.getLogger(FollowerReplica.class.getName());

    /** Where to fetch next: everything below {@code offset} is stored here. */
    record Position(int leaderEpoch, long offset, int lastEpoch) {}

    /** Records that the replica has refused to truncate for its current leader, which then resigns. */
    enum Kept {
        NOTHING,
        /** They are below the high watermark. */
        COMMITTED,
        /** They may be committed: after a crash of all nodes, none knows the last high watermark. */
        LONGER_LOG
    }

    private final TopicPartition partition;
    private final LeaderOpener opener;
    private final FollowerLog stored;
    private final FollowerView view;

    private PartitionImage image;
    private final OrphanedAppends waiting = new OrphanedAppends();
    private final CompletableFuture<@Nullable Void> left = new CompletableFuture<>();
    private boolean leaving;

    private long busyNanos;
    private long servedNanos;
    private boolean idle;
    private boolean damaged;
    private Kept kept = Kept.NOTHING;
    private long keptFrom;

    FollowerReplica(TopicPartition partition, PartitionImage image, PartitionSettings settings, LeaderOpener opener) {
        this.partition = partition;
        this.image = image;
        this.opener = opener;
        this.stored = new FollowerLog(partition, settings, opener);
        this.busyNanos = opener.nowNanos();
        this.servedNanos = busyNanos;
        this.view = new FollowerView(this, opener::nowNanos);
    }

    FollowerView view() {
        return view;
    }

    TopicPartition partition() {
        return partition;
    }

    /** Returns true to the first caller only, which must complete {@link #whenReleased}. */
    synchronized boolean beginLeaving() {
        boolean first = !leaving;
        leaving = true;
        return first;
    }

    synchronized boolean isLeaving() {
        return leaving;
    }

    CompletableFuture<@Nullable Void> whenReleased() {
        return left;
    }

    synchronized int leader() {
        return image.leader();
    }

    /** Whether the replica is being moved to this node and is not in sync yet. */
    synchronized boolean isBeingAdded() {
        return image.adding().contains(opener.self()) && !image.isr().contains(opener.self());
    }

    /**
     * Whether the replica has been idle for some time, see {@link ReplicaFetchers}; ends with the next batch or leader.
     */
    synchronized boolean isIdle() {
        return idle;
    }

    /** Marks the replica as idle if it has been inactive since the given time; returns whether it is idle. */
    synchronized boolean markIdleIfInactive(long sinceNanos) {
        idle |= busyNanos - sinceNanos < 0 && !image.isMoving() && position().isPresent();
        return idle;
    }

    /** When the leader last sent a batch, whether or not it could be appended. */
    synchronized long servedNanos() {
        return servedNanos;
    }

    synchronized void served() {
        servedNanos = opener.nowNanos();
    }

    private void markActive() {
        idle = false;
        busyNanos = opener.nowNanos();
    }

    synchronized int leaderEpoch() {
        return image.leaderEpoch();
    }

    synchronized long highWatermark() {
        Log now = stored.log();
        return now == null ? 0 : now.integrity().highWatermark();
    }

    /** Why the replica does not follow; empty while it does. */
    String offlineReason() {
        return stored.offlineReason();
    }

    @Nullable
    Log log() {
        return stored.log();
    }

    /** Returns the log with its producer state, retention, compaction and checkpoints. */
    FollowerLog followerLog() {
        return stored;
    }

    /** Opens the log; called once, on an opener thread. A damaged log is truncated and fetched again from the leader. */
    void open(LogStore store) {
        stored.open(store, this::requireReplaceable);
    }

    /** Throws while this replica can be elected: truncating its damaged log could then lose records on all replicas. */
    private synchronized void requireReplaceable(long damagedAt) {
        damaged = isElectable() || image.leader() < 0;
        if (damaged) {
            throw new StorageFailure(
                    StorageFailure.Scope.PARTITION,
                    "damaged at offset " + damagedAt
                            + "; the log will be truncated there once another replica leads and this one can no longer be elected");
        }
    }

    private boolean isElectable() {
        return image.isElectable(opener.self());
    }

    synchronized Kept kept() {
        return kept;
    }

    /** Called before the replica becomes the leader. After an unclean election, its log end is authoritative. */
    synchronized void elected() {
        Log now = stored.log();
        if (now != null && !isElectable()) {
            now.integrity().confirmEnd();
        }
    }

    /** Whether the log is damaged and cannot be truncated until this replica is no longer electable. */
    synchronized boolean isDamaged() {
        return damaged;
    }

    /** Applies a newer image; returns whether to fetch immediately. */
    synchronized boolean update(PartitionImage newImage, PartitionSettings newSettings) {
        boolean moved = newImage.leaderEpoch() != image.leaderEpoch();
        if (moved) {
            waiting.leaderChanged();
            view.clear();
            kept = Kept.NOTHING;
        }
        boolean wakes = moved || (idle && newImage.isMoving());
        if (wakes) {
            markActive();
        }
        image = newImage;
        stored.configure(newSettings);
        return wakes;
    }

    /**
     * Takes over appends that this node wrote as leader and did not acknowledge. They must arrive before the log is
     * open: a log that was truncated since may have other records at their offsets, and the appends would be
     * acknowledged by mistake.
     */
    synchronized void adopt(List<OrphanedAppend> appends) {
        waiting.add(appends);
        if (stored.isClosed() || stored.log() != null) {
            waiting.completeAllUnknown();
        }
    }

    synchronized boolean hasOrphanedAppends() {
        return waiting.hasPending();
    }

    /** Answers orphaned appends whose deadline has passed. */
    synchronized void checkDeadlines(long nowNanos) {
        waiting.expire(nowNanos, allFollow());
    }

    /** Whether producers wait for confirmation that no other replica has the records truncated here. */
    synchronized boolean hasTruncatedAppends() {
        return waiting.hasTruncated();
    }

    /**
     * Called when the in-sync replicas of this partition epoch have no records that the leader lacks. A replica that
     * is not in sync can have more, and may still lead (KIP-966); one that leaves the in-sync replicas later cannot.
     * The leader has also checked the replicas that are being added.
     */
    synchronized void confirmTruncation(Position asked, int partitionEpoch) {
        if (logIfCurrent(asked) != null && image.partitionEpoch() >= partitionEpoch && allFollow()) {
            waiting.rejectTruncated();
        }
    }

    private boolean allFollow() {
        return image.replicas().stream()
                .allMatch(node -> node == opener.self()
                        || image.isr().contains(node)
                        || (image.adding().contains(node) && !image.isElectable(node)));
    }

    synchronized void fail(String why) {
        waiting.completeAllUnknown();
        stored.fail(why);
    }

    /** Where to fetch next; empty while the log is not open, after a failure, or without a leader. */
    synchronized Optional<Position> position() {
        Log now = stored.writable();
        return now == null || image.leader() < 0
                ? Optional.empty()
                : Optional.of(new Position(image.leaderEpoch(), now.logEndOffset(), now.latestEpoch()));
    }

    /** 0 while the log is not open. */
    synchronized long logStart() {
        Log now = stored.writable();
        return now == null ? 0 : now.logStartOffset();
    }

    /** The log, or null if a response to this position is stale. */
    private @Nullable Log logIfCurrent(Position asked) {
        Optional<Position> here = position();
        return here.isPresent() && here.get().equals(asked) ? stored.log() : null;
    }

    /**
     * Appends the leader's batches. Returns whether anything was appended.
     *
     * @param ageMs how long ago the leader wrote them
     * @throws BadBatch if the bytes are not whole batches that continue this log; nothing is appended then
     */
    synchronized boolean append(
            Position asked, ByteBuffer batches, long ageMs, long leaderHighWatermark, long leaderStart) {
        Log now = logIfCurrent(asked);
        if (now == null) {
            return false;
        }
        if (asked.offset() == leaderStart
                && asked.lastEpoch() < asked.leaderEpoch()
                && Math.max(highWatermark(), now.logStartOffset()) < leaderStart) {
            // the leader has deleted these offsets with their epochs, and may have had other records there
            waiting.completeAllUnknown();
            stored.clear();
        }
        boolean empty = now.logStartOffset() == now.logEndOffset();
        List<BatchHeader> headers = FetchedBatches.headers(batches, asked, empty);
        if (!headers.isEmpty()) {
            stored.append(batches, headers, ageMs);
            markActive();
        }
        now.integrity().advanceHighWatermark(leaderHighWatermark);
        long highWatermark = highWatermark();
        var _ = stored.ended(highWatermark);
        waiting.committed(highWatermark, leaderStart);
        if (leaderStart > now.logStartOffset()) {
            now.advanceStart(Math.min(leaderStart, now.logEndOffset()));
        }
        return !headers.isEmpty();
    }

    /** Called after {@link #append} with the end of the leader's log. */
    synchronized void leaderEndsAt(Position asked, long leaderEnd) {
        Log now = stored.writable();
        if (now != null && asked.leaderEpoch() == image.leaderEpoch() && now.logEndOffset() >= leaderEnd) {
            now.integrity().confirmEnd();
        }
    }

    /**
     * Truncates the log to the end of the last leader epoch that it shares with the leader.
     *
     * @param unconfirmed whether the leader may have lost the end of its log. Of two replicas that diverge, only the one
     *     with more records of their last common epoch, or else with the earlier epoch after it, keeps its log
     * @param nothingCommitted whether the leader has no committed records beyond that end
     */
    synchronized void diverged(
            Position asked, EpochEnd leaders, long leaderStart, boolean unconfirmed, boolean nothingCommitted) {
        Log now = logIfCurrent(asked);
        if (now == null) {
            return;
        }
        EpochEnd own = now.endOffsetFor(leaders.epoch());
        long ownEnd = own.epoch() < 0 ? now.logStartOffset() : own.endOffset();
        long common = Math.min(leaders.endOffset(), ownEnd);
        boolean couldLead = isElectable() || nothingCommitted;
        if (!unconfirmed
                || !couldLead
                || common < leaders.endOffset()
                || common >= now.logEndOffset()
                || isInsideBatch(now, common)) {
            truncateIfSafe(now, common);
        } else if (own.epoch() == leaders.epoch()) {
            long readableEnd = readableEnd(now, Math.max(common, highWatermark()));
            if (readableEnd < now.logEndOffset()) {
                // as the leader, it could send these records to no follower
                truncateIfSafe(now, readableEnd);
                return;
            }
            kept = isCommitted(now, common) ? Kept.COMMITTED : Kept.LONGER_LOG;
            keptFrom = common;
            if (leaderStart > now.logStartOffset()) {
                // it cannot join the in-sync replicas with deleted records
                now.advanceStart(Math.min(leaderStart, common));
            }
        } else {
            // the logs may diverge earlier, which the next request finds out; an empty last epoch is only removed
            truncateIfSafe(now, ownEnd);
        }
    }

    /** If the leader's epoch ends inside a batch of this log, they diverge in records that the leader has deleted. */
    private static boolean isInsideBatch(Log now, long offset) {
        try (LogSlice batch = now.read(offset, 1, now.logEndOffset(), true)) {
            return batch.baseOffset() < offset;
        } catch (DamagedRecords e) {
            return false;
        }
    }

    private static long readableEnd(Log now, long from) {
        try {
            now.scan(Math.max(from, now.logStartOffset()), _ -> true);
            return now.logEndOffset();
        } catch (DamagedRecords e) {
            return Math.max(from, e.range().fromOffset());
        }
    }

    /** Called when the object store has the records that this log lacks, or that the leader cannot compare with it. */
    synchronized void restart(Position asked, StateSnapshot base) {
        if (logIfCurrent(asked) != null) {
            waiting.completeAllUnknown();
            kept = Kept.NOTHING;
            stored.restartAt(base);
            markActive();
        }
    }

    /** Called when the end of this log lies outside of the leader's log. */
    synchronized void outOfRange(Position asked, long leaderStart, long leaderEnd) {
        Log now = logIfCurrent(asked);
        if (now == null) {
            return;
        }
        if (now.logEndOffset() < leaderStart) {
            waiting.completeAllUnknown();
            stored.restartAt(leaderStart);
        } else {
            truncateIfSafe(now, now.logEndOffset() > leaderEnd ? leaderEnd : leaderStart);
        }
    }

    /**
     * With {@code durability=forced}, every leader must have what is committed. One that does not has lost files, and
     * resigns when it learns that. A replica that cannot be elected truncates: an operator may have accepted the loss.
     */
    private void truncateIfSafe(Log now, long offset) {
        kept = isElectable() && isCommitted(now, offset) ? Kept.COMMITTED : Kept.NOTHING;
        if (kept == Kept.COMMITTED) {
            keptFrom = offset;
            return;
        }
        if (isCommitted(now, offset)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Truncating committed records of {0} at offset {1}: its leader does not have them",
                    partition,
                    Long.toString(offset));
        }
        if (offset < now.logEndOffset()) {
            waiting.onTruncation(offset, opener.nowNanos());
            stored.truncateTo(Math.max(offset, 0));
        } else {
            // removes an epoch in which this node led and wrote nothing
            now.truncateTo(offset);
        }
    }

    private boolean isCommitted(Log now, long offset) {
        return offset < highWatermark()
                && now.logStartOffset() < highWatermark()
                && stored.settings().rules().forced();
    }

    /** Stops following and closes the log; blocks until all work on it has ended. */
    void close() {
        if (stopFollowing()) {
            stored.close();
        }
    }

    /** Stops following and deletes the files. */
    void delete(LogStore store) {
        if (stopFollowing()) {
            stored.delete(store);
        }
    }

    private synchronized boolean stopFollowing() {
        boolean first = stored.beginClose();
        view.clear();
        if (first) {
            waiting.completeAllUnknown();
        }
        return first;
    }

    /** What this node knows about the partition once the replica is closed. */
    PreviousRole role() {
        long known = highWatermark();
        return new PreviousRole(known, UndecidedIsr.NONE, stored.ended(known), shorterLeader());
    }

    private synchronized Optional<PreviousRole.ShorterLog> shorterLeader() {
        return kept == Kept.NOTHING
                ? Optional.empty()
                : Optional.of(new PreviousRole.ShorterLog(image.leader(), keptFrom));
    }
}
