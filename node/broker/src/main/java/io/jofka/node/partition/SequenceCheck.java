package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import org.jspecify.annotations.Nullable;

/** Result of checking the sequence numbers of a producer's batch (KIP-98, KIP-360). */
sealed interface SequenceCheck {
    /** The batch is the next one. */
    record InSequence() implements SequenceCheck {}

    /** The batch is already in the log. */
    record Duplicate(RememberedBatch original) implements SequenceCheck {}

    record Rejected(Fault fault, String detail) implements SequenceCheck {}

    SequenceCheck IN_SEQUENCE = new InSequence();

    /**
     * Checks a data batch against the known state of its producer.
     *
     * <p>Follows Kafka 4's ProducerAppendInfo: an unknown producer may start with any sequence (its state may have
     * expired or been lost with deleted records, KIP-360); a new epoch starts at 0; 0 follows 2^31 - 1. There are two
     * differences. A batch older than the five remembered ones is answered with {@code DUPLICATE_SEQUENCE}, which
     * the SDK treats as success without offsets. That is safe only if five are remembered: a producer with at most five
     * batches in flight cannot have a sixth outstanding. With fewer, the batch may never have been stored, and the
     * answer is {@code SEQUENCE_GAP}. And a producer counts as unknown if only a marker of it is left in the log (its
     * records were deleted).
     *
     * @param allProducersKnown whether every producer that ever wrote to the partition is known
     */
    static SequenceCheck of(
            @Nullable ProducerEntry known, BatchHeader header, boolean allProducersKnown, FirstSequence start) {
        boolean any = start == FirstSequence.ANY || (start == FirstSequence.ANY_IF_FORGOTTEN && !allProducersKnown);
        if (known == null) {
            return any || header.baseSequence() == 0
                    ? IN_SEQUENCE
                    : new Rejected(
                            Fault.SEQUENCE_GAP,
                            "Producer " + header.producerId() + " started with sequence " + header.baseSequence()
                                    + "; expected 0.");
        }
        if (header.producerEpoch() < known.epoch()) {
            return new Rejected(
                    Fault.FENCED_PRODUCER,
                    "Producer " + header.producerId() + " is at epoch " + known.epoch() + "; the batch has epoch "
                            + header.producerEpoch() + ".");
        }
        RememberedBatch original = known.duplicateOf(header);
        if (original != null) {
            return new Duplicate(original);
        }
        int first = header.baseSequence();
        if (header.producerEpoch() > known.epoch()) {
            return first == 0
                    ? IN_SEQUENCE
                    : new Rejected(
                            Fault.SEQUENCE_GAP,
                            "Producer " + header.producerId() + " started epoch " + header.producerEpoch()
                                    + " with sequence " + first + "; expected 0.");
        }
        if (any && !known.hasSequence()) {
            return IN_SEQUENCE;
        }
        int expected = after(known.lastSequence());
        if (first == expected) {
            return IN_SEQUENCE;
        }
        if (known.batches().size() == ProducerEntry.MAX_RETAINED_BATCHES
                && before(header.lastSequence(), known.batches().getFirst().firstSequence())) {
            return new Rejected(
                    Fault.DUPLICATE_SEQUENCE,
                    "Sequences " + first + " to " + header.lastSequence() + " of producer " + header.producerId()
                            + " are already stored, but their offsets are no longer known.");
        }
        return new Rejected(
                Fault.SEQUENCE_GAP,
                "Producer " + header.producerId() + " sent sequence " + first + "; expected " + expected + ".");
    }

    /** The next sequence; 0 follows 2^31 - 1, and -1 (none yet). */
    private static int after(int sequence) {
        return sequence == Integer.MAX_VALUE ? 0 : sequence + 1;
    }

    /** Whether {@code a} precedes {@code b} in the circle of 2^31 sequences, by less than half of it. */
    private static boolean before(int a, int b) {
        int distance = (b - a) & Integer.MAX_VALUE;
        return distance > 0 && distance < 1 << 30;
    }
}
