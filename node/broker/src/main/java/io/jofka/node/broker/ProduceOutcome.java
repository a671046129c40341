package io.jofka.node.broker;

import io.jofka.api.fault.Fault;
import java.util.List;

/** Outcome of a produce request. */
public sealed interface ProduceOutcome {
    /**
     * Acknowledged as requested. {@code logAppendTimeMs} is -1 unless the topic uses append time. A duplicate has the
     * offsets of the original.
     */
    record Appended(long baseOffset, long lastOffset, long logAppendTimeMs, long logStartOffset, boolean duplicate)
            implements ProduceOutcome {}

    /** Nothing was appended. {@code logStartOffset} is -1 unless this node is the leader. */
    record Rejected(Fault fault, String detail, List<RecordError> recordErrors, long logStartOffset)
            implements ProduceOutcome {
        public Rejected(Fault fault, String detail, List<RecordError> recordErrors) {
            this(fault, detail, recordErrors, -1);
        }

        public Rejected(Fault fault, String detail) {
            this(fault, detail, List.of());
        }
    }

    /** The records may or may not be in the log (timeout, shutdown or failed flush after the append). */
    record Unknown(Fault fault, String detail) implements ProduceOutcome {}

    /** An invalid record of the request; {@code batchIndex} counts records across all batches, from 0. */
    record RecordError(int batchIndex, String detail) {}
}
