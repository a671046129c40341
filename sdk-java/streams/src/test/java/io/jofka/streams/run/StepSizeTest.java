package io.jofka.streams.run;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StepSizeTest {
    private final StepSize size = new StepSize();

    @Test
    void idleStepsDoNotIncreaseIt() {
        for (int i = 0; i < 10; i++) {
            size.adjust(false, 0);
        }
        assertThat(size.records(), is(1));
    }

    @Test
    void fastRecordsIncreaseItAndOneSlowStepResetsIt() {
        for (int i = 0; i < 10; i++) {
            size.adjust(true, 0);
        }
        assertThat(size.records(), is(20));
        size.adjust(false, Duration.ofMillis(11).toNanos());
        assertThat(size.records(), is(1));
    }
}
