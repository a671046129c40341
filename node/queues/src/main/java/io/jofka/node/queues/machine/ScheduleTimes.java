package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Backlog;
import io.jofka.node.queues.proto.BacklogOrBuilder;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleOrBuilder;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.queues.proto.ScheduleUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * Which times a schedule produces. It knows only its present expression, so a change moves the times that it still owes to its backlog.
 *
 * @param parser gives the function from a time to the next due time of an expression in a zone, or to {@link Long#MAX_VALUE}
 */
public record ScheduleTimes(BiFunction<String, String, LongUnaryOperator> parser) {
    public static final int MAX_BACKLOG = 100;

    private static final int MAX_SKIPPED_IN_A_STEP = 200;

    /** The time of the next record; {@link Long#MAX_VALUE} if there is none. */
    long nextMs(Schedule schedule) {
        if (schedule.getState().getPendingMs() > 0) {
            return schedule.getState().getPendingMs();
        }
        return schedule.getPaused()
                ? Long.MAX_VALUE
                : firstMs(owed(schedule.getBacklogList())
                        .findFirst()
                        .orElseGet(() -> present(schedule, 0).build()));
    }

    private long firstMs(BacklogOrBuilder times) {
        return parser.apply(times.getCron(), times.getZone()).applyAsLong(times.getAfterMs());
    }

    private Stream<Backlog> owed(List<Backlog> backlog) {
        return backlog.stream()
                .filter(times -> times.getAfterMs() < times.getUntilMs() && firstMs(times) <= times.getUntilMs());
    }

    /** The times of the present expression that it has not reached. */
    private static Backlog.Builder present(ScheduleOrBuilder schedule, long untilMs) {
        return Backlog.newBuilder()
                .setCron(schedule.getCron())
                .setZone(schedule.getZone())
                .setAfterMs(schedule.getReachedMs())
                .setUntilMs(untilMs)
                .setSkipsMissed(schedule.getSkipsMissed());
    }

    private Schedule.Builder withBacklog(Schedule.Builder schedule, List<Backlog> backlog) {
        return schedule.clearBacklog().addAllBacklog(owed(backlog).toList());
    }

    /** Makes the next time pending, or skips some. Call it when that time has come. */
    Schedule.Builder advance(Schedule schedule, long nowMs, boolean hasUnfinishedJob) {
        Schedule.Builder next = withBacklog(schedule.toBuilder(), schedule.getBacklogList());
        boolean isPresent = next.getBacklogCount() == 0;
        boolean isRewound = !isPresent && next.getBacklog(0).getResentMs() > 0;
        if (schedule.getSkipsWhileUnfinished() && hasUnfinishedJob && !isRewound) {
            return isPresent ? next.setReachedMs(nowMs) : next.removeBacklog(0);
        }
        Backlog.Builder times = isPresent ? present(schedule, nowMs) : next.getBacklogBuilder(0);
        boolean skips = true;
        for (int i = 0; skips && i < MAX_SKIPPED_IN_A_STEP; i++) {
            times.setAfterMs(firstMs(times));
            skips = times.getSkipsMissed() && firstMs(times) <= times.getUntilMs();
        }
        next.getStateBuilder().setPendingMs(skips ? 0 : times.getAfterMs()).setResentMs(times.getResentMs());
        return isPresent ? next.setReachedMs(times.getAfterMs()) : next;
    }

    /** @param wanted replaces all but the progress and the start of a schedule that has begun */
    Schedule set(Optional<Schedule> before, Schedule wanted, long nowMs) {
        Schedule old = before.filter(one -> one.getSinceMs() <= nowMs).orElse(null);
        boolean paused = wanted.hasPaused()
                ? wanted.getPaused()
                : before.map(Schedule::getPaused).orElse(false);
        Schedule.Builder next = wanted.toBuilder().setPaused(paused).setChangedMs(nowMs);
        if (old == null) {
            return next.setReachedMs(wanted.getSinceMs())
                    .setState(ScheduleState.getDefaultInstance())
                    .build();
        }
        next.setSinceMs(old.getSinceMs())
                .setReachedMs(old.getReachedMs())
                .addAllBacklog(old.getBacklogList())
                .setTimesChangedMs(old.getTimesChangedMs())
                .setTimesChanges(old.getTimesChanges())
                .setState(old.getState());
        return changed(old, next, nowMs);
    }

    Schedule update(Schedule old, ScheduleUpdate update, long nowMs) {
        Schedule changed = update.hasPaused()
                ? changed(old, old.toBuilder().setPaused(update.getPaused()).setChangedMs(nowMs), nowMs)
                : old;
        if (!update.hasRewindToMs()) {
            return changed;
        }
        // the times that it still owes are not repeated
        long pendingMs = changed.getState().getPendingMs();
        long untilMs = owed(changed.getBacklogList())
                .mapToLong(Backlog::getAfterMs)
                .reduce(pendingMs > 0 ? pendingMs - 1 : Math.min(nowMs, changed.getReachedMs()), Math::min);
        Backlog repeat = present(changed, untilMs)
                .setAfterMs(Math.max(update.getRewindToMs(), changed.getSinceMs()))
                .setSkipsMissed(false)
                .setResentMs(nowMs)
                .build();
        return withBacklog(
                        changed.toBuilder(),
                        Stream.concat(Stream.of(repeat), changed.getBacklogList().stream())
                                .toList())
                .build();
    }

    /** A change never alters the past, whether or not that has fired yet. */
    private Schedule changed(Schedule old, Schedule.Builder next, long nowMs) {
        if (old.getCron().equals(next.getCron())
                && old.getZone().equals(next.getZone())
                && old.getPaused() == next.getPaused()) {
            return next.build();
        }
        List<Backlog> backlog = new ArrayList<>(old.getBacklogList());
        if (!old.getPaused()) {
            backlog.add(present(old, nowMs).build());
        }
        return withBacklog(next, backlog)
                .setReachedMs(Math.max(old.getReachedMs(), nowMs))
                .setTimesChangedMs(nowMs)
                .setTimesChanges(old.getTimesChanges() + 1)
                .build();
    }

    /** Whether a restore replaces the definition of the cluster by the saved one. */
    public static boolean replaces(Schedule saved, Optional<Schedule> live) {
        return !saved.getCron().isEmpty()
                && live.map(one -> saved.getChangedMs() > one.getChangedMs()).orElse(true);
    }

    /** From when on the schedule in the cluster has had its present times, as far as a restore needs to know. */
    private static long unchangedSinceMs(Schedule saved, Schedule live) {
        return Math.max(saved.getReachedMs(), Math.max(live.getSinceMs(), live.getTimesChangedMs()));
    }

    private static boolean isOneChangeBehind(Schedule saved, Schedule live) {
        return !saved.getCron().isEmpty()
                && saved.getSinceMs() == live.getSinceMs()
                && live.getTimesChanges() <= saved.getTimesChanges() + 1;
    }

    /** A restore cannot repeat the times after the saved ones up to this one, since the schedule has had others in between. */
    public static long unknownUntilMs(Schedule saved, Schedule live) {
        return replaces(saved, Optional.of(live)) || isOneChangeBehind(saved, live)
                ? saved.getReachedMs()
                : unchangedSinceMs(saved, live);
    }

    /**
     * Continues after the last record that a restored topic has. The newer definition stays.
     *
     * @param saved only its name and its progress, if the backup lacks it
     */
    Schedule restore(Schedule saved, Optional<Schedule> live) {
        // the next epoch fences a record that is still on its way
        ScheduleState.Builder state =
                live.map(Schedule::getState).orElse(ScheduleState.getDefaultInstance()).toBuilder()
                        .setLastMs(saved.getState().getLastMs())
                        .setPendingMs(saved.getState().getPendingMs())
                        .setResentMs(saved.getState().getResentMs())
                        .setPartition(saved.getState().getPartition())
                        .setLastJob(saved.getState().getLastJob());
        state.setEpoch(state.getEpoch() + 1);
        if (replaces(saved, live)) {
            return saved.toBuilder().setState(state).build();
        }
        Schedule now = live.orElseThrow();
        long unchangedMs = unchangedSinceMs(saved, now);
        List<Backlog> backlog = new ArrayList<>(saved.getBacklogList());
        if (isOneChangeBehind(saved, now) && !saved.getPaused()) {
            backlog.add(present(saved, unchangedMs).setSkipsMissed(false).build());
        }
        if (!now.getPaused()) {
            backlog.add(present(now, now.getReachedMs())
                    .setAfterMs(unchangedMs)
                    .setSkipsMissed(false)
                    .build());
        }
        return withBacklog(now.toBuilder(), backlog)
                .setReachedMs(Math.max(unchangedMs, now.getReachedMs()))
                .setState(state)
                .build();
    }
}
