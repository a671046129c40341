package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one producer in a partition. Immutable, so that a plan can simply be dropped.
 *
 * @param batches the last batches of this epoch, oldest first, at most {@link #MAX_RETAINED_BATCHES}
 * @param lastTimestampMs largest record timestamp of the newest batch or marker, -1 if there is none; for display
 * @param lastSeenMs wall time of this node when the producer was last seen; expiry is based on it and not on record
 *     timestamps, which may be years old in imported data
 * @param openTransactionStart first offset of the open transaction, or -1
 * @param coordinatorEpoch epoch of the transaction coordinator that wrote the newest marker, or -1
 * @param restarts whether a marker has raised the epoch and no batch followed it: the next sequence is 0
 * @param latest known only to the leader, and only since it leads
 */
public record ProducerEntry(
        long producerId,
        short epoch,
        List<RememberedBatch> batches,
        long lastTimestampMs,
        long lastSeenMs,
        long openTransactionStart,
        int coordinatorEpoch,
        boolean restarts,
        NumberedTransaction latest) {
    /** Maximum batches that a producer may have in flight (KIP-98: max.in.flight.requests.per.connection of 5). */
    public static final int MAX_RETAINED_BATCHES = 5;

    public ProducerEntry {
        batches = List.copyOf(batches);
    }

    static ProducerEntry fresh(long producerId, short epoch) {
        return new ProducerEntry(producerId, epoch, List.of(), -1, 0, -1, -1, false, NumberedTransaction.NONE);
    }

    /** The producer of a copied batch of a transaction. Its sequence numbers mean nothing here. */
    static ProducerEntry copied(BatchHeader batch, long openTransactionStart, long nowMs) {
        return new ProducerEntry(
                batch.producerId(),
                batch.producerEpoch(),
                List.of(),
                batch.maxTimestampMs(),
                nowMs,
                openTransactionStart,
                -1,
                false,
                NumberedTransaction.NONE);
    }

    /** Whether this is a producer of another cluster. The open transaction of a local one has at least one batch. */
    boolean isCopied() {
        return openTransactionStart >= 0 && batches.isEmpty();
    }

    /** The batch that aborts the transaction of a copied producer. Its epochs are 0, so that it fences no local producer or coordinator. */
    public static ByteBuffer abortMarkerOfCopy(long producerId, long offset, int leaderEpoch, long nowMs) {
        return new ControlRecord(ControlRecord.Outcome.ABORT, 0)
                .toBatch(offset, leaderEpoch, producerId, (short) 0, nowMs);
    }

    /** Sequence of the newest record in this epoch, or -1. */
    public int lastSequence() {
        return batches.isEmpty() ? -1 : batches.getLast().lastSequence();
    }

    /** Whether the next sequence is known: not if only a marker of the producer is left. */
    boolean hasSequence() {
        return !batches.isEmpty() || restarts;
    }

    /** Offset of the newest remembered record, or -1. */
    public long lastOffset() {
        return batches.isEmpty() ? -1 : batches.getLast().lastOffset();
    }

    /** The remembered batch with exactly this epoch and these sequences, or null. */
    @Nullable
    RememberedBatch duplicateOf(BatchHeader header) {
        if (header.producerEpoch() != epoch) {
            return null;
        }
        int first = header.baseSequence();
        int last = header.lastSequence();
        for (int i = batches.size() - 1; i >= 0; i--) {
            RememberedBatch batch = batches.get(i);
            if (batch.firstSequence() == first && batch.lastSequence() == last) {
                return batch;
            }
        }
        return null;
    }

    /** The state after a data batch that has its final offsets. */
    ProducerEntry appended(BatchHeader header, long nowMs) {
        List<RememberedBatch> kept = new ArrayList<>(MAX_RETAINED_BATCHES);
        if (header.producerEpoch() == epoch) {
            for (int i = Math.max(0, batches.size() - MAX_RETAINED_BATCHES + 1); i < batches.size(); i++) {
                kept.add(batches.get(i));
            }
        }
        if (header.baseSequence() >= 0) {
            kept.add(new RememberedBatch(
                    header.baseSequence(),
                    header.lastSequence(),
                    header.baseOffset(),
                    header.lastOffset(),
                    header.maxTimestampMs()));
        }
        long open = header.isTransactional() && openTransactionStart < 0 ? header.baseOffset() : openTransactionStart;
        return new ProducerEntry(
                producerId,
                header.producerEpoch(),
                kept,
                header.maxTimestampMs(),
                nowMs,
                open,
                coordinatorEpoch,
                false,
                latest);
    }

    /** See {@link ProducerState#before}. */
    ProducerEntry before(long offset) {
        List<RememberedBatch> kept =
                batches.stream().filter(batch -> batch.lastOffset() < offset).toList();
        return new ProducerEntry(
                producerId,
                epoch,
                kept,
                lastTimestampMs,
                lastSeenMs,
                -1,
                coordinatorEpoch,
                restarts,
                NumberedTransaction.NONE);
    }

    /** The state once the coordinator has admitted this transaction to the partition. */
    ProducerEntry admitted(long number) {
        return new ProducerEntry(
                producerId,
                epoch,
                batches,
                lastTimestampMs,
                lastSeenMs,
                openTransactionStart,
                coordinatorEpoch,
                restarts,
                new NumberedTransaction(number, -1));
    }

    /** The state after a control marker, which ends the transaction; a marker of a newer epoch removes the batches. */
    ProducerEntry ended(BatchHeader marker, int markerCoordinatorEpoch, long number, long nowMs) {
        List<RememberedBatch> kept = marker.producerEpoch() == epoch ? batches : List.of();
        return new ProducerEntry(
                producerId,
                marker.producerEpoch(),
                kept,
                marker.maxTimestampMs(),
                nowMs,
                -1,
                Math.max(coordinatorEpoch, markerCoordinatorEpoch),
                restarts || marker.producerEpoch() > epoch,
                number < 0 ? latest : new NumberedTransaction(number, marker.baseOffset()));
    }

    /**
     * Whether a marker belongs to another transaction than the open one: an earlier one, which has its marker since a
     * later one has started, or a later one if the marker of the open one was lost.
     */
    boolean ignoresMarker(short markerEpoch, long number) {
        return markerEpoch < epoch
                || (number >= 0 && latest.isOver(number))
                || (openTransactionStart >= 0 && markerEpoch > epoch + 1);
    }
}
