package io.jofka.sdk.produce;

import io.jofka.sdk.error.JofkaException;
import java.util.List;

/** The result of a request with a batch. */
sealed interface SendOutcome {
    /** {@code baseOffset} and {@code appendTimeMs} are -1 if unknown. */
    record Stored(long baseOffset, long appendTimeMs) implements SendOutcome {}

    /** Not stored; these batches take its place. */
    record Replaced(List<PendingBatch> batches) implements SendOutcome {}

    /** Rejected, not sent, or not answered; the exception says which. */
    record Failed(JofkaException why) implements SendOutcome {}
}
