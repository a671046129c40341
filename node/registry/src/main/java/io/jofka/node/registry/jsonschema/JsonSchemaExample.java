package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes up a value with all properties. It is valid unless a pattern or a condition stands in the way. */
final class JsonSchemaExample {
    private static final int MAX_DEPTH = 20;
    private static final int MAX_SIZE = 1_000;
    private static final int MAX_OPTIONAL = 1_000;
    private static final Map<String, String> FORMATS = Map.of(
            "date-time",
            "2030-01-01T00:00:00Z",
            "date",
            "2030-01-01",
            "time",
            "00:00:00Z",
            "duration",
            "PT1S",
            "email",
            "user@example.com",
            "uri",
            "https://example.com/",
            "uuid",
            "00000000-0000-4000-8000-000000000000");

    private final StepBudget steps = new StepBudget(1_000_000);
    private final Set<List<Subschema>> enclosing = new HashSet<>();
    private int optional;

    private JsonSchemaExample() {}

    static String of(Subschema schema) {
        try {
            return String.valueOf(new JsonSchemaExample().value(List.of(schema)));
        } catch (InvalidValue tooComplex) {
            return "{}";
        }
    }

    /** Null if there is none, or only one that contains itself. */
    private @Nullable JsonNode value(List<Subschema> schemas) {
        JsonNode fallback = null;
        for (Shape shape : Shape.of(schemas, steps)) {
            List<Subschema> declaring = shape.with("properties").toList();
            List<Subschema> model = declaring.isEmpty() ? List.copyOf(shape.parts()) : declaring;
            if (enclosing.size() < MAX_DEPTH && enclosing.add(model)) {
                JsonNode value = declaredExample(shape).orElseGet(() -> generateValue(shape));
                enclosing.remove(model);
                steps.spend(JsonTree.canonical(value).length());
                if (shape.admits(value, steps)) {
                    return value;
                }
                fallback = fallback == null ? value : fallback;
            }
        }
        return fallback;
    }

    private Optional<JsonNode> declaredExample(Shape shape) {
        return shape.parts().stream()
                .flatMap(part -> Stream.of(part.node.path("examples").path(0), part.node.path("default")))
                .filter(value -> !value.isMissingNode() && !value.isNull() && shape.admits(value, steps))
                .findFirst()
                .or(() -> Optional.ofNullable(shape.value()));
    }

    private JsonNode generateValue(Shape shape) {
        return switch (shape.kind()) {
            case OBJECT -> object(shape);
            case ARRAY -> array(shape);
            case STRING ->
                TextNode.valueOf(shape.parts().stream()
                        .map(part -> FORMATS.get(part.node.path("format").asText()))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseGet(() -> "x".repeat(minSize(shape))));
            default -> JsonTree.number(number(shape));
        };
    }

    private JsonNode object(Shape shape) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        Set<String> required = shape.required(steps);
        Set<String> names = shape.declared(steps);
        names.addAll(required);
        for (String name : names) {
            JsonNode value =
                    required.contains(name) || optional++ < MAX_OPTIONAL ? value(shape.property(name, steps)) : null;
            if (value != null) {
                object.set(name, value);
            }
        }
        return object;
    }

    private JsonNode array(Shape shape) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        int size = Math.max(1, Math.max(minSize(shape), shape.tupleSize()));
        for (int i = 0; i < size && shape.mayHaveItem(i); i++) {
            JsonNode item = value(shape.item(i, steps));
            if (item == null) {
                break;
            }
            array.add(item);
        }
        return array;
    }

    private static int minSize(Shape shape) {
        return Objects.requireNonNull(shape.bound(true))
                .limit()
                .min(BigDecimal.valueOf(MAX_SIZE))
                .intValue();
    }

    private static BigDecimal number(Shape shape) {
        Bound lower = shape.bound(true);
        Bound upper = shape.bound(false);
        Optional<BigDecimal> unit =
                shape.rules("multipleOf").map(JsonNode::decimalValue).findFirst();
        if (shape.kind() == Shape.Kind.NUMBER && unit.isEmpty() && lower != null && upper != null) {
            return lower.limit().add(upper.limit()).divide(BigDecimal.TWO);
        }
        Bound nearest = lower != null && !lower.admits(BigDecimal.ZERO) ? lower : upper;
        return nearest == null || nearest.admits(BigDecimal.ZERO)
                ? BigDecimal.ZERO
                : nearest.rounded(unit.orElse(BigDecimal.ONE)).limit();
    }
}
