package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.EarlierExpression;
import io.jofka.node.queues.proto.Pause;
import io.jofka.node.queues.proto.Schedule;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/** The times of a schedule. They follow from its expressions and pauses alone, so a change never alters the past, whether or not it has fired yet. */
public final class ScheduleTimes {
    /** Of pauses, and of earlier expressions. */
    public static final int MAX_HISTORY = 10;

    private ScheduleTimes() {}

    public static boolean isPaused(Schedule schedule) {
        return schedule.getPausesCount() > 0
                && schedule.getPausesList().getLast().getUntilMs() == 0;
    }

    /** Changes nothing if the schedule is in that state. */
    public static Schedule withPaused(Schedule schedule, boolean paused, long timeMs) {
        Schedule.Builder next = schedule.toBuilder();
        if (paused && !isPaused(schedule)) {
            if (schedule.getPausesCount() == MAX_HISTORY) {
                forgetUntil(next, schedule.getPauses(0).getUntilMs()).removePauses(0);
            }
            next.addPausesBuilder().setFromMs(timeMs);
        } else if (!paused && isPaused(schedule)) {
            next.getPausesBuilder(schedule.getPausesCount() - 1).setUntilMs(timeMs);
        }
        return next.build();
    }

    /** The present expression keeps the times up to {@code timeMs}. */
    public static Schedule withExpression(Schedule schedule, String cron, String zone, long timeMs) {
        if (schedule.getCron().equals(cron) && schedule.getZone().equals(zone)) {
            return schedule;
        }
        Schedule.Builder next = schedule.toBuilder();
        if (schedule.getEarlierCount() == MAX_HISTORY) {
            forgetUntil(next, schedule.getEarlier(0).getUntilMs()).removeEarlier(0);
        }
        return next.addEarlier(EarlierExpression.newBuilder()
                        .setCron(schedule.getCron())
                        .setZone(schedule.getZone())
                        .setUntilMs(timeMs))
                .setCron(cron)
                .setZone(zone)
                .build();
    }

    private static Schedule.Builder forgetUntil(Schedule.Builder schedule, long timeMs) {
        return schedule.setSinceMs(Math.max(schedule.getSinceMs(), timeMs)).setHasForgotten(true);
    }

    /**
     * The new id makes the coordinator forget the last time that has fired.
     *
     * @param reachedMs how far it had come. The times up to there do not count as missed
     */
    public static Schedule rewound(Schedule schedule, long newId, long toMs, long reachedMs) {
        return schedule.toBuilder()
                .setId(newId)
                .setRewoundMs(toMs)
                .setRepeatsUntilMs(Math.max(schedule.getRepeatsUntilMs(), reachedMs))
                .build();
    }

    /**
     * Maps a time to the next one of the schedule; to {@link Long#MAX_VALUE} if that lies in the present pause.
     *
     * @param parser gives the times of a schedule's expression and zone
     */
    static LongUnaryOperator dueTimes(Schedule schedule, Function<Schedule, LongUnaryOperator> parser) {
        LongUnaryOperator expressions = expressions(schedule, parser);
        return afterMs -> {
            long dueMs = expressions.applyAsLong(
                    Math.max(afterMs, Math.max(schedule.getSinceMs(), schedule.getRewoundMs())));
            for (Pause pause : schedule.getPausesList()) {
                if (dueMs > pause.getFromMs() && pause.getUntilMs() == 0) {
                    return Long.MAX_VALUE;
                } else if (dueMs > pause.getFromMs() && dueMs <= pause.getUntilMs()) {
                    dueMs = expressions.applyAsLong(pause.getUntilMs());
                }
            }
            return dueMs;
        };
    }

    private static LongUnaryOperator expressions(Schedule schedule, Function<Schedule, LongUnaryOperator> parser) {
        LongUnaryOperator present = parser.apply(schedule);
        List<EarlierExpression> earlier = schedule.getEarlierList();
        return afterMs -> {
            long fromMs = afterMs;
            for (EarlierExpression one : earlier) {
                if (fromMs < one.getUntilMs()) {
                    long dueMs = parser.apply(Schedule.newBuilder()
                                    .setCron(one.getCron())
                                    .setZone(one.getZone())
                                    .build())
                            .applyAsLong(fromMs);
                    if (dueMs <= one.getUntilMs()) {
                        return dueMs;
                    }
                    fromMs = one.getUntilMs();
                }
            }
            return present.applyAsLong(fromMs);
        };
    }
}
