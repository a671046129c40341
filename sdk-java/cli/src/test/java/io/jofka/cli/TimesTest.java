package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimesTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-01-31T12:00:00Z"), ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource({
        "1h, 2026-01-31T11:00:00Z",
        "-90m, 2026-01-31T10:30:00Z",
        "2 days ago, 2026-01-29T12:00:00Z",
        "2026-01-31T08:00:00+0100, 2026-01-31T07:00:00Z",
        "2026-01-31 08:00:00+02, 2026-01-31T06:00:00Z",
        "2026-01-31,  2026-01-30T23:00:00Z",
        "2026-07-01 08:00, 2026-07-01T06:00:00Z",
        "2026-01-31T08:00:00-01:00, 2026-01-31T09:00:00Z"
    })
    void timesAreReadInTheLocalZone(String typed, Instant expected) {
        assertThat(Times.parse(typed, CLOCK), is(Optional.of(expected)));
    }
}
