package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * An input of the leader machine. {@code T} is the caller's ticket, which the answer returns unchanged. The caller
 * passes the time: {@code nowMs} is wall time for stored values, {@code …Nanos} is monotonic time for deadlines.
 */
public sealed interface LeaderEvent<T> {
    /** When an append is acknowledged. */
    enum Ack {
        /** Once it is in the leader's page cache. */
        LEADER,
        /** Once the high watermark has passed it. */
        ALL
    }

    /**
     * Data batches of one sender, validated by the caller; all or none are accepted. With a producer id, exactly one
     * batch.
     */
    record Proposed<T>(
            T ticket, List<BatchHeader> batches, Ack ack, long deadlineNanos, long nowMs, FirstSequence first)
            implements LeaderEvent<T> {
        public Proposed(T ticket, List<BatchHeader> batches, Ack ack, long deadlineNanos, long nowMs) {
            this(ticket, batches, ack, deadlineNanos, nowMs, FirstSequence.ANY_IF_FORGOTTEN);
        }
    }

    /**
     * A control batch that ends a transaction, from its coordinator; acknowledged like {@link Ack#ALL}. It can be
     * repeated until it is acknowledged.
     *
     * @param number see {@link NumberedTransaction}; -1 ends any transaction
     * @param lastOffset the last record of the producer; the marker is rejected if there are newer ones. -1 accepts any
     */
    record MarkerProposed<T>(
            T ticket,
            BatchHeader header,
            ControlRecord marker,
            long number,
            long lastOffset,
            long deadlineNanos,
            long nowMs)
            implements LeaderEvent<T> {}

    /**
     * Batches of another cluster's partition, which keep their offsets; acknowledged like {@link Ack#LEADER}. Only a {@linkplain
     * io.jofka.node.metadata.CopyEpochs copy} accepts them, and it accepts nothing else.
     *
     * @param markers by the offsets of their batches
     */
    record Copied<T>(T ticket, List<BatchHeader> batches, Map<Long, ControlRecord> markers, long nowMs)
            implements LeaderEvent<T> {}

    /**
     * Answer to {@link LeaderEffect.Admit}: the transaction with this number is open and includes the partition. Not
     * allowed while anything is planned.
     */
    record Admitted<T>(long request, long number) implements LeaderEvent<T> {}

    /** Answer to {@link LeaderEffect.Admit}: the batches do not belong to an open transaction, or nobody knows. */
    record NotAdmitted<T>(long request, Fault fault, String detail) implements LeaderEvent<T> {}

    /** All {@link LeaderEffect.Store}s since the last such event are in the page cache. */
    record Written<T>() implements LeaderEvent<T> {}

    /** None of those stores was accepted; if not {@code certain}, parts of them may be on disk. */
    record WriteFailed<T>(Fault fault, String detail, boolean certain) implements LeaderEvent<T> {}

    /** Every record of this node's log below the offset survives a power failure. */
    record Flushed<T>(long offset) implements LeaderEvent<T> {}

    /** Requests a flush even if no record waits for one (checkpoint). */
    record FlushRequested<T>() implements LeaderEvent<T> {}

    /**
     * A follower fetches from {@code offset}: it has everything below, as durable as the rules require. {@code epoch}
     * is the leader epoch that it knows; a fetch with another epoch is ignored. Progress of an earlier incarnation of
     * the node no longer counts.
     *
     * @param logStart of the follower
     */
    record FollowerFetched<T>(
            int node, UUID incarnation, int epoch, long offset, long nowNanos, Joining joining, long logStart)
            implements LeaderEvent<T> {
        public FollowerFetched(int node, UUID incarnation, int epoch, long offset, long nowNanos) {
            this(node, incarnation, epoch, offset, nowNanos, Joining.WHEN_CAUGHT_UP, Long.MAX_VALUE);
        }
    }

    /** Whether a follower that is not in sync may join the in-sync replicas. */
    enum Joining {
        /** The controller would reject it, for example because it is fenced (KIP-841). */
        NOT_YET,
        WHEN_CAUGHT_UP,
        /** It keeps a longer log than this leader began with, and joins to replace it. It fetches nothing, so it cannot catch up. */
        TO_TAKE_OVER
    }

    /** Followers that have not caught up for {@code lagNanos} should leave the in-sync replicas. */
    record IsrReviewed<T>(long nowNanos, long lagNanos) implements LeaderEvent<T> {}

    /** A {@link LeaderEffect.ProposeIsr} was rejected; if not {@code certain}, it may have been committed. */
    record IsrRejected<T>(int partitionEpoch, boolean certain, long nowNanos) implements LeaderEvent<T> {}

    /** The controller has committed these replicas; ignored if the {@code partitionEpoch} is not newer. */
    record IsrCommitted<T>(CommittedReplicas replicas) implements LeaderEvent<T> {}

    /**
     * The controller gave this same leader a new epoch, for example after it registered again. Only allowed while
     * nothing is planned. Pending appends keep waiting, and followers have to acknowledge again.
     */
    record EpochRaised<T>(int epoch) implements LeaderEvent<T> {}

    /** Requests to delete the records below the offset; -1 means all below the high watermark. */
    record DeleteRequested<T>(T ticket, long beforeOffset, long deadlineNanos) implements LeaderEvent<T> {}

    /** The log now starts at the offset, after {@link LeaderEffect.MoveStart} or retention. */
    record StartMoved<T>(long offset) implements LeaderEvent<T> {}

    record RulesChanged<T>(LeaderRules rules) implements LeaderEvent<T> {}

    /** Answers appends whose deadline has passed. */
    record TimePassed<T>(long nowNanos) implements LeaderEvent<T> {}

    /** The leadership has ended: all pending appends get an unknown outcome. */
    record Stopped<T>(Fault fault, String detail) implements LeaderEvent<T> {}
}
