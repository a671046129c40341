package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.networknt.schema.Schema;
import com.networknt.schema.path.NodePath;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keywords that are not left to the library: it rounds large numbers, takes quadratic time for values with equal hash
 * codes, applies {@code uniqueItems} to objects and {@code minContains} in draft 7, and cannot count the steps of a pattern.
 */
final class Assertions {
    interface Assertion {
        boolean holds(JsonNode value, Evaluation run, NodePath at);
    }

    private Assertions() {}

    /** Null for a keyword that the library checks. */
    static @Nullable Assertion of(String keyword, JsonNode rule, Subschema owner, Supplier<Schema> subschema) {
        return switch (keyword) {
            case "minimum", "exclusiveMinimum", "maximum", "exclusiveMaximum" -> {
                Bound bound = Bound.of(keyword, owner.node);
                yield (value, _, _) -> bound == null || !value.isNumber() || bound.admits(value.decimalValue());
            }
            case "multipleOf" -> (value, run, _) -> !value.isNumber() || isMultiple(value, rule, run.steps);
            case "const" -> among(List.of(rule));
            case "enum" -> among(rule);
            case "uniqueItems" ->
                (value, run, _) -> !rule.booleanValue()
                        || !value.isArray()
                        || value.valueStream()
                                        .map(item -> key(item, run.steps))
                                        .distinct()
                                        .count()
                                == value.size();
            case "pattern" -> {
                EcmaPattern pattern = owner.pattern(rule.asText());
                yield (value, run, _) -> !value.isTextual() || pattern.matches(value.textValue(), run.steps);
            }
            case "propertyNames" -> names(subschema.get());
            case "contains" -> owner.draftSupports("minContains") ? null : contains(subschema.get());
            case "minContains", "maxContains" -> (_, _, _) -> true; // part of "contains"
            // The library would compile these twice at each level.
            case "then", "else" -> owner.node.has("if") ? (_, _, _) -> true : null;
            case "additionalItems" -> owner.node.path("items").isArray() ? (_, _, _) -> true : null;
            default -> null;
        };
    }

    /** Never writes out a power of ten. */
    static boolean isMultiple(JsonNode value, JsonNode divisor, StepBudget steps) {
        if (value.isLong() && divisor.isLong()) {
            return value.longValue() % divisor.longValue() == 0;
        }
        BigDecimal number = value.decimalValue().stripTrailingZeros();
        BigDecimal unit = divisor.decimalValue().stripTrailingZeros();
        steps.spend(10L + number.precision() + unit.precision());
        if (number.scale() > unit.scale()) {
            return number.signum() == 0;
        }
        BigInteger modulus = unit.unscaledValue();
        BigInteger shift = BigInteger.TEN.modPow(BigInteger.valueOf((long) unit.scale() - number.scale()), modulus);
        return number.unscaledValue().multiply(shift).mod(modulus).signum() == 0;
    }

    private static Assertion among(Iterable<JsonNode> allowed) {
        Set<String> texts = new HashSet<>();
        Set<String> others = new HashSet<>();
        for (JsonNode value : allowed) {
            (value.isTextual() ? texts : others).add(value.isTextual() ? value.textValue() : JsonTree.canonical(value));
        }
        return (value, run, _) -> value.isTextual()
                ? texts.contains(value.textValue())
                : !others.isEmpty() && others.contains(key(value, run.steps));
    }

    private static String key(JsonNode value, StepBudget steps) {
        String key = JsonTree.canonical(value);
        steps.spend(key.length() / 2);
        return key;
    }

    private static Assertion names(Schema schema) {
        return (value, run, at) -> {
            for (var member : value.properties()) {
                NodePath place = at.append(member.getKey());
                if (!run.passes(schema, TextNode.valueOf(member.getKey()), place)) {
                    run.addError(Violations.of("propertyNames", schema.getSchemaNode(), place)
                            .build());
                    return false;
                }
            }
            return true;
        };
    }

    private static Assertion contains(Schema schema) {
        return (value, run, at) -> {
            for (int i = 0; value.isArray() && i < value.size(); i++) {
                if (run.passes(schema, value.get(i), at.append(i))) {
                    return true;
                }
            }
            return !value.isArray();
        };
    }
}
