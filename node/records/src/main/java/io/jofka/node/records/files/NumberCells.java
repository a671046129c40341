package io.jofka.node.records.files;

import com.google.common.base.CharMatcher;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads numbers as spreadsheets show them, such as 19,90 and 1,250.00. */
final class NumberCells {
    /** Before the decimal places. The other one may separate thousands, and so may spaces and apostrophes. */
    enum Separator {
        POINT("\\.", ","),
        COMMA(",", "\\.");

        private final Pattern number;

        Separator(String decimal, String thousands) {
            String grouped = "[1-9]\\d{0,2}(?<mark>[" + thousands + "\\h'\u2019])\\d{3}(?:\\k<mark>\\d{3}){0,12}";
            String indian = "[1-9]\\d?(?:" + thousands + "\\d\\d){1,12}" + thousands + "\\d{3}";
            number = Pattern.compile(
                    "(?<sign>[-+\u2212]?)(?<whole>\\d{0,400}|" + grouped + (decimal.equals(",") ? "" : "|" + indian)
                            + ")(?:" + decimal + "(?<fraction>\\d{1,400}))?(?<exponent>[eE][-+]?\\d{1,4})?");
        }
    }

    private static final Pattern INTEGER = Pattern.compile("-?\\d++");

    private NumberCells() {}

    /** The number as JSON writes it, for each separator with which the cell is one. Leading zeros stay, for the schema to reject. */
    static Map<Separator, String> readings(String cell) {
        if (INTEGER.matcher(cell).matches()) {
            return Map.of(Separator.POINT, cell, Separator.COMMA, cell);
        }
        boolean isDebit = cell.startsWith("(") && cell.endsWith(")");
        String text = isDebit || cell.endsWith("-") ? "-" + cell.substring(isDebit ? 1 : 0, cell.length() - 1) : cell;
        Map<Separator, String> readings = new EnumMap<>(Separator.class);
        for (Separator separator : Separator.values()) {
            Matcher parts = separator.number.matcher(text);
            if (parts.matches() && (!parts.group("whole").isEmpty() || parts.group("fraction") != null)) {
                readings.put(
                        separator,
                        (parts.group("sign").isEmpty() || parts.group("sign").equals("+") ? "" : "-")
                                + (parts.group("whole").isEmpty()
                                        ? "0"
                                        : CharMatcher.inRange('0', '9').retainFrom(parts.group("whole")))
                                + fraction(parts.group("fraction"), separator)
                                + Objects.requireNonNullElse(parts.group("exponent"), ""));
            }
        }
        return readings;
    }

    /** Without the last zero of 1,250, a schema does not take the point for a separator of thousands again. */
    private static String fraction(@Nullable String digits, Separator separator) {
        if (digits == null) {
            return "";
        }
        return "." + (separator == Separator.COMMA && digits.matches("\\d\\d0") ? digits.substring(0, 2) : digits);
    }
}
