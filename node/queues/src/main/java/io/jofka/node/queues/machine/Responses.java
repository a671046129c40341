package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Attempt;
import java.util.Set;

/** What the status of a webhook's response means. The status 0 stands for no response. */
public final class Responses {
    private static final Set<Integer> BAD_RECORD = Set.of(400, 409, 413, 415, 422);

    private Responses() {}

    /** The endpoint wants no more requests. */
    public static boolean isGone(int status) {
        return status == 410;
    }

    /** The endpoint works, but not for this record. */
    public static boolean rejectsRecord(int status) {
        return BAD_RECORD.contains(status);
    }

    static boolean isServerFailure(int status) {
        return status == 0 || status >= 500;
    }

    static boolean asksToSlowDown(Attempt attempt) {
        int status = attempt.getStatus();
        return status == 429 || (attempt.getRetryAfterMs() > 0 && !rejectsRecord(status) && !isGone(status));
    }
}
