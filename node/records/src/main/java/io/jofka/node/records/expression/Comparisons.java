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
    /** Such text sorts among timestamps as its time does. */
    private static final Pattern START_OF_TIME = Pattern.compile("(\\d{4}(-\\d\\d(-\\d\\d([T ]\\d\\d)?)?)?)?");

    /** Looks like a date, but is not one in ISO 8601. */
    private static final Pattern OTHER_NOTATION = Pattern.compile("\\d{1,4}[./-]\\d{1,2}[./-]\\d");

    /** How many characters one letter takes at most when its accents are written apart. */
    static final int MAX_DECOMPOSITION = 4;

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
                : order(UnionValue.bare(left), UnionValue.bare(right), true, work);
        return result == Result.INCOMPARABLE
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

    private static @Nullable Boolean contains(Object collection, Object element, Evaluation work) {
        Object key = UnionValue.bare(element);
        Object content = UnionValue.holding(collection, key);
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
        Object left = beside(first, second);
        Object right = beside(second, first);
        if (left instanceof NullValue
                || right instanceof NullValue
                || (left instanceof ExpressionLanguage.TypeName && right instanceof ExpressionLanguage.TypeName)) {
            return Result.equalIf(left.equals(right));
        } else if (left instanceof List<?> one && right instanceof List<?> other) {
            return elements(one, other, work);
        } else if (left instanceof Map<?, ?> one && right instanceof Map<?, ?> other) {
            return one.keySet().equals(other.keySet())
                    ? elements(
                            List.copyOf(one.values()),
                            one.keySet().stream().map(other::get).toList(),
                            work)
                    : Result.DIFFERENT;
        }
        return order(left, right, false, work);
    }

    /** A union keeps its wrapper only if the other side has it too. */
    private static Object beside(Object value, Object other) {
        return value instanceof UnionValue union
                        && other instanceof Map<?, ?> map
                        && map.size() == 1
                        && (map.containsKey(union.branch()) || !(union.value() instanceof Map))
                ? Map.of(union.branch(), union.value())
                : UnionValue.bare(value);
    }

    private static Result elements(List<?> left, List<?> right, Evaluation work) {
        Result all = Result.equalIf(left.size() == right.size());
        for (int i = 0; all != Result.DIFFERENT && i < left.size(); i++) {
            Result one = equality(left.get(i), right.get(i), work);
            all = one == Result.EQUAL ? all : one == Result.INCOMPARABLE ? one : Result.DIFFERENT;
        }
        return all;
    }

    private static Result order(Object left, Object right, boolean needsOrder, Evaluation work) {
        if (left instanceof Number one && right instanceof Number other) {
            return numbers(one, other, work);
        } else if (left instanceof String one && right instanceof String other) {
            return strings(one, other, needsOrder, work);
        } else if (left instanceof String text) {
            Object read = readLike(right, text, work);
            return read != null ? order(read, right, needsOrder, work) : Result.INCOMPARABLE;
        } else if (right instanceof String text) {
            Object read = readLike(left, text, work);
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

    /** The value that a read would show as this text, if it has the type of the other one. */
    private static @Nullable Object readLike(Object other, String text, Evaluation work) {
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

    private static Result numbers(Number left, Number right, Evaluation work) {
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

    private static Result strings(String left, String right, boolean needsOrder, Evaluation work) {
        Instant second = TextValues.time(right);
        Instant first = TextValues.time(left);
        if (first != null || second != null) {
            work.spend(FunctionCall.STEPS_PER_CONVERSION);
            if (first != null && second != null) {
                // a day is neither equal nor unequal to a moment
                return needsOrder || TextValues.isDate(left) == TextValues.isDate(right)
                        ? Result.of(first.compareTo(second))
                        : Result.INCOMPARABLE;
            }
            String noTime = first == null ? left : right;
            if (needsOrder
                    ? !START_OF_TIME.matcher(noTime).matches()
                    : OTHER_NOTATION.matcher(noTime).lookingAt()) {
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
                        && TextValues.composed(left).equals(TextValues.composed(right)));
    }
}
