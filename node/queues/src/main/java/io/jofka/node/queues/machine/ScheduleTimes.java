package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Pause;
import io.jofka.node.queues.proto.Schedule;
import java.util.function.LongUnaryOperator;

/** How pauses and rewinds change the times of a schedule. */
public final class ScheduleTimes {
    static final int MAX_PAUSES = 10;

    private ScheduleTimes() {}

    public static boolean isPaused(Schedule schedule) {
        return schedule.getPausesCount() > 0
                && schedule.getPausesList().getLast().getUntilMs() == 0;
    }

    /** Changes nothing if the schedule is in that state. */
    public static Schedule withPaused(Schedule schedule, boolean paused, long timeMs) {
        Schedule.Builder next = schedule.toBuilder();
        if (paused && !isPaused(schedule)) {
            if (schedule.getPausesCount() == MAX_PAUSES) {
                // no rewind may reach the times of a forgotten pause
                next.setSinceMs(Math.max(
                                schedule.getSinceMs(), schedule.getPauses(0).getUntilMs()))
                        .removePauses(0);
            }
            next.addPausesBuilder().setFromMs(timeMs);
        } else if (!paused && isPaused(schedule)) {
            next.getPausesBuilder(schedule.getPausesCount() - 1).setUntilMs(timeMs);
        }
        return next.build();
    }

    /** The new id makes the coordinator forget the last time that has fired. */
    public static Schedule rewound(Schedule schedule, long newId, long toMs) {
        return schedule.toBuilder().setId(newId).setRewoundMs(toMs).build();
    }

    /** Maps a time to the next one that fires; to {@link Long#MAX_VALUE} while the schedule is paused. */
    static LongUnaryOperator dueTimes(Schedule schedule, LongUnaryOperator expression) {
        if (isPaused(schedule)) {
            return _ -> Long.MAX_VALUE;
        }
        return afterMs -> {
            long dueMs =
                    expression.applyAsLong(Math.max(afterMs, Math.max(schedule.getSinceMs(), schedule.getRewoundMs())));
            for (Pause pause : schedule.getPausesList()) {
                if (dueMs > pause.getFromMs() && dueMs <= pause.getUntilMs()) {
                    dueMs = expression.applyAsLong(pause.getUntilMs());
                }
            }
            return dueMs;
        };
    }
}
