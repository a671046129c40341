package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.queues.proto.ScheduleUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An expression is a period in milliseconds. */
class ScheduleTimesTest {
    private static final ScheduleTimes TIMES =
            new ScheduleTimes((cron, _) -> ms -> (ms / Long.parseLong(cron) + 1) * Long.parseLong(cron));
    private static final Schedule NEW = TIMES.set(Optional.empty(), every(10), 15);

    private static Schedule every(int period) {
        return Schedule.newBuilder()
                .setSinceMs(15)
                .setCron(Integer.toString(period))
                .build();
    }

    /** Fires all that is due, and adds the times; a repeat is negative. */
    private static Schedule fire(Schedule schedule, long nowMs, List<Long> times) {
        Schedule next = schedule;
        while (TIMES.nextMs(next) <= nowMs) {
            Schedule.Builder begun = TIMES.advance(next, nowMs, false);
            times.add(begun.getState().getPendingMs() * (begun.getState().getResentMs() > 0 ? -1 : 1));
            begun.getStateBuilder().clearPendingMs();
            next = begun.build();
        }
        return next;
    }

    private static Schedule fired(Schedule schedule, long nowMs) {
        return fire(schedule, nowMs, new ArrayList<>());
    }

    private static List<Long> times(Schedule schedule, long nowMs) {
        List<Long> times = new ArrayList<>();
        var _ = fire(schedule, nowMs, times);
        return times;
    }

    private static Schedule paused(Schedule schedule, boolean paused, long nowMs) {
        return TIMES.update(
                schedule, ScheduleUpdate.newBuilder().setPaused(paused).build(), nowMs);
    }

    private static Schedule pausedBetween(Schedule schedule, long fromMs, long untilMs) {
        return paused(paused(schedule, true, fromMs), false, untilMs);
    }

    private static Schedule rewound(Schedule schedule, long toMs, long nowMs) {
        return TIMES.update(
                schedule, ScheduleUpdate.newBuilder().setRewindToMs(toMs).build(), nowMs);
    }

    @Test
    void onlyTheTimesOfPausesAreSkipped() {
        assertThat(times(pausedBetween(pausedBetween(NEW, 30, 52), 55, 70), 90), contains(20L, 30L, 80L, 90L));
    }

    @Test
    void aPauseEndsTheTimesAndASecondRequestKeepsItsStart() {
        Schedule paused = paused(NEW, true, 35);

        assertThat(times(paused, 70), empty());
        assertThat(times(pausedBetween(paused, 45, 55), 70), contains(20L, 30L, 60L, 70L));
    }

    @Test
    void aSecondRewindGoesFurtherBackButNotBeforeTheStartAndRepeatsEachTimeOnce() {
        Schedule rewound = rewound(fired(NEW, 50), 35, 65);

        assertThat(times(rewound, 65), contains(-40L, -50L, 60L));
        assertThat(times(rewound(rewound(rewound, 5, 65), 25, 65), 65), contains(-20L, -30L, -40L, -50L, 60L));
    }

    @Test
    void eachExpressionKeepsTheTimesOfItsPeriod() {
        Schedule changed = TIMES.set(Optional.of(TIMES.set(Optional.of(NEW), every(7), 30)), every(25), 40);

        assertThat(times(changed, 75), contains(20L, 30L, 35L, 50L, 75L));
    }

    @Test
    void aTimeIsSkippedWhileTheLastJobIsUnfinished() {
        Schedule skipping = NEW.toBuilder().setSkipsWhileUnfinished(true).build();

        assertThat(times(TIMES.advance(skipping, 45, true).build(), 50), contains(50L));
        assertThat(TIMES.advance(NEW, 45, true).getState().getPendingMs(), is(20L));
    }

    @Test
    void aRestoreRepeatsTheLostTimesAcrossOneChangeAndNamesOthers() {
        Schedule saved = fired(NEW, 25);
        Schedule changed = fired(TIMES.set(Optional.of(saved), every(25), 45), 80);
        Schedule changedThrice = fired(pausedBetween(changed, 80, 110), 130);

        assertThat(times(TIMES.restore(saved, Optional.of(changed)), 80), contains(30L, 40L, 50L, 75L));
        assertThat(ScheduleTimes.unknownUntilMs(saved, changed), is(saved.getReachedMs()));
        assertThat(times(TIMES.restore(saved, Optional.of(changedThrice)), 130), contains(125L));
        assertThat(ScheduleTimes.unknownUntilMs(saved, changedThrice), is(110L));
    }

    @Test
    void aScheduleOfFormat2KeepsTheTimesThatItOwes() {
        Schedule.Builder old = every(25).toBuilder();
        old.addEarlierBuilder().setCron("10").setUntilMs(30);
        old.addEarlierBuilder().setCron("7").setUntilMs(45);
        old.addPausesBuilder().setFromMs(31).setUntilMs(36);
        ScheduleState state = ScheduleState.newBuilder().setLastMs(20).build();

        assertThat(times(EarlierSchedules.convert(old.build(), state), 75), contains(30L, 42L, 50L, 75L));
        old.addPausesBuilder().setFromMs(60);
        assertThat(
                times(paused(EarlierSchedules.convert(old.build(), state), false, 80), 100),
                contains(30L, 42L, 50L, 100L));
    }
}
