package io.jofka.sdk.consume;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FetchSizeTest {
    private static final int MOST = 4 << 20;

    private final FetchSize size = new FetchSize(MOST, Duration.ofSeconds(2));

    private static long ms(int millis) {
        return Duration.ofMillis(millis).toNanos();
    }

    @Test
    void answersThatTakeLongAreHalvedUntilTheyDoNot() {
        size.onResponse(MOST, ms(8_000));
        size.onResponse(MOST / 2, ms(4_000));
        assertThat(size.bytes(), is(MOST / 4));
        size.onResponse(MOST / 4, ms(2_000));
        assertThat(size.bytes(), is(MOST / 4));
    }

    @Test
    void anAnswerThatWasHeldBackIsNotSlow() {
        size.onResponse(100, ms(2_100));
        assertThat(size.bytes(), is(MOST));
    }

    @Test
    void largeAnswersThatComeFastMakeItGrowAgain() {
        size.onFailure();
        size.onFailure();
        size.onResponse(100, ms(10));
        assertThat("a small one proves nothing", size.bytes(), is(MOST / 4));
        size.onResponse(MOST / 4, ms(10));
        size.onResponse(MOST / 2, ms(10));
        size.onResponse(MOST, ms(10));
        assertThat(size.bytes(), is(MOST));
    }

    @Test
    void itNeverBecomesNothing() {
        for (int i = 0; i < 100; i++) {
            size.onFailure();
        }
        assertThat(size.bytes(), is(64 << 10));
    }
}
