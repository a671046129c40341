package io.jofka.node.rest.data.json;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Numbers that a double cannot hold, so that JavaScript rounds them. */
public final class LargeNumbers {
    /** Every number with so few characters survives a double. */
    private static final int SAFE_LENGTH = 15;

    /** Longer numbers are not parsed. */
    private static final int MAX_LENGTH = 100;

    private static final BigDecimal MAX_SAFE_INTEGER = BigDecimal.valueOf((1L << 53) - 1);

    private LargeNumbers() {}

    /** Whether a double holds this integer and both its neighbours. */
    public static boolean isSafe(long number) {
        return number > -(1L << 53) && number < 1L << 53;
    }

    /** Whether a decimal survives being read and posted by JavaScript. It may have any exponent. */
    public static boolean isSafe(BigDecimal number) {
        return number.abs().compareTo(MAX_SAFE_INTEGER) <= 0
                && BigDecimal.valueOf(number.doubleValue()).compareTo(number) == 0;
    }

    /** Returns valid JSON with quotes around these numbers. Without any, it is a view of the same bytes. */
    public static ByteBuffer quoted(byte[] json, int from, int to) {
        JsonOut out = null;
        int copied = from;
        int at = from;
        while (at < to) {
            int start = at++;
            if (json[start] == '"') {
                while (json[at] != '"') {
                    at += json[at] == '\\' ? 2 : 1;
                }
                at++;
            } else if (json[start] == '-' || isDigit(json[start])) {
                while (at < to && (isDigit(json[at]) || "+-.eE".indexOf(json[at]) >= 0)) {
                    at++;
                }
                if (at - start > SAFE_LENGTH
                        && isRounded(new String(json, start, at - start, StandardCharsets.US_ASCII))) {
                    out = out == null ? new JsonOut(to - from + 16) : out;
                    out.raw(json, copied, start).raw('"').raw(json, start, at).raw('"');
                    copied = at;
                }
            }
        }
        return out == null
                ? ByteBuffer.wrap(json, from, to - from)
                : ByteBuffer.wrap(out.raw(json, copied, to).array(), 0, out.length());
    }

    private static boolean isDigit(byte next) {
        return next >= '0' && next <= '9';
    }

    /** Whether JavaScript would change this valid JSON number, or could take it for another integer. */
    public static boolean isRounded(String number) {
        if (number.length() <= SAFE_LENGTH) {
            return false;
        }
        double rounded = number.length() > MAX_LENGTH ? Double.POSITIVE_INFINITY : Double.parseDouble(number);
        if (Double.isInfinite(rounded)) {
            return true;
        }
        try {
            BigDecimal exact = new BigDecimal(number);
            return isWrittenAsInteger(number)
                    ? exact.abs().compareTo(MAX_SAFE_INTEGER) > 0
                    : BigDecimal.valueOf(rounded).compareTo(exact) != 0;
        } catch (NumberFormatException exponentTooLarge) {
            return true;
        }
    }

    private static boolean isWrittenAsInteger(String number) {
        return number.chars().noneMatch(next -> next == '.' || next == 'e' || next == 'E');
    }

    /** Whether an integer is written as programs write a double that is too large for its last digits to be known. */
    public static boolean isRoundedInteger(String number, BigDecimal value) {
        return !isWrittenAsInteger(number)
                && value.abs().compareTo(MAX_SAFE_INTEGER) > 0
                && value.stripTrailingZeros().precision() > SAFE_LENGTH - 1
                && BigDecimal.valueOf(value.doubleValue()).compareTo(value) == 0;
    }
}
