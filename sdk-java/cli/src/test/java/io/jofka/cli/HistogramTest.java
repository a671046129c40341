package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import org.junit.jupiter.api.Test;

class HistogramTest {
    private final Histogram histogram = new Histogram();

    @Test
    void percentilesAreAtMostASixteenthTooHigh() {
        for (long micros = 1; micros <= 100_000; micros++) {
            histogram.add(micros);
        }
        for (double share : new double[] {0.001, 0.5, 0.9, 0.99, 1}) {
            long exact = (long) (100_000 * share);
            assertThat(
                    histogram.percentile(share),
                    allOf(greaterThanOrEqualTo(exact), lessThanOrEqualTo(exact + exact / 16)));
        }
    }

    @Test
    void takesEveryDuration() {
        histogram.add(-5);
        histogram.add(0);
        histogram.add(Long.MAX_VALUE);
        assertThat(histogram.count(), is(3L));
        assertThat(histogram.percentile(0.5), is(0L));
        assertThat(histogram.percentile(1), is(Long.MAX_VALUE));
    }

    @Test
    void drawsABarForEachDoubling() {
        for (int i = 0; i < 30; i++) {
            histogram.add(i < 10 ? 20 : 100);
        }
        assertThat(histogram.render(), containsString("33.3 %"));
        assertThat(histogram.render(), containsString("66.7 %"));
        assertThat(histogram.render(), containsString("p50 103 us"));
    }

    @Test
    void nothingIsNoFault() {
        assertThat(histogram.render(), containsString("max 0 us"));
    }
}
