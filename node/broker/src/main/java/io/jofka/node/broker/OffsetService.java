package io.jofka.node.broker;

import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Retention;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Looks up offsets and deletes records. Thread-safe. */
public interface OffsetService {
    /**
     * Rejected while a new leader does not know the high watermark; {@link Query.Earliest} is answered even then. {@code
     * currentLeaderEpoch} is -1 if not specified.
     */
    Outcome<PartitionOffsets> offsets(TopicPartition partition, int currentLeaderEpoch);

    /** The returned offset is -1 if no record matches. */
    Outcome<TimestampedOffset> find(TopicPartition partition, Query query, Isolation isolation, int currentLeaderEpoch);

    /**
     * Waits, for a few seconds at most, until the high watermarks cover the records that were acknowledged with {@code
     * acks=1} so far. Concerns only partitions whose only in-sync replica is this node: their high watermark waits for
     * nothing but a flush.
     */
    default void awaitAcknowledged(List<TopicPartition> partitions) {}

    Outcome<EpochEnd> endOffsetFor(TopicPartition partition, int leaderEpoch, int currentLeaderEpoch);

    /** Moves the log start to {@code beforeOffset} (-1: the high watermark); returns the new log start. */
    CompletableFuture<Outcome<Long>> deleteRecords(TopicPartition partition, long beforeOffset);

    sealed interface Query {
        record Earliest() implements Query {}

        record Latest() implements Query {}

        record MaxTimestamp() implements Query {}

        /** Only for tiered partitions. The names are sent to other nodes. */
        enum Tiered implements Query {
            EARLIEST_LOCAL,
            LATEST_REMOTE,
            EARLIEST_PENDING
        }

        /** The first record at or after this time, in milliseconds since 1970. */
        record AtTime(long timestampMs) implements Query {}

        /** The log start that these limits would leave now, if no queue held the records. */
        record Retained(Retention limits) implements Query {}
    }
}
