package io.jofka.tests.bench;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    private final WarmUp rule = WarmUp.atMost(8);

    private static List<WarmUp.Slice> slices(double compilerSeconds, double... rates) {
        return DoubleStream.of(rates)
                .mapToObj(rate -> new WarmUp.Slice(1, rate, compilerSeconds))
                .toList();
    }

    @Test
    void aRateIsLevelWhenTwoWindowsAgreeDespiteOutliers() {
        assertThat(rule.isOver(slices(0, 100, 100, 100, 100, 100)), is(false));
        assertThat(rule.isLevel(slices(0, 100, 10, 100, 104, 300, 104)), is(true));
    }

    @Test
    void aRisingRateIsNotLevel() {
        assertThat(rule.isOver(slices(0, 100, 100, 100, 106, 106, 106)), is(false));
    }

    @Test
    void aPlateauDoesNotCountWhileTheCompilersWorkOrBeforeTheMinimum() {
        assertThat(rule.isOver(slices(0.2, 100, 100, 100, 100, 100, 100)), is(false));
        assertThat(new WarmUp(7, 8).isOver(slices(0, 100, 100, 100, 100, 100, 100)), is(false));
    }

    @Test
    void theCapEndsAWarmUpThatIsNotLevel() {
        List<WarmUp.Slice> rising = slices(0, 1, 2, 3, 4, 5, 6, 7, 8);
        assertThat(rule.isOver(rising), is(true));
        assertThat(rule.isLevel(rising), is(false));
    }
}
