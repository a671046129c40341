package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.CopyEpochs;
import java.util.Optional;

/** What a leader answers without a write because its partition is, or is not, a {@linkplain CopyEpochs copy}. */
final class CopyRules {
    /** Retriable, because this leader may not know yet that the topic is promoted. */
    static final AppendResponse READ_ONLY =
            new AppendResponse.Rejected(Fault.LEADER_NOT_AVAILABLE, "The partition is a read-only copy.");

    /** No local transaction has records in a copy, and a rejection would make its coordinator retry for ever. */
    static final AppendResponse IGNORED_MARKER = new AppendResponse.Done(-1, -1, -1, true);

    private CopyRules() {}

    /** Why copied batches cannot be appended in this epoch to a log with this end. */
    static Optional<AppendResponse> rejection(LeaderEvent.Copied<?> copied, int epoch, long end) {
        if (!CopyEpochs.isCopy(epoch)) {
            return Optional.of(new AppendResponse.Rejected(Fault.POLICY_VIOLATION, "The partition is not a copy."));
        }
        long next = end;
        for (BatchHeader batch : copied.batches()) {
            if (batch.baseOffset() < next || batch.lastOffsetDelta() < 0) {
                return Optional.of(new AppendResponse.Rejected(
                        Fault.OFFSET_OUT_OF_RANGE,
                        "The batch at offset " + batch.baseOffset() + " does not continue the log at " + next + "."));
            }
            next = batch.nextOffset();
        }
        return Optional.empty();
    }
}
