package io.jofka.node.metadata;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import java.util.List;

/**
 * The result of a command: records to commit together, and the answer to return once they are committed.
 *
 * @param unfinished whether the command changes more than one batch of the metadata log may hold: it is decided again
 *     on the image that these records produce, and answered when it is finished
 */
public record Decision<A>(List<MetadataRecord> records, A response, boolean unfinished) {
    public Decision(List<MetadataRecord> records, A response) {
        this(records, response, false);
    }

    /** The command changes nothing. */
    public static <V> Decision<Outcome<V>> rejected(Fault fault, String detail) {
        return new Decision<>(List.of(), Outcome.rejected(fault, detail));
    }
}
