package io.jofka.node.broker.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Appends that this node wrote as leader and did not acknowledge. Guarded by the {@link FollowerReplica} that owns
 * them.
 */
final class OrphanedAppends {
    /** How long a planned change of the leader may take on busy nodes. */
    static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long CONFIRM_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<OrphanedAppend> waiting = new ArrayList<>();
    /** Truncated here, since the new leader does not have them; another replica may still have them and lead next. */
    private final List<OrphanedAppend> truncated = new ArrayList<>();

    private long cutNanos;

    void add(List<OrphanedAppend> appends) {
        waiting.addAll(appends);
    }

    /** Whether any caller still waits. */
    boolean hasPending() {
        waiting.removeIf(append -> append.future().isDone());
        return !waiting.isEmpty() || hasTruncated();
    }

    /** Whether any caller waits for confirmation that no replica has its records any more. */
    boolean hasTruncated() {
        truncated.removeIf(append -> append.future().isDone());
        return !truncated.isEmpty();
    }

    /** Acknowledges everything below the high watermark. */
    void committed(long highWatermark, long logStart) {
        if (waiting.isEmpty()) {
            return;
        }
        waiting.removeIf(append -> {
            boolean committed = append.lastOffset() < highWatermark;
            if (committed) {
                append.committed(logStart);
            }
            return committed;
        });
    }

    /** Called when the log is truncated to the offset. */
    void onTruncation(long offset, long nowNanos) {
        waiting.removeIf(append -> {
            boolean gone = append.lastOffset() >= offset;
            if (gone) {
                truncated.add(append);
                cutNanos = nowNanos;
            }
            return gone;
        });
    }

    /** Called when another replica leads: it may have the records that this one truncated for the leader before. */
    void leaderChanged() {
        truncated.forEach(OrphanedAppend::completeUnknown);
        truncated.clear();
    }

    /** Called when no electable replica has the truncated records. */
    void rejectTruncated() {
        truncated.forEach(OrphanedAppend::rejected);
        truncated.clear();
    }

    /**
     * Ends waits past the deadline of the request. Waits for truncated records end earlier, since a replica may
     * not fetch from the new leader.
     *
     * @param allFollow whether no replica is known to have failed
     */
    void expire(long nowNanos, boolean allFollow) {
        waiting.removeIf(append -> {
            boolean late = nowNanos - append.deadlineNanos() >= 0;
            if (late) {
                append.completeTimedOut();
            }
            return late;
        });
        if (nowNanos - cutNanos > (allFollow ? HANDOVER_NANOS : CONFIRM_TIMEOUT_NANOS)) {
            truncated.forEach(OrphanedAppend::completeUnknown);
            truncated.clear();
        }
    }

    /** Called when this node can no longer learn the outcome. */
    void completeAllUnknown() {
        waiting.forEach(OrphanedAppend::completeUnknown);
        waiting.clear();
        truncated.forEach(OrphanedAppend::completeUnknown);
        truncated.clear();
    }
}
