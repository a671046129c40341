package io.jofka.api;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A date with an optional time, as programs, people and spreadsheets write it: 2026-01-31T08:00:00Z, 31.01.2026 or
 * 1/31/2026 2:30 PM. Parameters, the command line, filters and files all read their times with this class.
 *
 * @param dates for each order with which the text has a valid one
 * @param hasShortYear whether the year has two digits, so that its century is a guess
 */
public record ParsedTime(
        Map<Order, LocalDate> dates, boolean hasShortYear, Optional<LocalTime> time, Optional<ZoneOffset> offset) {
    /** Of day, month and year. */
    public enum Order {
        DMY,
        MDY,
        YMD
    }

    /** As spreadsheets do, two digits are a year from 1930 to 2029. */
    private static final int FIRST_SHORT_YEAR = 1930;

    private static final String TIME =
            "(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?(?:\\h?(?<half>[AP])\\.?M\\.?)?";
    private static final String PART = "(\\d{1,4}|[A-Z]{3,9})";
    private static final Pattern TIME_OF_DAY = Pattern.compile(TIME, Pattern.CASE_INSENSITIVE);
    private static final Pattern DATE_AND_TIME = Pattern.compile(
            PART + "([-./,\\h]{1,2})" + PART + "[-./,\\h]{1,2}(\\d{1,4})\\.?(?:(?:T|,?\\h{1,2})" + TIME
                    + "\\h?(?:Z|UTC|GMT)?(?:(?<offset>(?<=[ZCT])|[-+]\\d\\d(?::?\\d\\d){0,2})(?:\\[[\\w/+:-]+])?)?)?",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern ISO = Pattern.compile(
            "(\\d{4})-(\\d\\d)-(\\d\\d)(?:[T ](?<hour>\\d\\d):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:\\.(?<fraction>\\d{1,9}))?)?"
                    + "(?<offset>Z|[+-]\\d\\d(?::?\\d\\d)?)?)?");
    private static final Pattern AGO = Pattern.compile("-?(\\d[\\d.]{0,20} ?[a-z]{1,7})( ago)?");

    /**
     * Reads a time or a time ago, such as -5m or 2 days ago. Empty if the text is neither, or has several meanings, as 5m has.
     *
     * @param zone of a text without an offset. Without one, a date begins in UTC, and a time needs an offset
     */
    public static Optional<Instant> instant(String text, long nowMs, @Nullable ZoneId zone) {
        Matcher ago = AGO.matcher(text);
        try {
            if (ago.matches() && (text.startsWith("-") || text.endsWith(" ago"))) {
                return Optional.of(Instant.ofEpochMilli(Math.max(0, nowMs - Units.durationMs(ago.group(1)))));
            }
            // only an instant can have a leap second, the hour 24, or a year beyond 9999
            return parse(text).map(parts -> parts.in(zone)).orElseGet(() -> Optional.of(Instant.parse(text)));
        } catch (DateTimeException | IllegalArgumentException noTime) {
            return Optional.empty();
        }
    }

    /** Empty unless the text is a date or time in ISO 8601. Without an offset, it is in UTC. Filters call this for each record. */
    public static Optional<Instant> iso(String text) {
        Matcher parts = ISO.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            LocalTime time = parts.group("hour") == null ? LocalTime.MIDNIGHT : time(parts, null);
            ZoneOffset offset = ZoneOffset.of(Objects.requireNonNullElse(parts.group("offset"), "Z"));
            return date(parts.group(1), parts.group(2), parts.group(3))
                    .map(date -> date.atTime(time).toInstant(offset));
        } catch (DateTimeException noSuchTime) {
            return Optional.empty();
        }
    }

    private Optional<Instant> in(@Nullable ZoneId zone) {
        LocalDate date = dates.values().iterator().next();
        ZoneId known = offset.isPresent() ? offset.get() : zone == null && time.isEmpty() ? ZoneOffset.UTC : zone;
        return known == null || hasShortYear || Collections.frequency(dates.values(), date) < dates.size()
                ? Optional.empty()
                : Optional.of(date.atTime(time.orElse(LocalTime.MIDNIGHT))
                        .atZone(known)
                        .toInstant());
    }

    public static boolean isAgo(String text) {
        return AGO.matcher(text).matches();
    }

    /** Turns 1h into -1h, for a place where a duration can only mean a time ago. Other text stays. */
    public static String signed(String text) {
        return isAgo(text) && !text.startsWith("-") ? "-" + text : text;
    }

    /** Whether the text is a date without a time. */
    public static boolean isDate(String text) {
        return parse(text).filter(parts -> parts.time.isEmpty()).isPresent();
    }

    public static Optional<LocalTime> timeOfDay(String text) {
        Matcher parts = TIME_OF_DAY.matcher(text);
        try {
            return parts.matches() ? Optional.of(time(parts, parts.group("half"))) : Optional.empty();
        } catch (DateTimeException noSuchTime) {
            return Optional.empty();
        }
    }

    /** Empty unless the text has a date. */
    public static Optional<ParsedTime> parse(String text) {
        Matcher parts = DATE_AND_TIME.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String first = parts.group(1);
        String second = parts.group(3);
        String third = parts.group(4);
        Map<Order, LocalDate> dates = new EnumMap<>(Order.class);
        date(third, second, first).ifPresent(date -> dates.put(Order.DMY, date));
        // nobody separates month and day with a point
        date(third, first, second)
                .filter(_ -> !parts.group(2).startsWith(".") || !isDigits(first))
                .ifPresent(date -> dates.put(Order.MDY, date));
        date(first, second, third).ifPresent(date -> dates.put(Order.YMD, date));
        try {
            Optional<LocalTime> time =
                    parts.group("hour") == null ? Optional.empty() : Optional.of(time(parts, parts.group("half")));
            Optional<ZoneOffset> offset = Optional.ofNullable(parts.group("offset"))
                    .map(given -> given.isEmpty() ? ZoneOffset.UTC : ZoneOffset.of(given));
            return dates.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ParsedTime(
                            dates, third.length() < 4 && !(first.length() == 4 && isDigits(first)), time, offset));
        } catch (DateTimeException noSuchTime) {
            return Optional.empty();
        }
    }

    private static boolean isDigits(String part) {
        return Character.isDigit(part.charAt(0));
    }

    private static Optional<LocalDate> date(String year, String month, String day) {
        if (!isDigits(year) || year.length() % 2 != 0 || !isDigits(day) || day.length() > 2) {
            return Optional.empty();
        }
        int number = Integer.parseInt(year);
        int fullYear = year.length() == 4 ? number : FIRST_SHORT_YEAR + Math.floorMod(number - FIRST_SHORT_YEAR, 100);
        int monthNumber = month(month);
        int dayNumber = Integer.parseInt(day);
        return monthNumber >= 1
                        && monthNumber <= 12
                        && YearMonth.of(fullYear, monthNumber).isValidDay(dayNumber)
                ? Optional.of(LocalDate.of(fullYear, monthNumber, dayNumber))
                : Optional.empty();
    }

    /** A number or an English name; 0 for other text. */
    private static int month(String text) {
        if (isDigits(text)) {
            return text.length() > 2 ? 0 : Integer.parseInt(text);
        }
        return Stream.of(Month.values())
                .filter(month -> month.name().startsWith(text.toUpperCase(Locale.ROOT)))
                .mapToInt(Month::getValue)
                .findFirst()
                .orElse(0);
    }

    private static LocalTime time(Matcher parts, @Nullable String half) {
        int hour = Integer.parseInt(parts.group("hour"));
        if (half != null) {
            hour = ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12 + (half.equalsIgnoreCase("P") ? 12 : 0);
        }
        return LocalTime.of(
                hour,
                Integer.parseInt(parts.group("minute")),
                Integer.parseInt(Objects.requireNonNullElse(parts.group("second"), "0")),
                Integer.parseInt(Objects.requireNonNullElse(parts.group("fraction"), "") + "000000000", 0, 9, 10));
    }
}
