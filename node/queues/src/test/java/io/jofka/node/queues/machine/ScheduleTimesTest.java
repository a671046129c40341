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
    private static final Schedule NEW = Schedule.newBuilder().setSinceMs(15).build();

    /** The first four, of a schedule that is due every 10 ms. */
    private static List<Long> times(Schedule schedule) {
        LongUnaryOperator next = ScheduleTimes.dueTimes(schedule, ms -> ms / 10 * 10 + 10);
        return LongStream.iterate(next.applyAsLong(0), next).limit(4).boxed().toList();
    }

    private static Schedule pausedBetween(Schedule schedule, long fromMs, long untilMs) {
        return ScheduleTimes.withPaused(ScheduleTimes.withPaused(schedule, true, fromMs), false, untilMs);
    }

    @Test
    void onlyTheTimesOfPausesAreSkipped() {
        assertThat(times(pausedBetween(pausedBetween(NEW, 30, 52), 55, 70)), contains(20L, 30L, 80L, 90L));
    }

    @Test
    void nothingFiresDuringAPauseAndASecondRequestKeepsItsStart() {
        Schedule paused = ScheduleTimes.withPaused(NEW, true, 35);
        assertThat(times(paused).getFirst(), is(Long.MAX_VALUE));
        assertThat(times(pausedBetween(paused, 45, 55)), contains(20L, 30L, 60L, 70L));
    }

    @Test
    void aSecondRewindGoesFurtherBackButNotBeforeTheStart() {
        Schedule rewound = ScheduleTimes.rewound(NEW, 1, 55);
        assertThat(times(rewound).getFirst(), is(60L));
        assertThat(times(ScheduleTimes.rewound(rewound, 2, 5)).getFirst(), is(20L));
    }

    @Test
    void theTimesOfAForgottenPauseStaySkipped() {
        Schedule schedule = NEW;
        for (int i = 0; i <= ScheduleTimes.MAX_PAUSES; i++) {
            schedule = pausedBetween(schedule, 20L * i + 15, 20L * i + 25);
        }
        assertThat(schedule.getPausesCount(), is(ScheduleTimes.MAX_PAUSES));
        assertThat(times(schedule), contains(30L, 50L, 70L, 90L));
    }
}
