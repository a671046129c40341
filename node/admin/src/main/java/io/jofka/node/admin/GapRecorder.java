package io.jofka.node.admin;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.server.Platform;

/** Stores the gaps that this node has written in the metadata, where every node that counts records finds them. Thread-safe; blocks. */
final class GapRecorder {
    private static final System.Logger LOG = System.getLogger(GapRecorder.class.getName());
    private static final int TIMEOUT_MS = 5_000;

    private final Platform platform;

    GapRecorder(Platform platform) {
        this.platform = platform;
    }

    /** One at a time, since concurrent changes of a table reject each other. */
    synchronized void record(OffsetGaps.Gap gap) {
        try {
            Outcome<Long> outcome;
            do {
                outcome = attempt(gap);
            } while (outcome instanceof Outcome.Refused<Long> refused
                    && refused.fault() == Fault.PRECONDITION_FAILED
                    && platform.images().catchUp(TIMEOUT_MS));
            if (!(outcome instanceof Outcome.Ok<Long>)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Lag and counts may include the skipped offsets " + gap.start() + " to " + gap.end() + " of "
                                + gap.partition() + ": " + outcome);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private Outcome<Long> attempt(OffsetGaps.Gap gap) {
        long revision = platform.images().current().table(OffsetGaps.TABLE).revision();
        return platform.metadata()
                .tables()
                .change(OffsetGaps.TABLE, revision, gap.row(), TIMEOUT_MS)
                .join()
                .outcomes()
                .getFirst();
    }
}
