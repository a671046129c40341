package io.jofka.node.demo;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.api.Test;

class DemoCheckTest {
    private final DemoCheck check = new DemoCheck();

    @Test
    void aRecordIsFoundWhicheverOfBothIsToldFirst() {
        check.acknowledged(0, 5, 17);
        check.read(0, 5, 17);
        check.read(1, 5, 18);
        check.acknowledged(1, 5, 18);
        assertThat(check.checked(), is(2L));
        assertThat(check.lost(), is(0L));
    }

    @Test
    void anotherRecordAtTheOffsetMeansThatTheAcknowledgedOneIsLost() {
        check.acknowledged(0, 5, 17);
        check.acknowledged(0, 6, 18);
        check.read(0, 5, 18);
        check.read(0, 6, -1);
        assertThat(check.checked(), is(2L));
        assertThat(check.lost(), is(2L));
    }

    @Test
    void whatIsReadTwiceIsCheckedOnce() {
        check.acknowledged(0, 5, 17);
        check.read(0, 5, 17);
        check.read(0, 5, 17);
        assertThat(check.checked(), is(1L));
    }

    @Test
    void whatIsForgottenIsNotTakenForLost() {
        for (int i = 0; i < 250_000; i++) {
            check.acknowledged(0, i, i);
        }
        check.read(0, 1, 1);
        check.read(0, 249_999, 249_999);
        assertThat(check.checked(), is(1L));
        assertThat(check.lost(), is(0L));
    }
}
