package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageFailure;
import org.jspecify.annotations.Nullable;

/**
 * Searches the end of a log for a batch that is older than those that the partition remembers. While a request waits at
 * a former leader, a Kafka producer can store any number of later batches at the new one. If its retry then failed, it
 * would stall, or store the records again under a new epoch.
 */
final class LateRetry implements Log.BatchVisitor {
    /** The search may run on the thread that owns the partition. */
    private static final long MAX_BYTES = 64 << 20;

    private static final long MAX_STEP_BYTES = 4 << 20;
    private static final int FIRST_OFFSETS = 16;

    private final BatchHeader retry;
    private long before;
    private long stepStart;
    private long stepBytes;
    private @Nullable BatchHeader original;

    private LateRetry(BatchHeader retry, long before) {
        this.retry = retry;
        this.before = before;
    }

    /** Replaces {@code DUPLICATE_SEQUENCE} with the outcome of the original batch, if that can be found. */
    static ProduceOutcome resolve(LeaderReplica leader, BatchHeader retry, ProduceOutcome outcome) {
        if (!(outcome instanceof ProduceOutcome.Rejected rejected) || rejected.fault() != Fault.DUPLICATE_SEQUENCE) {
            return outcome;
        }
        PartitionOffsets offsets = leader.offsets();
        BatchHeader found;
        try {
            found = new LateRetry(retry, leader.log().logEndOffset()).search(leader.log());
        } catch (StorageFailure unreadable) {
            return new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The log cannot be searched for the batch.");
        }
        if (found == null) {
            return outcome;
        }
        return found.lastOffset() < offsets.highWatermark()
                ? new ProduceOutcome.Appended(
                        found.baseOffset(), found.lastOffset(), found.maxTimestampMs(), offsets.logStartOffset(), true)
                : new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The batch is stored, but not committed yet.");
    }

    /** A log can only be scanned forwards, so this goes back in steps, and repeats one that is too large with fewer offsets. */
    private @Nullable BatchHeader search(Log log) {
        long offsets = FIRST_OFFSETS;
        long searchedBytes = 0;
        while (original == null && searchedBytes < MAX_BYTES && before > log.logStartOffset()) {
            stepStart = Math.max(log.logStartOffset(), before - offsets);
            stepBytes = 0;
            log.scan(stepStart, this);
            if (stepBytes < MAX_STEP_BYTES || offsets == 1) {
                before = stepStart;
                searchedBytes += stepBytes;
                offsets *= stepBytes < MAX_STEP_BYTES / 4 ? 2 : 1;
            } else {
                offsets = Math.max(1, offsets / 4);
            }
        }
        return original;
    }

    @Override
    public boolean visit(BatchHeader header) {
        stepStart = Math.min(stepStart, header.baseOffset());
        stepBytes += header.sizeBytes();
        if (!CopyEpochs.isCopy(header.leaderEpoch())
                && header.producerId() == retry.producerId()
                && header.producerEpoch() == retry.producerEpoch()
                && header.baseSequence() == retry.baseSequence()
                && header.lastSequence() == retry.lastSequence()) {
            original = header;
        }
        return original == null && stepBytes < MAX_STEP_BYTES && header.nextOffset() < before;
    }
}
