package io.jofka.node.live.metrics;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskStateTest {
    @ParameterizedTest
    @CsvSource({"15, 100, OK", "14, 100, LOW", "5, 100, LOW", "4, 100, CRITICAL", "0, 0, UNKNOWN", "NaN, NaN, UNKNOWN"})
    void aDiskIsJudgedByItsFreeShare(double free, double total, DiskState expected) {
        assertThat(DiskState.of(free, total), is(expected));
    }
}
