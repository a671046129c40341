package io.jofka.node.consensus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/**
 * Delegates to the engine's log, and stops the engine after a truncation that removed records. On truncation,
 * kafka-raft 4.4.0 does not move back its read position for voter sets. It may therefore keep a voter set that is no
 * longer in the log, be elected by too few voters, and replace committed entries. A restarted engine reads all control
 * records again.
 */
final class GuardedRaftLog implements RaftLog {
    private final RaftLog log;
    private final FlushedIndexStore flushedIndex;
    private final RaftDamage damage;

    /** The first offset that this node has appended as the leader, and not flushed. */
    private long unflushedFrom = Long.MAX_VALUE;

    private GuardedRaftLog(RaftLog log, FlushedIndexStore mark, RaftDamage damage) {
        this.damage = damage;
        this.log = log;
        this.flushedIndex = mark;
    }

    /**
     * Prepares the log for a new run of the engine. Flushes it, because a killed process may have left unflushed
     * records that the leader will count as durable. Also truncates a log that ends before the latest snapshot, in case
     * the process was killed before it did.
     */
    static GuardedRaftLog wrap(RaftLog log, FlushedIndexStore mark, RaftDamage damage) {
        GuardedRaftLog guarded = new GuardedRaftLog(log, mark, damage);
        if (guarded.lacksEndOfSnapshot()) {
            guarded.truncateToLatestSnapshot();
        }
        guarded.flush(true);
        return guarded;
    }

    /** Stores the index (exclusive) up to which the log was flushed, see {@link FlushedIndexFile}. */
    interface FlushedIndexStore extends AutoCloseable {
        /** Reads the index; empty if unknown. */
        OptionalLong read() throws IOException;

        /** Writes the index without flushing it: a power failure may restore an earlier value. */
        void write(long endIndex) throws IOException;

        /** Writes the index durably. */
        void writeAndFlush(long endIndex) throws IOException;

        @Override
        void close() throws IOException;
    }

    /** Called before a truncation: if a power failure restored a larger index, the shorter log would look damaged. */
    private void lowerFlushedIndex(long endIndex) {
        try {
            // never raise it: a follower may not have flushed the records that it truncates
            flushedIndex.writeAndFlush(Math.min(endIndex, flushedIndex.read().orElse(0)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the flushed index of the metadata log", e);
        }
    }

    RaftDamage damage() {
        return damage;
    }

    /** Stops one run of the engine; the log on disk is valid. */
    static final class LogTruncatedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        LogTruncatedException(long from, long to) {
            super("the metadata log was truncated from index " + from + " to " + to + ": restarting the Raft engine");
        }
    }

    @Override
    public void truncateTo(long offset) {
        long before = log.endOffset().offset();
        lowerFlushedIndex(offset);
        log.truncateTo(offset);
        long after = log.endOffset().offset();
        if (after < before) {
            log.flush(true);
            throw new LogTruncatedException(before, after);
        }
    }

    @Override
    public boolean truncateToLatestSnapshot() {
        long before = log.endOffset().offset();
        lowerFlushedIndex(0);
        boolean truncated = log.truncateToLatestSnapshot();
        if (!truncated && lacksEndOfSnapshot()) {
            // the engine's log compares terms first: it would keep an uncommitted tail with a later term, and the
            // engine would fail
            log.truncateTo(Math.max(log.startOffset(), log.highWatermark().offset()));
            truncated = log.truncateToLatestSnapshot();
        }
        long after = log.endOffset().offset();
        // the log has changed even if its end index is the same
        if (truncated && after <= before) {
            log.flush(true);
            throw new LogTruncatedException(before, after);
        }
        return truncated;
    }

    /** A log that ends with the snapshot, but in another term, has other entries there. */
    private boolean lacksEndOfSnapshot() {
        long end = log.endOffset().offset();
        return log.latestSnapshotId()
                .map(snapshot ->
                        snapshot.offset() > end || (snapshot.offset() == end && snapshot.epoch() != lastFetchedEpoch()))
                .orElse(false);
    }

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        unflushedFrom = Math.min(unflushedFrom, log.endOffset().offset());
        return log.appendAsLeader(records, epoch);
    }

    @Override
    public LogAppendInfo appendAsFollower(Records records, int epoch) {
        return log.appendAsFollower(records, epoch);
    }

    @Override
    public LogFetchInfo read(long startOffset, Isolation isolation, int maxTotalBytes) {
        return damage.read(startOffset, isolation, maxTotalBytes);
    }

    @Override
    public int lastFetchedEpoch() {
        return log.lastFetchedEpoch();
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        return log.endOffsetForEpoch(epoch);
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return log.endOffset();
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return log.highWatermark();
    }

    @Override
    public long startOffset() {
        return log.startOffset();
    }

    @Override
    public void initializeLeaderEpoch(int epoch) {
        log.initializeLeaderEpoch(epoch);
    }

    @Override
    public void updateHighWatermark(LogOffsetMetadata highWatermark) {
        if (highWatermark.offset() > unflushedFrom) {
            // the engine counts the leader's own log before it flushes it, so a single voter would commit what a power
            // cut can take back
            flush(false);
        }
        log.updateHighWatermark(highWatermark);
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch snapshotId) {
        return log.deleteBeforeSnapshot(snapshotId);
    }

    @Override
    public void flush(boolean forceFlushActiveSegment) {
        unflushedFrom = Long.MAX_VALUE;
        long end = log.endOffset().offset();
        log.flush(forceFlushActiveSegment);
        try {
            flushedIndex.write(end);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the flushed index of the metadata log", e);
        }
    }

    @Override
    public boolean maybeClean() {
        return log.maybeClean();
    }

    @Override
    public TopicPartition topicPartition() {
        return log.topicPartition();
    }

    @Override
    public Uuid topicId() {
        return log.topicId();
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch snapshotId) {
        return damage.createSnapshot(snapshotId);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch snapshotId) {
        return log.createNewSnapshotUnchecked(snapshotId);
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch snapshotId) {
        return damage.readSnapshot(snapshotId);
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return log.latestSnapshot();
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return log.latestSnapshotId();
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return log.earliestSnapshotId();
    }

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch snapshotId) {
        log.onSnapshotFrozen(snapshotId);
    }

    @Override
    public void close() {
        log.close();
        try {
            flushedIndex.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the flushed index of the metadata log", e);
        }
    }
}
