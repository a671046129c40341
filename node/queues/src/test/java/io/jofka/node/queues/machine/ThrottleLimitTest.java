package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.queues.proto.Offset;
import org.junit.jupiter.api.Test;

class ThrottleLimitTest {
    private static final long NEXT_DAY = ThrottleLimit.LIMIT_MS + 1;

    private final ThrottleLimit limit = new ThrottleLimit();

    private static Offset at(long offset) {
        return Offset.newBuilder().setOffset(offset).build();
    }

    @Test
    void anEndpointThatAcceptsNothingForADayUsesUpAttemptsUntilItRecovers() {
        assertThat(limit.countsAsAttempt(at(0), 0), is(false));
        assertThat(limit.countsAsAttempt(at(1), NEXT_DAY - 1), is(false));
        assertThat(limit.countsAsAttempt(at(2), NEXT_DAY), is(true));
        limit.accepted(at(0));
        assertThat(limit.countsAsAttempt(at(2), NEXT_DAY), is(false));
    }

    @Test
    void aRecordThatIsAlwaysThrottledUsesUpOnlyItsOwnAttempts() {
        assertThat(limit.countsAsAttempt(at(0), 0), is(false));
        limit.accepted(at(1));
        assertThat(limit.countsAsAttempt(at(0), NEXT_DAY), is(true));
        assertThat(limit.countsAsAttempt(at(2), NEXT_DAY), is(false));
    }
}
