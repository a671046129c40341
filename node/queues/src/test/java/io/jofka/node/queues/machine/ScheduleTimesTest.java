package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.node.queues.proto.Schedule;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ScheduleTimesTest {
    private static final Schedule NEW =
            Schedule.newBuilder().setSinceMs(15).setCron("10").build();

    /** The first four. An expression is a period in milliseconds. */
    private static List<Long> times(Schedule schedule) {
        LongUnaryOperator next = ScheduleTimes.dueTimes(schedule, one -> {
            long period = Long.parseLong(one.getCron());
            return ms -> ms / period * period + period;
        });
        return LongStream.iterate(next.applyAsLong(0), ms -> ms != Long.MAX_VALUE, next)
                .limit(4)
                .boxed()
                .toList();
    }

    private static Schedule pausedBetween(Schedule schedule, long fromMs, long untilMs) {
        return ScheduleTimes.withPaused(ScheduleTimes.withPaused(schedule, true, fromMs), false, untilMs);
    }

    @Test
    void onlyTheTimesOfPausesAreSkipped() {
        assertThat(times(pausedBetween(pausedBetween(NEW, 30, 52), 55, 70)), contains(20L, 30L, 80L, 90L));
    }

    @Test
    void aPauseEndsTheTimesAndASecondRequestKeepsItsStart() {
        Schedule paused = ScheduleTimes.withPaused(NEW, true, 35);
        assertThat(times(paused), contains(20L, 30L));
        assertThat(times(pausedBetween(paused, 45, 55)), contains(20L, 30L, 60L, 70L));
    }

    @Test
    void aSecondRewindGoesFurtherBackButNotBeforeTheStart() {
        Schedule rewound = ScheduleTimes.rewound(NEW, 1, 55, 70);
        assertThat(times(rewound).getFirst(), is(60L));
        assertThat(times(ScheduleTimes.rewound(rewound, 2, 5, 60)).getFirst(), is(20L));
    }

    @Test
    void theTimesOfAForgottenPauseStaySkipped() {
        Schedule schedule = NEW;
        for (int i = 0; i <= ScheduleTimes.MAX_HISTORY; i++) {
            schedule = pausedBetween(schedule, 20L * i + 15, 20L * i + 25);
        }
        assertThat(schedule.getPausesCount(), is(ScheduleTimes.MAX_HISTORY));
        assertThat(times(schedule), contains(30L, 50L, 70L, 90L));
    }

    @Test
    void eachExpressionKeepsTheTimesOfItsPeriod() {
        Schedule changed = ScheduleTimes.withExpression(ScheduleTimes.withExpression(NEW, "7", "", 30), "25", "", 40);
        assertThat(times(changed), contains(20L, 30L, 35L, 50L));
        assertThat(times(pausedBetween(changed, 25, 36)), contains(20L, 50L, 75L, 100L));
    }
}
