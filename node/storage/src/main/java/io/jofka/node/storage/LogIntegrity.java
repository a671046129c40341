package io.jofka.node.storage;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Finds and repairs damage in one {@link Log} (docs/operate/damage.md). Thread-safe; may throw {@link StorageFailure}. */
public interface LogIntegrity {
    /** The highest offset known to be committed. It is stored with the checkpoint, so it may lag after a crash. */
    long highWatermark();

    /** Raises the high watermark; only a truncation lowers it. */
    void advanceHighWatermark(long highWatermark);

    /**
     * Whether the log has been compared with another replica since it was read from the disk. Until then it may lack
     * records without a trace: a shortened file looks like a torn write if they were newer than the checkpoint.
     */
    boolean isEndConfirmed();

    void confirmEnd();

    /** Below this offset, compaction has left only the newest record of each key. */
    long compactedTo();

    /** Compaction keeps the tombstones and markers at and above this offset, however old they are. */
    void purgeOnlyBelow(long offset);

    /** Whether {@link #repair} has something to do. */
    boolean needsRepair();

    /** The damage found so far, in ascending order. */
    List<DamagedRange> damage();

    /**
     * Writes each damaged segment again, with the damaged batches taken from other replicas. A segment stays as it is
     * if some of them are not available, unless their loss is accepted. Must not run alongside compaction or another
     * repair, or while the log is closed.
     *
     * @param sources all other replicas
     * @param acceptLoss whether to give up the records that no source delivers, provided that all of them answer
     * @param snapshot helps to decide the transactions whose markers may be among those records
     * @param stopping polled during the repair, which ends without further changes once it returns true
     * @return the offsets that no source delivered
     */
    List<DamagedRange> repair(
            List<Source> sources, boolean acceptLoss, OpenTransactionsAt snapshot, BooleanSupplier stopping);

    /** Repairs without a producer-state snapshot. */
    default List<DamagedRange> repair(List<Source> sources, boolean acceptLoss, BooleanSupplier stopping) {
        return repair(sources, acceptLoss, OpenTransactionsAt.START, stopping);
    }

    /** The flushed records that recovery did not find at the end of the log. */
    Optional<DamagedRange> missingEnd();

    /** Accepts the loss of {@link #missingEnd}: the log continues after it. Returns the lost range. */
    Optional<DamagedRange> acceptMissingEnd();

    /** Batches from the offset on for the repair of another replica; also from a closed log. */
    Copy copy(long offset);

    /** Restores the index of aborted transactions if its file is damaged. Called before the log is used. */
    void restoreAborted();

    /** Whether the log has been written since {@link #findDeletedFiles}. */
    boolean hasUncheckedFiles();

    /** Finds the files that have been written since the last call and no longer exist; they need a repair. */
    void findDeletedFiles();

    /** When the scrubber last finished this log, or when the log was created. */
    long scrubbedMs();

    /** Whether a pass of the scrubber has begun and not ended. */
    boolean isScrubbing();

    /** Begins a pass of the scrubber at the log start offset. */
    void startScrub();

    /** Ends the pass early, because the log cannot be read. */
    void endScrub();

    /** Continues the pass by about this many bytes; returns how many it has read. */
    long scrub(long maxBytes);

    /**
     * The transactions that are open in a producer-state snapshot of the log.
     *
     * @param firstOffsets by producer id
     */
    record OpenTransactionsAt(long offset, Map<Long, Long> firstOffsets) {
        public static final OpenTransactionsAt START = new OpenTransactionsAt(0, Map.of());
    }

    /** Another replica. */
    @FunctionalInterface
    interface Source {
        /** Returns that replica's {@link LogIntegrity#copy}; empty if it does not answer. May block. */
        Optional<Copy> copy(long offset);
    }

    /**
     * @param batches the first one contains or follows the requested offset; empty if the replica lacks that offset
     * @param availableFrom if there are no batches, the next offset that the replica may have; {@code Long.MAX_VALUE}
     *     if its log ends before
     * @param aborted the aborted transactions among the batches
     */
    record Copy(
            ByteBuffer batches,
            long availableFrom,
            long logStartOffset,
            long highWatermark,
            List<Log.AbortedTransaction> aborted) {}
}
