package io.jofka.api;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

    /** What a configuration or quota measures, as its name says: milliseconds, minutes, hours or bytes. Otherwise null. */
    public static @Nullable String unitOf(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "ms" -> "milliseconds";
            case "minutes" -> "minutes";
            case "hours" -> "hours";
            default -> name.contains("byte") || name.endsWith("throttled.rate") ? "bytes" : null;
        };
    }

    /** The value of a configuration as a number of its {@linkplain #unitOf unit}. Any other value stays unchanged. */
    public static String ofConfig(String name, String value) {
        String unit = unitOf(name);
        String text = value.strip();
        try {
            return switch (unit) {
                case null -> value;
                case "bytes" -> Long.toString(sizeBytes(text));
                // M could mean months or minutes
                case "milliseconds" -> text.matches("[\\d.]+ ?M") ? value : Long.toString(durationMs(text));
                default -> {
                    long unitMs = durationMs("1 " + unit);
                    yield text.matches(".*[a-z]") && durationMs(text) % unitMs == 0
                            ? Long.toString(durationMs(text) / unitMs)
                            : value;
                }
            };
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
