package io.jofka.api;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParsedTimeTest {
    private static final long NOW_MS = Instant.parse("2026-01-31T12:00:00Z").toEpochMilli();

    @ParameterizedTest
    @CsvSource({
        "-5m, 2026-01-31T11:55:00Z",
        "-1h, 2026-01-31T11:00:00Z",
        "2 days ago, 2026-01-29T12:00:00Z",
        "-9999w, 1970-01-01T00:00:00Z",
        "2026-01-31, 2026-01-31T00:00:00Z",
        "31.01.2026, 2026-01-31T00:00:00Z",
        "2026-01-31t08:00:00.123456789z, 2026-01-31T08:00:00.123456789Z",
        "2026-01-31 08:00:00 +0100, 2026-01-31T07:00:00Z",
        "2026-01-31T08:00+01:00[Europe/Berlin], 2026-01-31T07:00:00Z",
        "2026-01-31T08:00Z[UTC], 2026-01-31T08:00:00Z",
        "1/31/2026 2:30 PM UTC, 2026-01-31T14:30:00Z",
        "2016-12-31T23:59:60Z, 2016-12-31T23:59:59Z",
        "+10000-01-01T00:00:00Z, +10000-01-01T00:00:00Z"
    })
    void aTextWithOneMeaningNeedsNoZone(String text, Instant expected) {
        assertThat(ParsedTime.instant(text, NOW_MS, null), is(Optional.of(expected)));
    }

    @Test
    void aTimeWithoutAnOffsetNeedsAZone() {
        String text = "2026-01-31T08:00:00";
        assertThat(ParsedTime.instant(text, NOW_MS, null), is(Optional.empty()));
        assertThat(
                ParsedTime.instant(text, NOW_MS, ZoneId.of("Europe/Berlin")),
                is(Optional.of(Instant.parse("2026-01-31T07:00:00Z"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1/2/2026", "31.01.26", "2026-02-30", "2026-01-31T08:00[Asia/Tokyo]", "6M", "5x", "-5", ""})
    void ambiguousAndInvalidTextIsNoTime(String text) {
        assertThat(ParsedTime.instant(text, NOW_MS, ZoneId.of("UTC")), is(Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({"2026-01-31, true", "2026-01-31 08:00+01, true", "31.01.2026, false", "2026-01-31 8:00 PM, false"})
    void valuesOfRecordsAreTimesOnlyInIso8601(String text, boolean isTime) {
        assertThat(ParsedTime.iso(text).isPresent(), is(isTime));
    }
}
