package io.jofka.api;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations and sizes with units; throws {@link IllegalArgumentException} for anything else. */
public final class Units {
    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(-?\\d{1,18}(?:\\.\\d{1,9})?) ?([A-Za-z]*)");
    private static final Pattern SIZE_UNIT = Pattern.compile("([kmgt])(i|ib|b)?");

    private Units() {}

    /** For example 250ms, 1.5h, 7 days or PT30S. A number without a unit is in milliseconds. */
    public static long durationMs(String text) {
        if (text.startsWith("P") || text.startsWith("p")) {
            try {
                return Duration.parse(text).toMillis();
            } catch (DateTimeParseException | ArithmeticException e) {
                throw new IllegalArgumentException("'" + text + "' is not a duration", e);
            }
        }
        return parse(text, "a duration such as 30s, 10m or 7d", unit -> switch (unit) {
            case "", "ms" -> 1;
            case "s", "sec", "second", "seconds" -> 1_000;
            case "m", "min", "minute", "minutes" -> 60_000;
            case "h", "hour", "hours" -> 3_600_000;
            case "d", "day", "days" -> 86_400_000;
            case "w", "week", "weeks" -> 604_800_000;
            default -> 0;
        });
    }

    /** For example 512, 64KiB, 16Mi or 1g. KB, MB, GB and TB are powers of 1,000. */
    public static long sizeBytes(String text) {
        return parse(text, "a size such as 512, 64KiB or 10GB", unit -> {
            Matcher size = SIZE_UNIT.matcher(unit);
            if (!size.matches()) {
                return unit.isEmpty() || unit.equals("b") ? 1 : 0;
            }
            return (long) Math.pow("b".equals(size.group(2)) ? 1_000 : 1_024, "kmgt".indexOf(size.group(1)) + 1);
        });
    }

    /** The value of one of Kafka's configurations without its unit, if the name says what it measures; otherwise unchanged. */
    public static String ofConfig(String name, String value) {
        try {
            // a value such as 6M is not converted, because M could mean months or minutes
            if (name.endsWith(".ms") && !value.matches("\\s*[\\d.]+ ?M\\s*")) {
                return Long.toString(durationMs(value.strip()));
            }
            long unitMs = name.endsWith(".hours") ? 3_600_000 : name.endsWith(".minutes") ? 60_000 : 0;
            if (unitMs > 0 && value.matches(".*[a-z]\\s*") && durationMs(value.strip()) % unitMs == 0) {
                return Long.toString(durationMs(value.strip()) / unitMs);
            }
            return !name.endsWith(".ms") && (name.contains("byte") || name.endsWith("throttled.rate"))
                    ? Long.toString(sizeBytes(value.strip()))
                    : value;
        } catch (IllegalArgumentException other) {
            return value;
        }
    }

    private static long parse(String text, String expected, ToLongFunction<String> factors) {
        Matcher parts = NUMBER_AND_UNIT.matcher(text);
        long factor = parts.matches() ? factors.applyAsLong(parts.group(2).toLowerCase(Locale.ROOT)) : 0;
        // reject fractions of the base unit: in many countries, 1.000 means one thousand
        if (factor == 0 || (factor == 1 && text.contains("."))) {
            throw new IllegalArgumentException("'" + text + "' is not " + expected);
        }
        BigInteger value = new BigDecimal(parts.group(1))
                .multiply(BigDecimal.valueOf(factor))
                .toBigInteger();
        if (value.bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("'" + text + "' is too large");
        }
        return value.longValue();
    }
}
