package io.jofka.node.settings;

import io.jofka.api.Units;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * One configuration key: lower-case name with dashes, default as text, valid values, and one sentence for
 * docs/reference/config.md.
 */
public record Setting(
        String key,
        String defaultValue,
        Kind kind,
        long min,
        long max,
        String doc,
        Function<String, Optional<String>> check) {
    public static final long DAY_MS = 86_400_000L;

    public Setting(String key, String defaultValue, Kind kind, long min, long max, String doc) {
        this(key, defaultValue, kind, min, max, doc, _ -> Optional.empty());
    }

    /** @param fault why a text is not valid */
    public Setting checkedBy(Function<String, Optional<String>> fault) {
        return new Setting(key, defaultValue, kind, min, max, doc, fault);
    }

    /** How a value is parsed. */
    public enum Kind {
        TEXT,
        /** Text that is never shown. */
        SECRET,
        FLAG,
        NUMBER,
        /** ISO-8601 duration such as PT30S, or a plain number with unit such as 250ms, 30s, 10m, 7d. */
        DURATION,
        /** Bytes, with an optional unit: 512, 64KiB, 16MiB, 1GiB. */
        SIZE,
        PATH
    }

    public static Setting text(String key, String defaultValue, String doc) {
        return new Setting(key, defaultValue, Kind.TEXT, 0, 0, doc);
    }

    public static Setting secret(String key, String doc) {
        return new Setting(key, "", Kind.SECRET, 0, 0, doc);
    }

    public static Setting flag(String key, boolean defaultValue, String doc) {
        return new Setting(key, Boolean.toString(defaultValue), Kind.FLAG, 0, 0, doc);
    }

    public static Setting number(String key, long defaultValue, long min, long max, String doc) {
        return new Setting(key, Long.toString(defaultValue), Kind.NUMBER, min, max, doc);
    }

    /** Bounds are in milliseconds. */
    public static Setting duration(String key, String defaultValue, long minMs, long maxMs, String doc) {
        return new Setting(key, defaultValue, Kind.DURATION, minMs, maxMs, doc);
    }

    public static Setting size(String key, String defaultValue, long min, long max, String doc) {
        return new Setting(key, defaultValue, Kind.SIZE, min, max, doc);
    }

    public static Setting path(String key, String defaultValue, String doc) {
        return new Setting(key, defaultValue, Kind.PATH, 0, 0, doc);
    }

    /** Why a value is not valid, in words for the operator. */
    public Optional<String> fault(String value) {
        return switch (kind) {
            case TEXT, SECRET, PATH ->
                value.isBlank() && !defaultValue.isEmpty()
                        ? Optional.of("must not be empty")
                        : kind == Kind.PATH ? pathFault(value) : check.apply(value);
            case FLAG ->
                value.equals("true") || value.equals("false") ? Optional.empty() : Optional.of("must be true or false");
            case NUMBER, DURATION, SIZE -> numberFault(value);
        };
    }

    /** The JVM encodes file names in the character set of its locale, and containers often have none. */
    private static Optional<String> pathFault(String value) {
        try {
            var _ = Path.of(value);
            return Optional.empty();
        } catch (InvalidPathException e) {
            return Optional.of(
                    value.indexOf('\0') >= 0
                            ? "must be the path of a directory"
                            : "has characters that the locale of this process does not allow in file names; start it"
                                    + " with LC_ALL=C.UTF-8");
        }
    }

    private Optional<String> numberFault(String value) {
        long number;
        try {
            number = parse(value);
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Optional.of(
                    switch (kind) {
                        case DURATION -> "must be a duration such as 250ms, 30s, 10m, 7d or PT30S";
                        case SIZE -> "must be a size such as 512, 64KiB, 16MiB or 1GiB";
                        case NUMBER, TEXT, SECRET, FLAG, PATH -> "must be a whole number";
                    });
        }
        if (number < min || number > max) {
            String unit = kind == Kind.DURATION ? " ms" : kind == Kind.SIZE ? " bytes" : "";
            return Optional.of("must be between " + min + " and " + max + unit);
        }
        return Optional.empty();
    }

    /** The value as a number: milliseconds for a duration, bytes for a size. */
    public long parse(String value) {
        String text = value.strip();
        return switch (kind) {
            case DURATION -> Units.durationMs(text);
            case SIZE -> Units.sizeBytes(text);
            case NUMBER, TEXT, SECRET, FLAG, PATH -> Long.parseLong(text);
        };
    }
}
