package io.jofka.node.broker;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Reads whole batches below the high watermark or the last stable offset. Thread-safe; call on virtual threads. */
public interface FetchService {
    /** How long a caller that needs remote records waits for the object store; less than the SDK waits for a response. */
    int REMOTE_WAIT_MS = 4_000;

    /**
     * Reads all positions in order. Waits up to {@code maxWaitMs} until {@code minBytes} are available, a position is
     * rejected, or the caller is interrupted. Returns one outcome per position, in the same order. The caller must
     * close every slice.
     *
     * <p>A position is rejected with {@code NOT_ENOUGH_REPLICAS} if no records can be returned and the leader does not
     * know where the partition ends. The fetch then waits as it does at the end of a partition. The same goes for
     * {@code REMOTE_UNAVAILABLE} while records {@linkplain FetchOutcome#isLoading are loaded} from the object store.
     */
    List<FetchOutcome> fetch(FetchRequest request);

    /**
     * Like {@link #fetch}, but remote records behave like local ones: if there is nothing else to return, it waits for
     * them beyond {@code maxWaitMs}. Otherwise their slice is empty, as if they did not fit.
     */
    default List<FetchOutcome> fetchLoaded(FetchRequest request) {
        List<FetchOutcome> outcomes = fetch(request);
        if (!FetchOutcome.anyLoading(outcomes)) {
            return outcomes;
        }
        if (!hasResponse(outcomes) && request.maxWaitMs() < REMOTE_WAIT_MS) {
            outcomes = fetch(new FetchRequest(
                    request.positions(),
                    1,
                    request.maxBytes(),
                    REMOTE_WAIT_MS - request.maxWaitMs(),
                    request.isolation()));
        }
        return hasResponse(outcomes) ? loadingAsEmpty(request, outcomes) : outcomes;
    }

    /** Like {@link #fetch}, with an empty slice for records that are being loaded. For callers that poll. */
    default List<FetchOutcome> fetchReady(FetchRequest request) {
        List<FetchOutcome> outcomes = fetch(request);
        return FetchOutcome.anyLoading(outcomes) ? loadingAsEmpty(request, outcomes) : outcomes;
    }

    private static boolean hasResponse(List<FetchOutcome> outcomes) {
        return outcomes.stream()
                .anyMatch(one -> one instanceof FetchOutcome.Data ? one.hasRecords() : !one.needsStore());
    }

    private static List<FetchOutcome> loadingAsEmpty(FetchRequest request, List<FetchOutcome> outcomes) {
        return IntStream.range(0, outcomes.size())
                .mapToObj(i -> outcomes.get(i) instanceof FetchOutcome.Rejected rejected && rejected.isLoading()
                        ? new FetchOutcome.Data(
                                LogSlice.empty(request.positions().get(i).offset()), rejected.offsets(), List.of())
                        : outcomes.get(i))
                .toList();
    }

    /** Like {@link #fetch}, but reads only the replicas on this node, whether they lead or follow. */
    default List<FetchOutcome> fetchLocal(FetchRequest request) {
        return fetch(request);
    }

    /**
     * Like {@link #fetch}, for a consumer that follows redirects to the nodes of its rack (KIP-392). Offsets that come
     * from a follower may be slightly behind the leader's.
     */
    default List<FetchOutcome> fetchRackAware(FetchRequest request, IntPredicate near) {
        return fetch(request);
    }

    /** Whether this node has an in-sync follower that starts at or before the offset. */
    default boolean hasCopy(TopicPartition partition, long offset) {
        return false;
    }

    /** Batches of that follower, possibly none. They need not be committed: the caller compares them with the leader's. */
    default ByteBuffer readCopy(TopicPartition partition, long offset, long endOffset, int maxBytes) {
        return ByteBuffer.allocate(0);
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
        String LOADING =
                "The records are still being loaded from the object store, or wait for memory that other readers hold.";

        /** Reports a running load as a rejection, so that no caller mistakes it for a gap or the log end. */
        static FetchOutcome loading(PartitionOffsets offsets) {
            return new Rejected(Fault.REMOTE_UNAVAILABLE, LOADING, offsets, -1, true, 0);
        }

        static boolean anyLoading(List<FetchOutcome> outcomes) {
            for (FetchOutcome outcome : outcomes) {
                if (outcome.isLoading()) {
                    return true;
                }
            }
            return false;
        }

        default boolean isLoading() {
            return false;
        }

        /** Whether a load from the object store is running or has failed. */
        default boolean needsStore() {
            return this instanceof Rejected rejected && rejected.fault() == Fault.REMOTE_UNAVAILABLE;
        }

        default boolean hasRecords() {
            return this instanceof Data data && !data.slice().isEmpty();
        }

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

        /**
         * @param offsets {@link PartitionOffsets#UNKNOWN} if the partition is not on this node
         * @param readReplica the node to which {@link #fetchRackAware} redirects the consumer, or -1
         * @param nextOffset with {@code RECORDS_LOST}: the first offset after the lost records; otherwise 0
         */
        record Rejected(
                Fault fault,
                String detail,
                PartitionOffsets offsets,
                int readReplica,
                boolean isLoading,
                long nextOffset)
                implements FetchOutcome {
            public Rejected(Fault fault, String detail, PartitionOffsets offsets) {
                this(fault, detail, offsets, -1, false, 0);
            }
        }
    }
}
