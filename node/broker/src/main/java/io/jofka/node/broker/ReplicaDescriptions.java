package io.jofka.node.broker;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log.SegmentInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Describes the replicas on this node for admin APIs. Thread-safe; values are a snapshot. */
public interface ReplicaDescriptions {
    Optional<Replica> replica(TopicPartition partition);

    List<Replica> replicas();

    /** Log directories of this node. */
    List<LogDirectory> directories();

    /** Log directories of any node, as reported by that node; empty if it does not answer. Never fails. */
    default CompletableFuture<Optional<List<LogDirectory>>> directories(int node) {
        return CompletableFuture.completedFuture(Optional.of(directories()));
    }

    List<ProducerEntry> producers(TopicPartition partition);

    /** The producers known to the replica on this node, whether it leads or follows. */
    default List<ProducerEntry> ownProducers(TopicPartition partition) {
        return producers(partition);
    }

    /**
     * What leaders report about the partitions and their followers, in the given order; empty if a leader does not
     * answer.
     */
    List<Optional<LeaderDescription>> describeLeaders(List<TopicPartition> partitions);

    /** Where the log of one replica ends, as reported by its node; empty if it does not answer. Never fails. */
    CompletableFuture<Optional<LogEnd>> logEnd(int node, TopicPartition partition);

    /**
     * A partition as its leader sees it; {@code offlineReason} is empty while it serves.
     *
     * @param compactedOffset the records before it are compacted, and no queue holds them
     */
    record LeaderDescription(
            PartitionOffsets offsets,
            long sizeBytes,
            String offlineReason,
            List<Follower> followers,
            long localStartOffset,
            long compactedOffset) {
        /** With an unknown local start, and nothing compacted. */
        public LeaderDescription(
                PartitionOffsets offsets, long sizeBytes, String offlineReason, List<Follower> followers) {
            this(offsets, sizeBytes, offlineReason, followers, -1, 0);
        }
    }

    /** A follower as of its last fetch: it has everything below {@code endOffset}. */
    record Follower(int node, long endOffset, long fetchedMsAgo) {}

    /** {@code lastEpoch} is the leader epoch of the last record, -1 for an empty log; {@code endOffset} is exclusive. */
    record LogEnd(long startOffset, long endOffset, int lastEpoch, long highWatermark, long stableOffset) {
        /** Of a log without open transactions; otherwise, the stable offset is the start of the first one. */
        public LogEnd(long startOffset, long endOffset, int lastEpoch, long highWatermark) {
            this(startOffset, endOffset, lastEpoch, highWatermark, endOffset);
        }
    }

    /** {@code offlineReason} is empty while the replica is online. */
    record Replica(
            TopicPartition partition,
            PartitionOffsets offsets,
            long flushedOffset,
            long sizeBytes,
            List<SegmentInfo> segments,
            String offlineReason) {}

    record LogDirectory(Path path, boolean online, String offlineReason, long totalBytes, long usableBytes) {}

    /**
     * A producer that the partition remembers.
     *
     * @param openTransactionStart -1 if no transaction is open
     * @param coordinatorEpoch that of the newest marker; -1 if there is none, or if another node describes the producer
     */
    record ProducerEntry(
            long producerId,
            short producerEpoch,
            int lastSequence,
            long lastTimestampMs,
            long openTransactionStart,
            int coordinatorEpoch) {}
}
