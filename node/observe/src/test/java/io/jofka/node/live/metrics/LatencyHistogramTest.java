package io.jofka.node.live.metrics;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.closeTo;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LatencyHistogramTest {
    private final LatencyHistogram latencies = new LatencyHistogram();

    private void add(int count, double ms) {
        for (int i = 0; i < count; i++) {
            latencies.add((long) (ms * TimeUnit.MILLISECONDS.toNanos(1)));
        }
    }

    @Test
    void bucketsRiseWithTheTimeAndNeverEnd() {
        int last = 0;
        for (long micros = 0; micros < 10_000_000_000L; micros = micros * 9 / 8 + 1) {
            int bucket = LatencyHistogram.bucket(micros);
            assertThat(bucket, greaterThanOrEqualTo(last));
            last = bucket;
        }
        latencies.add(Long.MAX_VALUE);
    }

    @Test
    void quantilesAreRightWithinAnEighth() {
        add(98, 2);
        add(2, 300);
        List<Integer> one = latencies.take();
        assertThat(LatencyHistogram.quantileMs(one, 0.5), closeTo(2, 0.25));
        assertThat(LatencyHistogram.quantileMs(one, 0.99), closeTo(300, 38));
        assertThat(latencies.take(), is(empty()));
        assertThat(LatencyHistogram.quantileMs(List.of(), 0.99), is(-1.0));
    }

    @Test
    void thoseOfSeveralNodesAddUp() {
        add(1, 1);
        List<Integer> one = latencies.take();
        add(3, 100);
        List<Integer> other = latencies.take();
        assertThat(LatencyHistogram.quantileMs(LatencyHistogram.sum(one, other), 0.5), closeTo(100, 13));
        assertThat(LatencyHistogram.quantileMs(LatencyHistogram.sum(other, one), 0.25), closeTo(1, 0.2));
    }
}
