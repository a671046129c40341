package io.jofka.node.records.files;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads dates and times as spreadsheets show them, such as 31.01.2026 and 1/31/2026 2:30 PM. */
final class TimeCells {
    /** Of day, month and year. */
    enum Order {
        DMY,
        MDY,
        YMD
    }

    /**
     * The parts of a cell.
     *
     * @param dates for each order with which the cell has a valid one
     * @param hasShortYear whether the year has two digits, so that its century is a guess
     */
    record Parts(
            Map<Order, LocalDate> dates, boolean hasShortYear, Optional<LocalTime> time, Optional<ZoneOffset> offset) {}

    /** As spreadsheets do, two digits are a year from 1930 to 2029. */
    private static final int FIRST_SHORT_YEAR = 1930;

    private static final String TIME =
            "(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?(?:\\h?(?<half>[AP])\\.?M\\.?)?";
    private static final String PART = "(\\d{1,4}|[A-Z]{3,9})";
    private static final Pattern TIME_OF_DAY = Pattern.compile(TIME, Pattern.CASE_INSENSITIVE);
    private static final Pattern DATE_AND_TIME = Pattern.compile(
            PART + "([-./,\\h]{1,2})" + PART + "[-./,\\h]{1,2}(\\d{1,4})\\.?(?:(?:T|,?\\h{1,2})" + TIME
                    + "\\h?(?:Z|UTC|GMT)?(?<offset>(?<=[ZCT])|[-+]\\d\\d(?::?\\d\\d)?)?)?",
            Pattern.CASE_INSENSITIVE);

    private TimeCells() {}

    static Optional<LocalTime> timeOfDay(String cell) {
        Matcher parts = TIME_OF_DAY.matcher(cell);
        try {
            return parts.matches() ? Optional.of(time(parts)) : Optional.empty();
        } catch (DateTimeException noSuchTime) {
            return Optional.empty();
        }
    }

    /** Empty unless the cell has a date. */
    static Optional<Parts> parse(String cell) {
        Matcher parts = DATE_AND_TIME.matcher(cell);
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
            Optional<LocalTime> time = parts.group("hour") == null ? Optional.empty() : Optional.of(time(parts));
            Optional<ZoneOffset> offset = Optional.ofNullable(parts.group("offset"))
                    .map(text -> text.isEmpty() ? ZoneOffset.UTC : ZoneOffset.of(text));
            return dates.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Parts(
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

    private static LocalTime time(Matcher parts) {
        int hour = Integer.parseInt(parts.group("hour"));
        String half = parts.group("half");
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
