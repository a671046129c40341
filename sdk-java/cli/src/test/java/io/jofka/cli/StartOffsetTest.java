package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.cli.StartOffset.Span;
import io.jofka.sdk.TopicPartition;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartOffsetTest {
    private static final Map<TopicPartition, Span> SPANS =
            Map.of(new TopicPartition("t", 0), new Span(10, 20), new TopicPartition("t", 1), new Span(0, 300));

    @ParameterizedTest
    @CsvSource({
        "15, 15",
        "300, 300",
        "0, 0",
        "earliest, earliest",
        "-5, -5",
        "1767225600000, 2026-01-01T00:00:00Z",
        "2026-01-01T00:00:00Z, 2026-01-01T00:00:00Z",
        "31.01.2026 08:00Z, 2026-01-31T08:00:00Z",
    })
    void aNumberIsAnOffsetWhereThereIsOneAndElseATime(String text, String found) {
        assertThat(StartOffset.of(text).within(SPANS).text(), is(found));
    }

    @ParameterizedTest
    @ValueSource(strings = {"301", "1767225600"})
    void anOffsetThatNoPartitionHasIsRefused(String text) {
        IllegalArgumentException rejected = assertThrows(
                IllegalArgumentException.class, () -> StartOffset.of(text).within(SPANS));
        assertThat(rejected.getMessage(), containsString("offset " + text + " does not exist"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "1.5", "2026-02-31", "01/02/2026", "31.01.26"})
    void whatIsNoPlaceIsRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> StartOffset.of(text));
    }
}
