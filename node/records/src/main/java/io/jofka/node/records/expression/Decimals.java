package io.jofka.node.records.expression;

import com.google.common.primitives.UnsignedLong;
import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.Nullable;

/** Exact arithmetic. A double is treated as its shortest decimal form; numbers that need more digits are BigDecimals. */
final class Decimals {
    private static final MathContext PRECISION = new MathContext(100);
    private static final int MAX_SCALE = 5_000;

    private Decimals() {}

    /** Null for NaN and the infinities. */
    static @Nullable BigDecimal exact(Number number) {
        return switch (number) {
            case BigDecimal decimal -> decimal;
            case Double real -> Double.isFinite(real) ? BigDecimal.valueOf(real) : null;
            case UnsignedLong large -> new BigDecimal(large.bigIntegerValue());
            default -> BigDecimal.valueOf(number.longValue());
        };
    }

    static Number narrow(BigDecimal exact) {
        double real = exact.doubleValue() + 0.0;
        boolean isDouble = Math.abs(exact.scale()) > MAX_SCALE
                || (Double.isFinite(real) && BigDecimal.valueOf(real).compareTo(exact) == 0);
        return isDouble ? (Number) real : exact;
    }

    static boolean isFraction(Object value) {
        return value instanceof Double || value instanceof BigDecimal;
    }

    /** Null if the library has to compute it. */
    static @Nullable Object apply(String function, Object[] arguments) {
        if (arguments.length == 1) {
            return arguments[0] instanceof BigDecimal number ? applyTo(function, number) : null;
        }
        BigDecimal left = arguments[0] instanceof Number first ? exact(first) : null;
        BigDecimal right = arguments[1] instanceof Number second ? exact(second) : null;
        if (left == null || right == null) {
            return null;
        }
        return switch (function) {
            case "+" -> narrow(left.add(right, PRECISION));
            case "-" -> narrow(left.subtract(right, PRECISION));
            case "*" -> narrow(left.multiply(right, PRECISION));
            case "/" -> right.signum() == 0 ? null : narrow(left.divide(right, PRECISION));
            default -> null;
        };
    }

    private static @Nullable Object applyTo(String function, BigDecimal number) {
        return switch (function) {
            case "-" -> number.negate();
            case "dyn" -> number;
            case "string" -> number.toPlainString();
            case "int" -> number.toBigInteger().bitLength() < Long.SIZE ? (Object) number.longValue() : null;
            default -> null;
        };
    }
}
