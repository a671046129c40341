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

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<OrphanedAppend> waiting = new ArrayList<>();
    /** Truncated here, since the new leader does not have them; another replica may still have them and lead next. */
    private final List<OrphanedAppend> cut = new ArrayList<>();

    private long cutNanos;

    void add(List<OrphanedAppend> appends) {
        waiting.addAll(appends);
    }

    /** Whether any caller still waits. */
    boolean any() {
        waiting.removeIf(append -> append.future().isDone());
        return !waiting.isEmpty() || someCut();
    }

    /** Whether any caller waits for confirmation that no replica has its records any more. */
    boolean someCut() {
        cut.removeIf(append -> append.future().isDone());
        return !cut.isEmpty();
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
    void cut(long offset, long nowNanos) {
        waiting.removeIf(append -> {
            boolean gone = append.lastOffset() >= offset;
            if (gone) {
                cut.add(append);
                cutNanos = nowNanos;
            }
            return gone;
        });
    }

    /** Called when another replica leads: it may have the records that this one truncated for the leader before. */
    void leaderChanged() {
        cut.forEach(OrphanedAppend::unknown);
        cut.clear();
    }

    /** Called when no electable replica has the truncated records. */
    void agreed() {
        cut.forEach(OrphanedAppend::refused);
        cut.clear();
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
                append.late();
            }
            return late;
        });
        if (nowNanos - cutNanos > (allFollow ? HANDOVER_NANOS : PATIENCE_NANOS)) {
            cut.forEach(OrphanedAppend::unknown);
            cut.clear();
        }
    }

    /** Called when this node can no longer learn the outcome. */
    void unknown() {
        waiting.forEach(OrphanedAppend::unknown);
        waiting.clear();
        cut.forEach(OrphanedAppend::unknown);
        cut.clear();
    }
}
