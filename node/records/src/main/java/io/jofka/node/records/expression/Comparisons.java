package io.jofka.node.records.expression;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import io.jofka.node.rest.data.json.TextValues;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares values by what they mean: numbers exactly, times as times, and both also if they are written as strings. */
final class Comparisons {
    /** A prefix of an ISO 8601 timestamp. Its order as text is also its order in time. */
    private static final Pattern ISO_TIME_PREFIX = Pattern.compile("(\\d{4}(-\\d\\d(-\\d\\d([T ]\\d\\d)?)?)?)?");

    /** Looks like a date, but is not one in ISO 8601. */
    private static final Pattern NON_ISO_DATE =
            Pattern.compile("\\d{1,4}[./-]\\d{1,2}([./-]\\d|$)|\\d{8}$|\\d\\d?\\.? \\p{L}{3}");

    /** How many characters one letter takes at most when its accents are written apart. */
    static final int MAX_DECOMPOSITION = 4;

    private static final int YEAR_LENGTH = 4;
    private static final long MAX_EXACT_INTEGER = 1L << 53;

    enum Result {
        LESS,
        EQUAL,
        GREATER,
        /** Unequal, and without an order. */
        DIFFERENT,
        INCOMPARABLE;

        static Result of(int order) {
            return order == 0 ? EQUAL : order < 0 ? LESS : GREATER;
        }

        static Result equalIf(boolean isEqual) {
            return isEqual ? EQUAL : DIFFERENT;
        }
    }

    private Comparisons() {}

    /** The result of an operator; null if it does not apply to these values. */
    static @Nullable Boolean test(String operator, Object left, Object right, Evaluation work) {
        if (operator.equals("in")) {
            return contains(right, left, work);
        }
        boolean isEquality = operator.equals("==") || operator.equals("!=");

        Result result = isEquality
                ? equality(left, right, work)
                : order(UnionValue.unwrap(left), UnionValue.unwrap(right), true, work);
        // as midnight, a date would exclude most of its own day
        boolean isAmbiguous = result == Result.GREATER
                ? (isEquality || operator.equals("<=")) && isDuring(left, right)
                : result == Result.LESS && (isEquality || operator.equals(">=")) && isDuring(right, left);
        return (result == Result.INCOMPARABLE || isAmbiguous)
                ? null
                : switch (operator) {
                    case "==" -> result == Result.EQUAL;
                    case "!=" -> result != Result.EQUAL;
                    case "<" -> result == Result.LESS;
                    case ">" -> result == Result.GREATER;
                    case "<=" -> result == Result.LESS || result == Result.EQUAL;
                    default -> result == Result.GREATER || result == Result.EQUAL;
                };
    }

    /** Whether the second operand is a date or its beginning, such as a month, and the first one is a time within it. */
    static boolean isDuring(Object time, Object period) {
        if (!(UnionValue.unwrap(period) instanceof String prefix)
                || prefix.length() < YEAR_LENGTH
                || !ISO_TIME_PREFIX.matcher(prefix).matches()) {
            return false;
        }
        Object value = UnionValue.unwrap(time);
        return (value instanceof String text ? TextValues.time(text) : value) instanceof Instant instant
                && instant.toString().startsWith(prefix.replace(' ', 'T'));
    }

    private static @Nullable Boolean contains(Object collection, Object element, Evaluation work) {
        Object key = UnionValue.unwrap(element);
        Object content = UnionValue.containerFor(collection, key);
        if (content instanceof Map<?, ?> map) {
            // JSON writes all keys as strings
            return ExpressionLanguage.EQUALITY.findInMap(map, key).isPresent()
                    || ((key instanceof Number || key instanceof Boolean) && map.containsKey(key.toString()));
        } else if (content instanceof List<?> list) {
            boolean isComparable = list.isEmpty();
            for (Object other : list) {
                Result result = equality(element, other, work);
                if (result == Result.EQUAL) {
                    return true;
                }
                isComparable |= result != Result.INCOMPARABLE;
            }
            return isComparable ? false : null;
        }
        return collection instanceof UnionValue ? false : null;
    }

    private static Result equality(Object first, Object second, Evaluation work) {
        Object left = alignUnionWrapper(first, second);
        Object right = alignUnionWrapper(second, first);
        if (left instanceof NullValue
                || right instanceof NullValue
                || (left instanceof ExpressionLanguage.TypeName && right instanceof ExpressionLanguage.TypeName)) {
            return Result.equalIf(left.equals(right));
        } else if (left instanceof List<?> one && right instanceof List<?> other) {
            return compareElements(one, other, work);
        } else if (left instanceof Map<?, ?> one && right instanceof Map<?, ?> other) {
            return one.keySet().equals(other.keySet())
                    ? compareElements(
                            List.copyOf(one.values()),
                            one.keySet().stream().map(other::get).toList(),
                            work)
                    : Result.DIFFERENT;
        }
        return order(left, right, false, work);
    }

    /** A union keeps its wrapper only if the other side has it too. */
    private static Object alignUnionWrapper(Object value, Object other) {
        return value instanceof UnionValue union
                        && other instanceof Map<?, ?> map
                        && map.size() == 1
                        && (map.containsKey(union.branch()) || !(union.value() instanceof Map))
                ? Map.of(union.branch(), union.value())
                : UnionValue.unwrap(value);
    }

    private static Result compareElements(List<?> left, List<?> right, Evaluation work) {
        Result all = Result.equalIf(left.size() == right.size());
        for (int i = 0; all != Result.DIFFERENT && i < left.size(); i++) {
            Result one = equality(left.get(i), right.get(i), work);
            all = one == Result.EQUAL ? all : one == Result.INCOMPARABLE ? one : Result.DIFFERENT;
        }
        return all;
    }

    private static Result order(Object left, Object right, boolean needsOrder, Evaluation work) {
        if (left instanceof Number one && right instanceof Number other) {
            return compareNumbers(one, other, work);
        } else if (left instanceof String one && right instanceof String other) {
            return compareStrings(one, other, needsOrder, work);
        } else if (left instanceof String text) {
            Object read = coerceToTypeOf(right, text, work);
            return read != null ? order(read, right, needsOrder, work) : Result.INCOMPARABLE;
        } else if (right instanceof String text) {
            Object read = coerceToTypeOf(left, text, work);
            return read != null ? order(left, read, needsOrder, work) : Result.INCOMPARABLE;
        }
        return switch (left) {
            case Boolean one when right instanceof Boolean other -> Result.of(one.compareTo(other));
            case Instant one when right instanceof Instant other -> Result.of(one.compareTo(other));
            case Duration one when right instanceof Duration other -> Result.of(one.compareTo(other));
            case CelByteString one
            when right instanceof CelByteString other ->
                Result.of(CelByteString.unsignedLexicographicalComparator().compare(one, other));
            default -> Result.INCOMPARABLE;
        };
    }

    /** Parses the text as the type of the other operand. Returns null if that is not possible. */
    private static @Nullable Object coerceToTypeOf(Object other, String text, Evaluation work) {
        work.spend(FunctionCall.STEPS_PER_CONVERSION + 4L * text.length());
        return switch (other) {
            case Number _ -> TextValues.decimal(text);
            case Instant _ -> TextValues.time(text);
            case CelByteString bytes ->
                bytes.size() < text.length()
                                && Base64.getEncoder()
                                        .encodeToString(bytes.toByteArray())
                                        .equals(text)
                        ? bytes
                        : CelByteString.copyFromUtf8(text);
            default -> null;
        };
    }

    private static Result compareNumbers(Number left, Number right, Evaluation work) {
        if (left instanceof Long one && right instanceof Long other) {
            return Result.of(Long.compare(one, other));
        }
        if (left instanceof BigDecimal || right instanceof BigDecimal) {
            work.spend(FunctionCall.STEPS_PER_CONVERSION);
        }
        double one = left.doubleValue();
        double other = right.doubleValue();
        if (one != other) {
            return one < other ? Result.LESS : one > other ? Result.GREATER : Result.DIFFERENT;
        }
        boolean mayBeRounded =
                left instanceof BigDecimal || right instanceof BigDecimal || Math.abs(one) >= MAX_EXACT_INTEGER;
        BigDecimal first = mayBeRounded ? Decimals.exact(left) : null;
        BigDecimal second = mayBeRounded ? Decimals.exact(right) : null;
        return first != null && second != null ? Result.of(first.compareTo(second)) : Result.EQUAL;
    }

    private static Result compareStrings(String left, String right, boolean needsOrder, Evaluation work) {
        Instant second = TextValues.time(right);
        Instant first = TextValues.time(left);
        if (first != null || second != null) {
            work.spend(FunctionCall.STEPS_PER_CONVERSION);
            if (first != null && second != null) {
                // a date and a timestamp can be ordered, but not tested for equality
                return needsOrder || TextValues.isDate(left) == TextValues.isDate(right)
                        ? Result.of(first.compareTo(second))
                        : Result.INCOMPARABLE;
            }
            String noTime = first == null ? left : right;
            if (needsOrder
                    ? !ISO_TIME_PREFIX.matcher(noTime).matches()
                    : NON_ISO_DATE.matcher(noTime).lookingAt()) {
                return Result.INCOMPARABLE;
            }
        }
        LocalTime other = TextValues.timeOfDay(right);
        LocalTime one = other == null ? null : TextValues.timeOfDay(left);
        if (one != null && other != null) {
            work.spend(FunctionCall.STEPS_PER_CONVERSION);
            return Result.of(one.compareTo(other));
        }
        return needsOrder ? Result.of(left.compareTo(right)) : Result.equalIf(isSameText(left, right));
    }

    private static boolean isSameText(String left, String right) {
        return left.equals(right)
                || (left.length() <= MAX_DECOMPOSITION * right.length()
                        && right.length() <= MAX_DECOMPOSITION * left.length()
                        && TextValues.toNfc(left).equals(TextValues.toNfc(right)));
    }
}
