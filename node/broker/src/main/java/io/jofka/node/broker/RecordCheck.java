package io.jofka.node.broker;

import io.jofka.api.batch.RecordView;
import io.jofka.node.common.TopicPartition;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks the content of the records of one append at the leader, whoever built them, in the pass that validates their
 * structure. The retry of a stored batch is a duplicate even if it fails the check. An exception rejects the append.
 */
public interface RecordCheck {
    /** Asked for every append to any topic, so it must be quick. Thread-safe. */
    @FunctionalInterface
    interface Source {
        /**
         * Returns null if the topic needs no check.
         *
         * @param mayBlock whether this is the producer's own thread, on which a wait keeps its batches in order
         */
        @Nullable
        RecordCheck begin(TopicPartition partition, boolean mayBlock);
    }

    /** @param index counts across all batches; starts again at 0 if the batches are rebuilt */
    void record(int index, RecordView record);

    /** After the last record: why the batches must not be stored, or empty. */
    Optional<ProduceOutcome.Rejected> rejection();

    /** Called when the producer gets the refusal. Must not block. */
    void rejected();
}
