package io.jofka.api;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {
    @ParameterizedTest
    @CsvSource({
        "retention.ms, 7d, 604800000",
        "retention.ms, 1.5 hours, 5400000",
        "retention.ms, -1, -1",
        "retention.ms, 6M, 6M",
        "log.retention.hours, 30d, 720",
        "log.retention.hours, 720, 720",
        "retention.ms, 1.000, 1.000",
        "retention.ms, 1GiB, 1GiB",
        "retention.bytes, 10GB, 10000000000",
        "segment.bytes, 16Mi, 16777216",
        "retention.bytes, 99999999999T, 99999999999T",
        "producer_byte_rate, 1k, 1024",
        "min.insync.replicas, 2m, 2m"
    })
    void unitsAreRemovedOnlyWhereTheyFit(String name, String given, String expected) {
        assertThat(Units.ofConfig(name, given), is(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, milliseconds",
        "log.retention.hours, hours",
        "segment.bytes, bytes",
        "leader.replication.throttled.rate, bytes",
        "min.insync.replicas,"
    })
    void aNameSaysItsUnit(String name, String unit) {
        assertThat(Units.unitOf(name), is(unit));
    }
}
