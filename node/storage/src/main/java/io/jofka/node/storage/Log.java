package io.jofka.node.storage;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.Retention;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The log of one partition replica: contiguous Kafka v2 record batches in segments, with indexes, an epoch table, the
 * aborted-transaction index and opaque producer-state snapshots.
 *
 * <p>Threads: a single owner (the partition's loop) calls the mutating methods. {@link #read}, the lookups and the
 * offset getters may be called from any thread at any time. {@link #flush} is called from a flush thread while the
 * owner continues to append. Every method may throw {@link StorageFailure}.
 */
public interface Log extends AutoCloseable {
    /** The first readable offset. */
    long logStartOffset();

    /** The offset of the next record. */
    long logEndOffset();

    /** All records below this offset are known to survive a power failure. */
    long flushedOffset();

    long sizeBytes();

    /** The segments, oldest first. */
    List<SegmentInfo> segments();

    /**
     * Appends batches that already carry their offsets and leader epoch (contiguous from {@link #logEndOffset}), in one
     * write to the page cache. Rolls a new segment first if size or time requires it. The buffers may be reused after
     * return. A failure with scope {@code FULL} means that nothing was appended.
     *
     * @param batches each buffer holds one or more whole batches between position and limit
     * @param headers one entry for each batch in order, as assigned by the leader
     * @param ageMs how long ago the leader wrote them, so that a new replica does not start their retention again
     */
    void append(ByteBuffer[] batches, List<BatchHeader> headers, long ageMs);

    /** Appends new batches. */
    default void append(ByteBuffer[] batches, List<BatchHeader> headers) {
        append(batches, headers, 0);
    }

    /** The wall time of the last write to the segments with these offsets, from which their retention counts. */
    long writtenMs(long fromOffset, long endOffset);

    /** Flushes everything appended before the call and returns the offset below which all records are durable. */
    long flush();

    /**
     * Returns whole batches of one segment, starting with the batch that contains {@code offset}, up to {@code
     * maxBytes} and ending at or below {@code endOffset} (exclusive; high watermark or last stable offset, at a batch
     * boundary). If {@code atLeastOne}, the first batch is returned whole even when larger than {@code maxBytes}. Empty
     * when there is nothing to read. The slice must be closed; the file stays readable until then, even if the segment
     * is deleted. All its batches have been checked; it ends before damaged ones.
     *
     * @throws DamagedRecords if the first batch is damaged
     */
    LogSlice read(long offset, int maxBytes, long endOffset, boolean atLeastOne);

    /**
     * Like {@link #read}, but cheaper for a caller that needs {@link LogSlice#toBuffer}.
     *
     * @param maxFirstBytes the first batch is returned if it is not larger than this
     */
    LogSlice load(long offset, int maxBytes, long endOffset, int maxFirstBytes);

    /** The damage in this log, and the means to find and repair it. */
    LogIntegrity integrity();

    /** Returns the first record at or after {@code logStartOffset} with a timestamp of at least {@code timestampMs}. */
    Optional<TimestampedOffset> findByTimestamp(long timestampMs, long endOffset);

    /** Returns the record with the largest timestamp (the first, if several have it), as ListOffsets -3 (KIP-734). */
    Optional<TimestampedOffset> maxTimestamp(long endOffset);

    /** The largest epoch with a record, or -1. */
    int latestEpoch();

    /**
     * Records that {@code epoch} starts at the log end offset; a no-op unless it is larger than {@link #latestEpoch}.
     * A new leader calls it after it has replayed the log and added all aborted transactions.
     */
    void assignEpoch(int epoch);

    /**
     * OffsetForLeaderEpoch (KIP-101, KIP-279): returns the largest epoch {@code <= epoch} and its end offset. An epoch
     * older than all known ones is returned itself, ending where the oldest known one starts. Without any epochs: -1,
     * -1.
     */
    EpochEnd endOffsetFor(int epoch);

    /** Removes everything at and above {@code offset}, after diverging from a new leader. */
    void truncateTo(long offset);

    /**
     * Moves the log start offset up (DeleteRecords); durable on return. Segments below it are deleted later. An offset
     * beyond the log end empties the log, which then starts there (for a follower out of its leader's range).
     */
    void advanceStart(long offset);

    /**
     * Deletes whole segments that are past retention or below the log start offset. Returns the bytes freed.
     */
    long applyRetention(long nowMs, long highWatermark);

    /** The log start that these limits would leave in place of the log's own. Deletes nothing. */
    long firstRetained(Retention limits, long nowMs, long highWatermark);

    /**
     * Runs one pass of compaction over the closed segments below {@code highWatermark} (with transactions: the last
     * stable offset). Returns the bytes freed, 0 if no pass was due. May run on a thread other than the owner's, one
     * pass at a time.
     *
     * @param stopping polled during the pass; once it returns true the pass ends soon, and the next one starts over
     */
    long compact(long nowMs, long highWatermark, BooleanSupplier stopping);

    /** Runs a pass that cannot be stopped. */
    default long compact(long nowMs, long highWatermark) {
        return compact(nowMs, highWatermark, () -> false);
    }

    void configure(LogConfig config);

    void addAborted(AbortedTransaction transaction);

    /** Returns the aborted transactions that overlap {@code [fromOffset, endOffset)}. */
    List<AbortedTransaction> abortedIn(long fromOffset, long endOffset);

    /**
     * Visits the header of every batch, starting with the one that contains {@code fromOffset}; used to rebuild
     * producer state.
     */
    void scan(long fromOffset, BatchVisitor visitor);

    /** Returns the latest producer-state snapshot with a valid CRC and an offset within the log. */
    Optional<StateSnapshot> latestSnapshot();

    /**
     * Stores the producer state as of an offset; the latest two snapshots are kept. Called on roll, checkpoint and
     * close.
     */
    void writeSnapshot(StateSnapshot snapshot);

    /** Returns what {@link #writeBaseSnapshot} has stored last, unless it is damaged. */
    Optional<StateSnapshot> baseSnapshot();

    /**
     * Stores the producer state of records that are in the object store, where no scan finds them. Unlike other
     * snapshots, it is durable on return, survives truncations, and may be written by any one thread at a time.
     */
    void writeBaseSnapshot(StateSnapshot snapshot);

    /**
     * What recovery found that an operator should know: truncated bytes, damage, rebuilt indexes. Empty for a clean
     * log.
     */
    RecoveryReport recovery();

    /** Flushes the log, writes its indexes and marks it as cleanly closed. */
    @Override
    void close();

    /** Closes the log and deletes its files (only after a committed RemoveTopic). */
    void delete();

    /** Offset and timestamp of a record, with the leader epoch of its batch. */
    record TimestampedOffset(long offset, long timestampMs, int leaderEpoch) {}

    /** The end of an epoch: {@code endOffset} is exclusive; {@code epoch} is -1 when none is known. */
    record EpochEnd(int epoch, long endOffset) {}

    /** An entry of the aborted-transaction index, as returned by Fetch. */
    record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}

    /** A segment file. */
    record SegmentInfo(long baseOffset, long endOffset, long sizeBytes, long maxTimestampMs, boolean active) {}

    /** Opaque producer state as of an offset. */
    record StateSnapshot(long offset, byte[] bytes) {}

    /**
     * The result of recovery. {@code cutBytes} is the size of the torn tail that was truncated. {@code damagedAt} is
     * the first damaged offset, or -1: a damaged log ends there, is read-only and cannot lead. {@code rebuiltIndexes}
     * counts closed segments whose index file was missing or invalid and was rebuilt from the batches.
     */
    record RecoveryReport(boolean clean, long cutBytes, long damagedAt, int rebuiltIndexes, String detail) {}

    /** Callback of {@link #scan}. */
    @FunctionalInterface
    interface BatchVisitor {
        /** Returns false to stop the scan. */
        boolean visit(BatchHeader header);
    }
}
