package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicLimitsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "8, 604800000, delete, true",
        "8, 604800000, 'compact,delete', true",
        "6, 604800000, delete, false",
        "8, -1, delete, false",
        "8, 604800000, compact, false"
    })
    void aRecordExpiresOnlyWhereRetentionDeletes(int days, String retention, String policy, boolean expected) {
        TopicLimits limits = new TopicLimits(() -> Map.of("retention.ms", retention, "cleanup.policy", policy), NOW);
        assertThat(limits.hasExpired(NOW.minus(Duration.ofDays(days))), is(expected));
    }
}
