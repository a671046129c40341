package io.jofka.node.registry.avro;

import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.apache.avro.Schema;

/** A {@code decimal}, or with {@link #ANY_SCALE} a {@code big-decimal}, whose values each store their scale. */
record AvroDecimal(int precision, int scale) implements AvroLogical {
    static final int ANY_SCALE = -1;

    /** Converting digits takes quadratic time. */
    static final int MAX_DIGITS = 1000;

    private static final int MAX_PLAIN_SCALE = 100;

    /** Parses a JSON number. */
    static BigDecimal parse(String number) {
        if (number.length() > 2 * MAX_DIGITS) {
            throw new InvalidValue("The number has more than " + MAX_DIGITS + " digits.");
        }
        try {
            return new BigDecimal(number);
        } catch (NumberFormatException overflow) {
            throw new InvalidValue("The exponent of the number is out of range.");
        }
    }

    @Override
    public void check(AvroType type, AvroInput in) {
        int from = in.bytes(type);
        int to = in.position();
        // A byte holds less than 2.5 digits, so most values fit without being converted.
        if (scale == ANY_SCALE || from == to || 5L * (to - afterPadding(in.data, from, to)) > 2L * maxDigits()) {
            decode(in.data, from, to);
        }
    }

    @Override
    public String read(AvroType type, AvroInput in) {
        int from = in.bytes(type);
        BigDecimal value = decode(in.data, from, in.position());
        return value.scale() >= 0 && value.scale() <= MAX_PLAIN_SCALE ? value.toPlainString() : value.toString();
    }

    private BigDecimal decode(byte[] data, int from, int to) {
        if (scale != ANY_SCALE) {
            return scaled(data, from, to, scale);
        }
        AvroInput parts = new AvroInput(data, from, to);
        int start = parts.take(parts.readLong());
        BigDecimal value = scaled(data, start, parts.position(), parts.readInt());
        parts.expectEnd();
        return value;
    }

    private BigDecimal scaled(byte[] data, int from, int to, int places) {
        if (from == to) {
            throw new InvalidValue("A decimal must have at least one byte.");
        }
        int start = afterPadding(data, from, to);
        if (to - start > maxDigits()) {
            throw tooManyDigits();
        }
        BigDecimal value = new BigDecimal(new BigInteger(data, start, to - start), places);
        if (value.precision() > maxDigits()) {
            throw tooManyDigits();
        }
        return value;
    }

    /** Skips the bytes that only repeat the sign. */
    private static int afterPadding(byte[] data, int from, int to) {
        int at = from;
        while (at + 1 < to && data[at] == data[at + 1] >> 7) {
            at++;
        }
        return at;
    }

    @Override
    public void write(AvroType type, String text, AvroOutput out) {
        BigDecimal value = parse(text);
        if (scale == ANY_SCALE) {
            int start = out.length();
            out.bytes(type, value.unscaledValue().toByteArray());
            out.number(value.scale());
            out.bytes(type, out.removeTail(start));
            return;
        }
        byte[] digits = (value.signum() == 0 ? BigInteger.ZERO : unscaled(value)).toByteArray();
        if (type.kind == Schema.Type.FIXED) {
            out.repeat(digits[0] >> 7, type.schema.getFixedSize() - digits.length);
            out.raw(digits, 0, digits.length);
        } else {
            out.bytes(type, digits);
        }
    }

    private BigInteger unscaled(BigDecimal value) {
        if ((long) value.precision() - value.scale() + scale > maxDigits()) {
            throw tooManyDigits();
        }
        if (value.scale() > scale && value.stripTrailingZeros().scale() > scale) {
            throw new InvalidValue("A " + this + " has at most " + scale + " decimal places.");
        }
        return value.setScale(scale).unscaledValue();
    }

    private int maxDigits() {
        return Math.min(precision, MAX_DIGITS);
    }

    private InvalidValue tooManyDigits() {
        return new InvalidValue("A " + this + " has at most " + maxDigits() + " digits, including its decimal places.");
    }

    @Override
    public boolean canRead(AvroLogical writer) {
        return writer instanceof AvroDecimal other && other.scale == scale;
    }

    @Override
    public String example() {
        return "0";
    }

    @Override
    public String toString() {
        return scale == ANY_SCALE ? "big-decimal" : "decimal(precision " + precision + ", scale " + scale + ")";
    }
}
