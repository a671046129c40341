package io.jofka.node.tier.upload;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.sim.SimulatedClock;
import org.junit.jupiter.api.Test;

class UploadThrottleTest {
    private static final long MIB = 1 << 20;

    /** The virtual time for sending 128 MiB. */
    private static long sendingMs(long rate, long backlog) {
        SimulatedClock clock = new SimulatedClock();
        UploadThrottle pace = new UploadThrottle(clock, rate, nanos -> clock.advanceMs(nanos / 1_000_000));
        pace.setBacklog(backlog);
        for (int i = 0; i <= 128; i++) {
            pace.beforeSending((int) MIB);
        }
        return clock.nanos() / 1_000_000;
    }

    @Test
    void aBacklogSpeedsUploadsUpToTheirRate() {
        assertThat(sendingMs(0, MIB), is(2_000L));
        assertThat(sendingMs(0, 512 * MIB), is(250L));
        assertThat(sendingMs(32 * MIB, 512 * MIB), is(4_000L));
    }

    @Test
    void aLowRateDoesNotStretchAPutUntilItTimesOut() {
        assertThat(sendingMs(1_000, MIB), is(8_000L));
    }
}
