package io.jofka.node.broker;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.LogSlice;
import java.util.List;

/** Reads whole batches below the high watermark or the last stable offset. Thread-safe; call on virtual threads. */
public interface FetchService {
    /**
     * Reads all positions in order. Waits up to {@code maxWaitMs} until {@code minBytes} are available, a position is
     * rejected, or the caller is interrupted. Returns one outcome per position, in the same order. The caller must
     * close every slice.
     *
     * <p>A position is rejected with {@code NOT_ENOUGH_REPLICAS} if no records can be returned and the leader does not
     * know where the partition ends. The fetch then waits as it does at the end of a partition.
     */
    List<FetchOutcome> fetch(FetchRequest request);

    /** Like {@link #fetch}, but reads only the replicas on this node, whether they lead or follow. */
    default List<FetchOutcome> fetchHere(FetchRequest request) {
        return fetch(request);
    }

    enum Isolation {
        READ_UNCOMMITTED,
        READ_COMMITTED
    }

    /** {@code currentLeaderEpoch} and {@code lastFetchedEpoch} are -1 if not specified; {@code maxBytes} >= 0. */
    record FetchPosition(
            TopicPartition partition, long offset, int currentLeaderEpoch, int lastFetchedEpoch, int maxBytes) {
        public FetchPosition(TopicPartition partition, long offset, int maxBytes) {
            this(partition, offset, -1, -1, maxBytes);
        }
    }

    record FetchRequest(
            List<FetchPosition> positions, int minBytes, int maxBytes, int maxWaitMs, Isolation isolation) {}

    /** Result for one position. */
    sealed interface FetchOutcome {
        /** Releases the slices of outcomes that are not passed on. */
        static void close(List<FetchOutcome> outcomes) {
            for (FetchOutcome outcome : outcomes) {
                if (outcome instanceof Data data) {
                    data.slice().close();
                }
            }
        }

        /** {@code slice} may be empty. */
        record Data(LogSlice slice, PartitionOffsets offsets, List<AbortedTransaction> aborted)
                implements FetchOutcome {}

        /** The caller's log diverges from this one and must be truncated (KIP-595). */
        record Diverged(EpochEnd end, PartitionOffsets offsets) implements FetchOutcome {}

        /** {@code offsets} is {@link PartitionOffsets#UNKNOWN} if the partition is not on this node. */
        record Refused(Fault fault, String detail, PartitionOffsets offsets) implements FetchOutcome {}
    }
}
