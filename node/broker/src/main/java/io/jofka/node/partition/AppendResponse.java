package io.jofka.node.partition;

import io.jofka.api.fault.Fault;
import java.util.Optional;

/** The leader's answer to one proposed append. */
public sealed interface AppendResponse {
    /** Stored and acknowledged as requested; {@code appendTimeMs} is -1 unless the topic uses append time. */
    record Done(long baseOffset, long lastOffset, long appendTimeMs, boolean duplicate) implements AppendResponse {}

    /** None of its records are or will be in the log. */
    record Rejected(Fault fault, String detail) implements AppendResponse {}

    /**
     * The records may or may not stay in the log.
     *
     * @param written where they are in this replica's log; empty if they are not known to be there
     */
    record Unknown(Fault fault, String detail, Optional<Done> written) implements AppendResponse {
        public Unknown(Fault fault, String detail) {
            this(fault, detail, Optional.empty());
        }
    }
}
