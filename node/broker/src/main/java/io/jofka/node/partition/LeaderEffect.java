package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * An action that the owner of a {@link LeaderMachine} has to carry out. The contract:
 * <ol>
 *   <li>Effects of one step are carried out in their order, before those of the next step.
 *   <li>{@link Store}s of several steps may be gathered and written with one append, in their order. Then comes
 *     {@link LeaderEvent.Written} or {@link LeaderEvent.WriteFailed}; before it, only {@link LeaderEvent.Proposed},
 *     {@link LeaderEvent.MarkerProposed} and {@link LeaderEvent.Copied} are allowed.
 *   <li>{@link Aborted} is in the index before the {@link OffsetsChanged} that makes the marker visible to readers.
 *   <li>Offsets are published at {@link OffsetsChanged}, before the {@link Response}s after it: an acknowledged producer can read
 *     what it wrote.
 *   <li>{@link Flush} requests one flush that starts after this step. Then comes {@link LeaderEvent.Flushed} with the offset that
 *     the disk confirmed, or {@link LeaderEvent.Stopped} if the flush failed. A failed flush is never retried.
 * </ol>
 */
public sealed interface LeaderEffect<T> {
    /** Write these batches. The headers have the final offsets, epoch and, if the topic uses it, append time. */
    record Store<T>(T ticket, List<BatchHeader> batches) implements LeaderEffect<T> {}

    /**
     * Ask the transaction's coordinator whether the partition may take records of this producer epoch, and report
     * {@link LeaderEvent.Admitted} or {@link LeaderEvent.NotAdmitted}. Until then the batch waits, and with it all later
     * ones of the producer.
     */
    record Admit<T>(long request, T ticket, long producerId, short producerEpoch) implements LeaderEffect<T> {}

    record Aborted<T>(AbortedTransaction transaction) implements LeaderEffect<T> {}

    /** The log end, high watermark, last stable offset or log start has moved: publish the offsets and wake readers. */
    record OffsetsChanged<T>() implements LeaderEffect<T> {}

    record Response<T>(T ticket, AppendResponse response) implements LeaderEffect<T> {}

    /** Flush the log, at least everything below the offset. */
    record Flush<T>(long offset) implements LeaderEffect<T> {}

    /** Move the log start, report {@link LeaderEvent.StartMoved}, then {@link LeaderEvent.DeleteRequested} for this offset. */
    record MoveStart<T>(T ticket, long offset) implements LeaderEffect<T> {}

    /** All in-sync replicas have deleted the records; the log starts at the offset. */
    record StartConfirmed<T>(T ticket, long offset) implements LeaderEffect<T> {}

    /**
     * Propose these in-sync replicas to the controller; report {@link LeaderEvent.IsrRejected} if it rejects them. {@code joining}
     * has the incarnations of nodes that join.
     */
    record ProposeIsr<T>(int leaderEpoch, int partitionEpoch, Set<Integer> isr, Map<Integer, UUID> joining)
            implements LeaderEffect<T> {}

    record StartRejected<T>(T ticket, Fault fault, String detail) implements LeaderEffect<T> {}
}
