package io.jofka.node.records.expression;

import com.google.re2j.Pattern;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Calls the overload that fits the arguments, after spending the steps that it can take at most. */
final class FunctionCall implements Term {
    private static final int STEPS_PER_EXCEPTION = 10_000;
    private static final int STEPS_PER_CONVERSION = 500;
    private static final int MAX_REASON = 200;

    private record Overload(List<Class<?>> types, CelFunctionBinding binding) {}

    private final String name;
    private final String place;
    private final Overload[] overloads;
    private final Term[] arguments;

    FunctionCall(String function, String place, List<CelFunctionBinding> bindings, List<Term> arguments) {
        this.name = function.replace("_", "").replace("@", "");
        this.place = place;
        this.overloads = bindings.stream()
                .map(binding -> new Overload(List.copyOf(binding.getArgTypes()), binding))
                .toArray(Overload[]::new);
        this.arguments = arguments.toArray(Term[]::new);
    }

    @Override
    public Object evaluate(Evaluation evaluation) {
        evaluation.spend(Evaluation.OPERATION);
        Object[] values = new Object[arguments.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments[i].evaluate(evaluation);
            if (values[i] instanceof ExpressionFailure) {
                return values[i];
            }
        }
        for (Overload overload : overloads) {
            // No function has more than two arguments.
            if (overload.types.getFirst().isInstance(values[0])
                    && overload.types.getLast().isInstance(values[values.length - 1])) {
                spend(evaluation, values[0], values[values.length - 1]);
                return apply(overload.binding, values, evaluation);
            }
        }
        evaluation.spend(STEPS_PER_CONVERSION);
        String types = ExpressionLanguage.typeOf(values[0])
                + (values.length == 1 ? "" : " and " + ExpressionLanguage.typeOf(values[1]));
        return new ExpressionFailure(
                "Cannot apply '" + name + "' to " + ExpressionLanguage.plainNames(types) + place + ".");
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
            return new ExpressionFailure("'" + name + "' failed" + place + ": "
                    + shorten(Objects.requireNonNullElse(cause.getMessage(), "invalid argument")) + ".");
        }
    }

    private static String shorten(String text) {
        return text.length() <= MAX_REASON ? text : text.substring(0, MAX_REASON) + "...";
    }
}
