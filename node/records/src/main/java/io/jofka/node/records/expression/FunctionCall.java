package io.jofka.node.records.expression;

import com.google.re2j.Pattern;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import io.jofka.node.rest.data.json.TextValues;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Calls the overload that fits the arguments, after spending the steps that it can take at most. */
final class FunctionCall implements Term {
    private static final int STEPS_PER_EXCEPTION = 10_000;
    static final int STEPS_PER_CONVERSION = 500;
    private static final int STEPS_PER_DECIMAL = 200;
    private static final int MAX_REASON = 200;

    private record Overload(List<Class<?>> types, CelFunctionBinding binding) {}

    private final String name;
    private final boolean isComparison;
    private final String location;
    private final Overload[] overloads;
    private final Term[] arguments;

    FunctionCall(String function, String location, List<CelFunctionBinding> bindings, List<Term> arguments) {
        this.name = function.replace("_", "").replace("@", "");
        this.isComparison = Set.of("==", "!=", "<", "<=", ">", ">=", "in").contains(name);
        this.location = location;
        this.overloads = bindings.stream()
                .map(binding -> new Overload(List.copyOf(binding.getArgTypes()), binding))
                .toArray(Overload[]::new);
        this.arguments = arguments.toArray(Term[]::new);
    }

    @Override
    public Object evaluate(Evaluation evaluation) {
        evaluation.spend(Evaluation.STEPS_PER_OPERATION);
        Object[] values = new Object[arguments.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments[i].evaluate(evaluation);
            if (values[i] instanceof ExpressionFailure) {
                return values[i];
            }
        }
        if (isComparison) {
            spend(evaluation, values[0], UnionValue.unwrap(values[1]));
            Boolean result = Comparisons.test(name, values[0], values[1], evaluation);
            return result == null ? mismatch(values, evaluation) : result;
        }
        int last = values.length - 1;
        values[last] = UnionValue.unwrap(values[last]);
        values[0] = name.equals("[]") ? UnionValue.containerFor(values[0], values[last]) : UnionValue.unwrap(values[0]);
        if (Decimals.isFraction(values[0]) || Decimals.isFraction(values[last])) {
            evaluation.spend(STEPS_PER_DECIMAL);
            Object exact = Decimals.apply(name, values);
            if (exact != null) {
                return exact;
            }
            Arrays.setAll(
                    values, i -> values[i] instanceof BigDecimal decimal ? (Object) decimal.doubleValue() : values[i]);
        }
        Instant time = name.equals("timestamp") && values[0] instanceof String text ? TextValues.time(text) : null;
        if (time != null) {
            evaluation.spend(STEPS_PER_CONVERSION);
            return time;
        }
        for (Overload overload : overloads) {
            // No function has more than two arguments.
            if (overload.types.getFirst().isInstance(values[0])
                    && overload.types.getLast().isInstance(values[values.length - 1])) {
                spend(evaluation, values[0], values[values.length - 1]);
                Object result = apply(overload.binding, values, evaluation);
                return result instanceof Boolean found && !found && normalizeAccents(values)
                        ? apply(overload.binding, values, evaluation)
                        : result;
            }
        }
        return mismatch(values, evaluation);
    }

    /** For a second search of a text, gives its accented letters one spelling. Returns whether that changes anything. */
    private boolean normalizeAccents(Object[] values) {
        if (values.length != 2 || !(values[0] instanceof String text)) {
            return false;
        }
        int reach = values[1] instanceof String end
                ? Math.min(text.length(), Comparisons.MAX_DECOMPOSITION * (end.length() + 1))
                : 0;
        String searched = switch (name) {
            case "contains", "matches" -> text;
            case "startsWith" -> text.substring(0, reach);
            case "endsWith" -> text.substring(text.length() - reach);
            default -> "";
        };
        Object wanted = values[1];
        values[0] = TextValues.toNfc(searched);
        values[1] = wanted instanceof String part ? TextValues.toNfc(part) : wanted;
        return !searched.isEmpty() && !(values[0].equals(searched) && values[1].equals(wanted));
    }

    private ExpressionFailure mismatch(Object[] values, Evaluation evaluation) {
        evaluation.spend(STEPS_PER_CONVERSION);
        if (isComparison
                && !name.equals("in")
                && ((UnionValue.unwrap(values[0]) instanceof String && UnionValue.unwrap(values[1]) instanceof String)
                        || Comparisons.isDuring(values[0], values[1])
                        || Comparisons.isDuring(values[1], values[0]))) {
            return new ExpressionFailure("Cannot compare these times" + location
                    + ". Write them as in 2026-01-31T12:30:00Z, and a whole day as a range with >= and <.");
        }
        String types = ExpressionLanguage.typeOf(values[0])
                + (values.length == 1 ? "" : " and " + ExpressionLanguage.typeOf(values[1]));
        return new ExpressionFailure(
                "Cannot apply '" + name + "' to " + ExpressionLanguage.plainNames(types) + location + ".");
    }

    private void spend(Evaluation evaluation, Object first, Object last) {
        switch (name) {
            case "!", "-", "*", "/", "%", "type", "dyn" -> {}
            case "size" -> evaluation.spend(first instanceof String text ? text.length() : 0);
            case "==", "!=", "<", "<=", ">", ">=", "startsWith", "endsWith", "[]" -> evaluation.spendOn(last, 1);
            case "in" -> evaluation.spendOn(last instanceof Map ? first : last, 1);
            case "contains" -> evaluation.spendOn(first, 1 + ((String) last).length() / 16);
            case "matches" -> evaluation.spendOn(first, ((Pattern) last).programSize() / 2);
            case "+", "lowerAscii", "upperAscii", "trim", "string", "bytes" -> {
                evaluation.spendOn(first, 2);
                evaluation.spendOn(last, 2);
            }
            default -> { // parses a number, a time or a zone
                evaluation.spend(STEPS_PER_CONVERSION);
                evaluation.spend(last instanceof String text ? (long) text.length() * text.length() / 2 : 0);
            }
        }
    }

    private Object apply(CelFunctionBinding binding, Object[] values, Evaluation evaluation) {
        try {
            Object result = binding.getDefinition().apply(values);
            return result instanceof Integer small ? (Object) small.longValue() : result;
        } catch (CelEvaluationException | RuntimeException failed) {
            evaluation.spend(STEPS_PER_EXCEPTION);
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            return new ExpressionFailure("'" + name + "' failed" + location + ": "
                    + shorten(Objects.requireNonNullElse(cause.getMessage(), "invalid argument")) + ".");
        }
    }

    private static String shorten(String text) {
        return text.length() <= MAX_REASON ? text : text.substring(0, MAX_REASON) + "...";
    }
}
