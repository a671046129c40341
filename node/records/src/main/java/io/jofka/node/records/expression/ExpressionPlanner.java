package io.jofka.node.records.expression;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelFunctionBinding;
import io.jofka.node.common.PatternExpansion;
import io.jofka.node.records.expression.Term.Constant;
import io.jofka.node.rest.data.schema.RecordPart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a checked expression into terms, and finds out which fields of key and value they read. */
final class ExpressionPlanner {
    private static final int MAX_PATTERN_PARTS = 2000;

    /** The variable in which macros build their result. An expression cannot name it. */
    private static final String ACCUMULATOR = "@result";

    private final ExpressionSource source;
    private final Evaluation constants = Evaluation.ofConstants();
    private final List<String> locals = new ArrayList<>();
    private final Map<RecordPart, Set<String>> namedFields = new EnumMap<>(RecordPart.class);
    private final Set<RecordPart> usedWhole = new HashSet<>();

    ExpressionPlanner(ExpressionSource source) {
        this.source = source;
    }

    /** Readers for the parts that the terms planned so far use. */
    Map<RecordPart, PartReader> parts() {
        Map<RecordPart, PartReader> parts = new EnumMap<>(RecordPart.class);
        namedFields.forEach((part, fields) ->
                parts.put(part, new PartReader(usedWhole.contains(part) ? null : Set.copyOf(fields))));
        return parts;
    }

    /** A term that gives a Boolean or a failure. */
    Term condition(CelExpr expr) {
        Term term = plan(expr, null);
        ExpressionFailure notBoolean = new ExpressionFailure("Expected true or false" + source.at(expr) + ".");
        return evaluation -> {
            Object value = UnionValue.unwrap(term.evaluate(evaluation));
            return value instanceof Boolean || value instanceof ExpressionFailure ? value : notBoolean;
        };
    }

    /** @param fields the only fields of the result that are read; null for all */
    private Term plan(CelExpr expr, @Nullable Set<String> fields) {
        return switch (expr.getKind()) {
            case CONSTANT ->
                new Constant(
                        expr.constant().getKind() == CelConstant.Kind.DOUBLE_VALUE
                                ? source.decimal(expr)
                                : constant(expr.constant()));
            case IDENT -> variable(expr.ident().name(), fields);
            case SELECT -> select(expr);
            case CALL -> call(expr);
            case LIST -> collection(expr.list().elements(), values -> values);
            case MAP -> map(expr);
            case COMPREHENSION -> loop(expr);
            default -> throw source.invalid(expr, "messages cannot be created");
        };
    }

    private static Object constant(CelConstant constant) {
        return switch (constant.getKind()) {
            case BOOLEAN_VALUE -> constant.booleanValue();
            case INT64_VALUE -> constant.int64Value();
            case UINT64_VALUE -> constant.uint64Value();
            case DOUBLE_VALUE -> constant.doubleValue();
            case STRING_VALUE -> constant.stringValue();
            case BYTES_VALUE -> constant.bytesValue();
            default -> NullValue.NULL_VALUE;
        };
    }

    private Term variable(String name, @Nullable Set<String> fields) {
        int local = locals.lastIndexOf(name);
        if (local >= 0) {
            return evaluation -> evaluation.locals.get(local);
        }
        String global = name.startsWith(".") ? name.substring(1) : name;
        return switch (global) {
            case "key" -> use(RecordPart.KEY, fields, Evaluation::key);
            case "value" -> use(RecordPart.VALUE, fields, Evaluation::value);
            case "headers" -> Evaluation::headers;
            case "partition" -> evaluation -> (long) evaluation.partition;
            case "offset" -> evaluation -> evaluation.record.offset();
            case "timestamp" -> evaluation -> Instant.ofEpochMilli(evaluation.record.timestampMs());
            default -> new Constant(new ExpressionLanguage.TypeName(global)); // the checker allows nothing else
        };
    }

    private Term use(RecordPart part, @Nullable Set<String> fields, Term term) {
        Set<String> named = namedFields.computeIfAbsent(part, _ -> new HashSet<>());
        if (fields == null) {
            usedWhole.add(part);
        } else {
            named.addAll(fields);
        }
        return term;
    }

    private Term select(CelExpr expr) {
        String field = expr.select().field();
        boolean testOnly = expr.select().testOnly();
        Term operand = plan(expr.select().operand(), Set.of(field));
        String reason = "No field '" + field + "'" + source.at(expr);
        ExpressionFailure missing = new ExpressionFailure(reason + ".");
        ExpressionFailure ofNull = new ExpressionFailure(reason + ": its parent is null.");
        ExpressionFailure ofOther = new ExpressionFailure(reason + ": its parent is not a JSON object.");
        return evaluation -> {
            Object parent = UnionValue.containerFor(operand.evaluate(evaluation), field);
            if (parent instanceof ExpressionFailure) {
                return parent;
            }
            Object value = parent instanceof Map<?, ?> map ? map.get(field) : null;
            if (testOnly) {
                return value != null;
            }
            if (value != null) {
                return value;
            }
            return parent instanceof Map ? missing : parent instanceof NullValue ? ofNull : ofOther;
        };
    }

    private Term call(CelExpr expr) {
        List<CelExpr> arguments = Stream.concat(expr.call().target().stream(), expr.call().args().stream())
                .toList();
        CelExpr first = arguments.getFirst();
        CelExpr last = arguments.getLast();
        return switch (expr.call().function()) {
            case "_&&_" -> shortCircuit(condition(first), condition(last), false);
            case "_||_" -> shortCircuit(condition(first), condition(last), true);
            case "_?_:_" -> ternary(condition(first), plan(arguments.get(1), null), plan(last, null));
            case "@not_strictly_false" -> {
                Term term = condition(first);
                yield evaluation -> !Boolean.FALSE.equals(term.evaluate(evaluation));
            }
            case "_==_", "_!=_" -> {
                source.checkComparable(expr);
                // No object equals a literal, whatever its fields are.
                boolean literal = last.getKind() == CelExpr.ExprKind.Kind.CONSTANT;
                yield standardFunction(expr, List.of(plan(first, literal ? Set.of() : null), plan(last, null)));
            }
            case "_<_", "_<=_", "_>_", "_>=_" -> function(expr, List.of(), planAll(arguments));
            case "@in" -> standardFunction(expr, List.of(plan(first, null), plan(last, fieldNamedBy(first))));
            case "_[_]" ->
                function(expr, index(source.at(expr)), List.of(plan(first, fieldNamedBy(last)), plan(last, null)));
            case "matches" ->
                function(
                        expr,
                        List.of(CelFunctionBinding.from(
                                "matches",
                                String.class,
                                Pattern.class,
                                (text, pattern) -> pattern.matcher(text).find())),
                        List.of(plan(first, null), new Constant(pattern(last))));
            default ->
                first.identOrDefault().name().equals(ACCUMULATOR) && last.getKind() == CelExpr.ExprKind.Kind.LIST
                        ? append(plan(first, null), plan(last, null))
                        : standardFunction(expr, planAll(arguments));
        };
    }

    private List<Term> planAll(List<CelExpr> exprs) {
        List<Term> terms = new ArrayList<>();
        for (CelExpr expr : exprs) {
            terms.add(plan(expr, null));
        }
        return terms;
    }

    private static @Nullable Set<String> fieldNamedBy(CelExpr expr) {
        return constant(expr.constantOrDefault()) instanceof String name ? Set.of(name) : null;
    }

    /** One decisive side is enough, even if the other fails. */
    private static Term shortCircuit(Term left, Term right, Boolean decisive) {
        return evaluation -> {
            Object first = left.evaluate(evaluation);
            if (decisive.equals(first)) {
                return first;
            }
            Object second = right.evaluate(evaluation);
            return first instanceof Boolean || decisive.equals(second) ? second : first;
        };
    }

    private static Term ternary(Term condition, Term then, Term otherwise) {
        return evaluation -> {
            Object test = condition.evaluate(evaluation);
            return test instanceof Boolean holds ? (holds ? then : otherwise).evaluate(evaluation) : test;
        };
    }

    private Term standardFunction(CelExpr expr, List<Term> arguments) {
        return function(
                expr,
                source.overloadIds(expr).stream()
                        .map(ExpressionLanguage::overload)
                        .toList(),
                arguments);
    }

    private Term function(CelExpr expr, List<CelFunctionBinding> overloads, List<Term> arguments) {
        return foldConstants(
                new FunctionCall(expr.call().function(), source.at(expr), overloads, arguments), arguments);
    }

    /** Computes a term now if all its inputs are constant, so that a mistyped timestamp is an error of the request. */
    private Term foldConstants(Term term, List<Term> inputs) {
        if (!inputs.stream().allMatch(Constant.class::isInstance)) {
            return term;
        }
        Object value;
        try {
            value = term.evaluate(constants);
        } catch (ExpressionFailure overLimit) {
            value = overLimit;
        }
        if (value instanceof ExpressionFailure failure) {
            throw ExpressionSource.problem("is invalid: " + failure.getMessage());
        }
        return new Constant(value);
    }

    /** Unlike the library's overloads, these throw nothing for a missing header or element. */
    @SuppressWarnings("Immutable") // failures have no stack trace or other state that changes
    private static List<CelFunctionBinding> index(String location) {
        ExpressionFailure noKey = new ExpressionFailure("No such key" + location + ".");
        ExpressionFailure noElement = new ExpressionFailure("The index" + location + " is out of range.");
        return List.of(
                CelFunctionBinding.from(
                        "map",
                        Map.class,
                        Object.class,
                        (map, key) ->
                                ExpressionLanguage.EQUALITY.findInMap(map, key).orElse(noKey)),
                CelFunctionBinding.from("list", List.class, Number.class, (list, number) -> {
                    int index = number.intValue();
                    return index == number.doubleValue() && index >= 0 && index < list.size()
                            ? list.get(index)
                            : noElement;
                }));
    }

    private Pattern pattern(CelExpr expr) {
        if (!(constant(expr.constantOrDefault()) instanceof String text)) {
            throw source.invalid(expr, "the pattern of matches() must be a string literal");
        }
        if (PatternExpansion.exceeds(text, MAX_PATTERN_PARTS)) {
            throw source.invalid(expr, "the pattern is too complex");
        }
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException invalid) {
            throw source.invalid(expr, String.valueOf(invalid.getMessage()));
        }
    }

    private Term collection(List<CelExpr> elements, Function<List<Object>, Object> build) {
        List<Term> terms = planAll(elements);
        Term collection = evaluation -> {
            evaluation.spend(2L * Evaluation.STEPS_PER_OPERATION * (1 + terms.size()));
            List<Object> values = new ArrayList<>(terms.size());
            for (Term term : terms) {
                values.add(term.evaluate(evaluation));
                if (values.getLast() instanceof ExpressionFailure failure) {
                    return failure;
                }
            }
            return build.apply(values);
        };
        return foldConstants(collection, terms);
    }

    private Term map(CelExpr expr) {
        List<Object> keys = expr.map().entries().stream()
                .map(entry -> constant(entry.key().constant()))
                .toList();
        if (Set.copyOf(keys).size() < keys.size()) {
            throw source.invalid(expr, "the map has a key twice");
        }
        return collection(
                expr.map().entries().stream().map(CelExpr.CelMap.Entry::value).toList(), values -> {
                    Map<Object, Object> map = LinkedHashMap.newLinkedHashMap(keys.size());
                    for (int i = 0; i < keys.size(); i++) {
                        map.put(keys.get(i), values.get(i));
                    }
                    return map;
                });
    }

    /** The step of {@code map} and {@code filter}, which would take quadratic time if it copied the list. */
    @SuppressWarnings("unchecked") // loop() creates the list
    private static Term append(Term accumulator, Term elements) {
        return evaluation -> {
            Object list = accumulator.evaluate(evaluation);
            Object more = list instanceof ExpressionFailure ? list : elements.evaluate(evaluation);
            if (more instanceof List<?> added) {
                ((List<Object>) list).addAll(added);
                return list;
            }
            return more;
        };
    }

    private Term loop(CelExpr expr) {
        CelExpr.CelComprehension macro = expr.comprehension();
        Term range = plan(macro.iterRange(), null);
        Term initial = plan(macro.accuInit(), null);
        int slot = locals.size();
        locals.addAll(List.of(macro.accuVar(), macro.iterVar()));
        Term proceed = condition(macro.loopCondition());
        Term step = plan(macro.loopStep(), null);
        Term result = plan(macro.result(), null);
        locals.subList(slot, slot + 2).clear();
        ExpressionFailure noCollection =
                new ExpressionFailure("Expected a list or map" + source.at(macro.iterRange()) + ".");
        return evaluation -> {
            evaluation.spend(Evaluation.STEPS_PER_OPERATION);
            Object over = UnionValue.unwrap(range.evaluate(evaluation));
            if (!((over instanceof Map<?, ?> map ? map.keySet() : over) instanceof Collection<?> elements)) {
                return over instanceof ExpressionFailure ? over : noCollection;
            }
            Object start = initial.evaluate(evaluation);
            List<Object> variables = evaluation.locals;
            variables.add(start instanceof List ? new ArrayList<>() : start);
            for (Object element : elements) {
                if (!Boolean.TRUE.equals(proceed.evaluate(evaluation))) {
                    break;
                }
                evaluation.iterate();
                variables.add(element);
                variables.set(slot, step.evaluate(evaluation));
                variables.removeLast();
            }
            Object value = result.evaluate(evaluation);
            variables.removeLast();
            return value;
        };
    }
}
