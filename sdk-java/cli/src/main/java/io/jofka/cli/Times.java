package io.jofka.cli;

import io.jofka.api.ParsedTime;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Applies the zone of this machine to the times that a user types. */
final class Times {
    static final String EXAMPLES = "a time such as 1h (ago), 2026-01-31, '2026-01-31 08:00' or 2026-01-31T08:00:00Z";

    private Times() {}

    /** Dates and times without an offset are in the zone of the clock. Empty if the text is no time. */
    static Optional<Instant> parse(String text, Clock clock) {
        return ParsedTime.instant(ParsedTime.signed(text), clock.millis(), clock.getZone());
    }

    /** For an inclusive upper bound: a date becomes its last millisecond, and other text stays. */
    static String endOfDay(String text) {
        return ParsedTime.isDate(text) ? text + " 23:59:59.999" : text;
    }

    /** Like {@link #normalized}, but leaves a time ago to the node. */
    static String keepingAgo(String text) {
        return ParsedTime.isAgo(text) ? ParsedTime.signed(text) : normalized(text);
    }

    /** A time as the node expects it; other text stays. */
    static String normalized(String position) {
        return parse(position, Clock.system(ZoneId.systemDefault()))
                .map(Instant::toString)
                .orElse(position);
    }
}
