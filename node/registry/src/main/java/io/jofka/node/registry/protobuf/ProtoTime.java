package io.jofka.node.registry.protobuf;

import io.jofka.node.registry.protobuf.MessageType.Shape;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.regex.Pattern;

/** A Timestamp or a Duration, and its text in JSON. */
record ProtoTime(long seconds, int nanos) {
    private static final long FIRST_SECOND = -62_135_596_800L;
    private static final long LAST_SECOND = 253_402_300_799L;
    private static final long MAX_SECONDS = 315_576_000_000L;
    private static final int MAX_NANOS = 999_999_999;
    private static final Pattern DURATION = Pattern.compile("-?\\d{1,18}(\\.\\d{1,9})?s");

    static ProtoTime parse(Shape shape, String text) {
        ProtoTime time;
        if (shape == Shape.TIMESTAMP) {
            try {
                OffsetDateTime parsed = OffsetDateTime.parse(text);
                time = new ProtoTime(parsed.toEpochSecond(), parsed.getNano());
            } catch (DateTimeException e) {
                throw new InvalidValue("Expected a timestamp with a time zone, such as \"2025-01-31T12:00:00Z\".");
            }
        } else if (DURATION.matcher(text).matches()) {
            var number = new BigDecimal(text.substring(0, text.length() - 1));
            time = new ProtoTime(
                    number.longValue(),
                    number.remainder(BigDecimal.ONE).movePointRight(9).intValue());
        } else {
            throw new InvalidValue("Expected a duration in seconds, such as \"1.5s\".");
        }
        time.check(shape);
        return time;
    }

    void check(Shape shape) {
        if (shape == Shape.TIMESTAMP) {
            if (seconds < FIRST_SECOND || seconds > LAST_SECOND || nanos < 0 || nanos > MAX_NANOS) {
                throw new InvalidValue("A timestamp must be in the years 1 to 9999, with 0 to 999999999 nanos.");
            }
        } else if (seconds < -MAX_SECONDS
                || seconds > MAX_SECONDS
                || Math.abs((long) nanos) > MAX_NANOS
                || Long.signum(seconds) * nanos < 0) {
            throw new InvalidValue(
                    "A duration must be within 10,000 years, with at most 999999999 nanos of the same sign.");
        }
    }

    String text(Shape shape) {
        check(shape);
        if (shape == Shape.TIMESTAMP) {
            return Instant.ofEpochSecond(seconds, nanos).toString();
        }
        BigDecimal fraction = BigDecimal.valueOf(nanos, 9).stripTrailingZeros();
        return fraction.setScale(Math.ceilDiv(fraction.scale(), 3) * 3)
                        .add(BigDecimal.valueOf(seconds))
                        .toPlainString() + "s";
    }
}
