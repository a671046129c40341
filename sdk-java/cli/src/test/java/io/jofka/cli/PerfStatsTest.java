package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import java.util.Map;
import org.junit.jupiter.api.Test;

class PerfStatsTest {
    private final PerfStats stats = new PerfStats(new Progress(System.err, false), 0);

    @Test
    void percentilesAreAtMostAHundredthTooHigh() {
        for (long micros = 1; micros <= 100_000; micros++) {
            stats.done(1, micros);
        }
        Map.of("p50Us", 50_000L, "p99Us", 99_000L, "p999Us", 99_900L, "mostUs", 100_000L)
                .forEach((name, exact) -> assertThat(
                        (Long) stats.result(true).get(name),
                        allOf(greaterThanOrEqualTo(exact), lessThanOrEqualTo(exact + exact / 100))));
    }

    @Test
    void takesEveryDuration() {
        stats.done(1, -5);
        stats.done(1, 0);
        stats.done(1, Long.MAX_VALUE);
        assertThat(stats.result(true), allOf(hasEntry("records", (Object) 3L), hasEntry("p50Us", (Object) 0L)));
        assertThat(stats.histogram(), allOf(containsString("66.7 %"), containsString("33.3 %")));
    }

    @Test
    void drawsABarForEachDoubling() {
        for (int i = 0; i < 30; i++) {
            stats.done(1, i < 10 ? 20 : 100);
        }
        assertThat(
                stats.histogram(),
                allOf(
                        containsString("31 us"),
                        containsString("33.3 %"),
                        containsString("127 us"),
                        containsString("66.7 %"),
                        containsString("p50 100 us")));
    }

    @Test
    void nothingIsNoFault() {
        assertThat(stats.histogram(), containsString("max 0 us"));
    }
}
