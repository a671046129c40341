package io.jofka.cli;

import io.jofka.api.Units;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a time as people type it. */
final class Times {
    static final String EXAMPLES = "a time such as 1h (ago), 2026-01-31, '2026-01-31 08:00' or 2026-01-31T08:00:00Z";

    private static final Pattern AGO = Pattern.compile("-?(\\d[\\d.]* ?[a-z]+)( ago)?");

    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private Times() {}

    /** Dates and times without an offset are in the zone of the clock. Empty if the text is no time. */
    static Optional<Instant> parse(String text, Clock clock) {
        try {
            Matcher ago = AGO.matcher(text);
            if (ago.matches()) {
                return Optional.of(Instant.ofEpochMilli(Math.max(0, clock.millis() - Units.durationMs(ago.group(1)))));
            }
            if (DATE.matcher(text).matches()) {
                return Optional.of(
                        LocalDate.parse(text).atStartOfDay(clock.getZone()).toInstant());
            }
            TemporalAccessor time = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                    text.replaceFirst(" ", "T")
                            .replaceFirst("(?<=:\\d\\d(\\.\\d{1,9})?) ?([-+]\\d\\d)(\\d\\d)$", "$2:$3")
                            .replaceFirst("(T.*[-+]\\d\\d)$", "$1:00"),
                    ZonedDateTime::from,
                    LocalDateTime::from);
            return Optional.of(
                    Instant.from(time instanceof LocalDateTime local ? local.atZone(clock.getZone()) : time));
        } catch (DateTimeParseException | IllegalArgumentException noTime) {
            return Optional.empty();
        }
    }

    /** For an inclusive upper bound: a date becomes its last millisecond, and other text stays. */
    static String endOfDay(String text) {
        return DATE.matcher(text).matches() ? text + "T23:59:59.999" : text;
    }

    /** Like {@link #normalized}, but leaves a time ago to the node. */
    static String keepingAgo(String text) {
        Matcher ago = AGO.matcher(text);
        return ago.matches() && parse(text, Clock.systemUTC()).isPresent()
                ? "-" + Units.durationMs(ago.group(1)) / 1_000 + "s"
                : normalized(text);
    }

    /** A time as the node expects it; other text stays. */
    static String normalized(String position) {
        return parse(position, Clock.system(ZoneId.systemDefault()))
                .map(Instant::toString)
                .orElse(position);
    }
}
