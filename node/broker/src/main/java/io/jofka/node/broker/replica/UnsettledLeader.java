package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.storage.Log;

/**
 * How a leader answers until it {@linkplain InheritedLog#knowsHighWatermark is settled}. Its high watermark may be lower than
 * one that clients have seen, and a client that took it for the end of the partition would miss acknowledged records.
 *
 * <p>Lookups of the end are rejected. Fetches wait, which usually takes milliseconds. A leader that lacks replicas stays
 * unsettled until they return, so after {@link BrokerConfig#highWatermarkWaitMs} it serves the records that it knows
 * to be committed, except for the last batch: no reader reaches the reported end.
 */
final class UnsettledLeader {
    private static final String NOT_YET = "The new leader does not know the partition's high watermark yet.";
    private static final String REPLICAS_MISSING =
            "The new leader cannot tell whether more records are committed until all in-sync replicas have fetched from"
                    + " it, and there are at least min.insync.replicas of them.";

    private UnsettledLeader() {}

    static <T> Outcome<T> lookupRejected() {
        return new Outcome.Rejected<>(Fault.LEADER_NOT_AVAILABLE, NOT_YET);
    }

    /** For a fetch while the leader still waits for its followers. */
    static FetchOutcome fetchRejected(PartitionOffsets offsets) {
        return new FetchOutcome.Rejected(Fault.LEADER_NOT_AVAILABLE, NOT_YET, offsets);
    }

    /** For a later fetch that finds no records below {@link #readableEnd}. */
    static FetchOutcome endUnknown(PartitionOffsets offsets) {
        return new FetchOutcome.Rejected(Fault.NOT_ENOUGH_REPLICAS, REPLICAS_MISSING, offsets);
    }

    /** The start of the last batch below {@code end}, which must be above the log start offset. */
    static long readableEnd(Log log, long end) {
        // compaction may have removed that batch
        long[] start = {end - 1};
        log.scan(end - 1, header -> {
            start[0] = Math.min(start[0], header.baseOffset());
            return false;
        });
        return start[0];
    }
}
