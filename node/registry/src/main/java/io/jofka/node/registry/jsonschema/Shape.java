package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of one kind that match all of some subschemas. The shapes of a schema, one for each choice of type,
 * alternative and enumerated value, together cover all that it accepts.
 *
 * @param value the only value, if it is known
 */
record Shape(Kind kind, Set<Subschema> parts, @Nullable JsonNode value) {
    private static final int MAX_COMBINATIONS = 256;
    private static final int MAX_TAG_DEPTH = 3;

    enum Kind {
        OBJECT("minProperties", "maxProperties"),
        ARRAY("minItems", "maxItems"),
        STRING("minLength", "maxLength"),
        INTEGER("minimum", "maximum"),
        /** With a fraction. */
        NUMBER("minimum", "maximum"),
        BOOLEAN("", ""),
        NULL("", "");

        final String type = name().toLowerCase(Locale.ROOT);
        private final String min;
        private final String max;

        Kind(String min, String max) {
            this.min = min;
            this.max = max;
        }

        static Kind of(JsonNode value) {
            return value.canConvertToExactIntegral()
                    ? INTEGER
                    : valueOf(value.getNodeType().name());
        }

        boolean isNumeric() {
            return this == INTEGER || this == NUMBER;
        }

        List<String> boundKeywords() {
            return isNumeric() ? List.of(min, max, "exclusiveMinimum", "exclusiveMaximum") : List.of(min, max);
        }

        boolean isIn(JsonNode types) {
            return types.isArray()
                    ? types.valueStream().anyMatch(this::isIn)
                    : types.isMissingNode() || types.asText().equals(type) || (this == INTEGER && NUMBER.isIn(types));
        }
    }

    static List<Shape> of(List<Subschema> schemas, StepBudget steps) {
        List<Shape> shapes = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            shapes.addAll(new Shape(kind, Set.of(), null).and(schemas, steps));
        }
        return shapes;
    }

    /** Shapes that cover those of its values that also match the schemas. */
    List<Shape> and(List<Subschema> schemas, StepBudget steps) {
        List<Shape> shapes = List.of(this);
        for (Subschema schema : schemas) {
            shapes = narrow(shapes, schema, steps);
        }
        List<Shape> split = new ArrayList<>();
        shapes.forEach(shape -> shape.enumerate(split, steps));
        return split;
    }

    private List<Shape> narrow(List<Shape> before, Subschema schema, StepBudget steps) {
        steps.spend(1L + before.size());
        if (schema.isFalse() || (schema.has("not") && schema.child("not").isTrue()) || !kind.isIn(schema.get("type"))) {
            return List.of();
        }
        if (schema.isTrue() || before.stream().allMatch(shape -> shape.parts.contains(schema))) {
            return before;
        }
        List<Shape> shapes = new ArrayList<>();
        for (Shape shape : before) {
            steps.spend(4L + 2L * shape.parts.size());
            Set<Subschema> more = new LinkedHashSet<>(shape.parts);
            more.add(schema);
            shapes.add(new Shape(kind, more, value));
        }
        for (Subschema conjunct : schema.conjuncts()) {
            shapes = narrow(shapes, conjunct, steps);
        }
        for (String union : List.of("anyOf", "oneOf")) {
            // A union that is left out only makes the shapes cover more.
            if (schema.has(union)
                    && (shapes.size() == 1
                            || (long) shapes.size() * schema.get(union).size() <= MAX_COMBINATIONS)) {
                List<Shape> choices = new ArrayList<>();
                for (Subschema alternative : schema.children(union)) {
                    choices.addAll(narrow(shapes, alternative, steps));
                }
                shapes = choices;
            }
        }
        return shapes;
    }

    private void enumerate(List<Shape> out, StepBudget steps) {
        Iterable<JsonNode> candidates = candidates();
        if (candidates == null) {
            out.add(this);
            return;
        }
        for (JsonNode candidate : candidates) {
            steps.spend(1);
            if (Kind.of(candidate) == kind && admits(candidate, steps)) {
                out.add(new Shape(kind, parts, candidate));
            }
        }
    }

    private @Nullable Iterable<JsonNode> candidates() {
        if (value != null) {
            return List.of(value);
        }
        for (Subschema part : parts) {
            if (part.has("const") || part.has("enum")) {
                return part.has("const") ? List.of(part.get("const")) : part.get("enum");
            }
        }
        return kind == Kind.BOOLEAN || kind == Kind.NULL
                ? List.of(BooleanNode.FALSE, BooleanNode.TRUE, NullNode.instance)
                : null;
    }

    boolean admits(JsonNode candidate, StepBudget steps) {
        return parts.stream().allMatch(part -> part.accepts(candidate, steps));
    }

    /** Whether it provably has no value: its bounds, or those of a required property such as a tag, contradict each other. */
    boolean isEmpty(StepBudget steps) {
        return isEmpty(0, steps);
    }

    private boolean isEmpty(int depth, StepBudget steps) {
        Bound lower = bound(true);
        Bound upper = bound(false);
        if (lower != null && upper != null && !(lower.admits(upper.limit()) && upper.admits(lower.limit()))) {
            return true;
        }
        if (kind != Kind.OBJECT || depth == MAX_TAG_DEPTH) {
            return false;
        }
        return required(steps).stream()
                .map(name -> property(name, steps))
                .filter(schemas -> schemas.size() > 1 || schemas.stream().anyMatch(Subschema::isFalse))
                .sorted(Comparator.comparing(schemas -> !schemas.getFirst().has("const")))
                .anyMatch(schemas -> of(schemas, steps).stream().allMatch(shape -> shape.isEmpty(depth + 1, steps)));
    }

    Shape withoutWrappers() {
        Set<Subschema> own = new LinkedHashSet<>(parts);
        own.removeIf(Subschema::isWrapper);
        return new Shape(kind, own, value);
    }

    Stream<Subschema> with(String keyword) {
        return parts.stream().filter(part -> part.has(keyword));
    }

    Stream<JsonNode> rules(String keyword) {
        return with(keyword).map(part -> part.get(keyword));
    }

    /** The tightest bound of the number or size. */
    @Nullable
    Bound bound(boolean lower) {
        Bound tightest = lower && !kind.isNumeric() ? new Bound(BigDecimal.ZERO, true, false) : null;
        for (Subschema part : parts) {
            for (String keyword : kind.boundKeywords()) {
                Bound bound = part.has(keyword) ? Bound.of(keyword, part.node) : null;
                if (bound != null && bound.lower() == lower && (tightest == null || bound.implies(tightest))) {
                    tightest = bound;
                }
            }
        }
        return tightest != null && kind == Kind.INTEGER ? tightest.rounded(BigDecimal.ONE) : tightest;
    }

    Set<String> required(StepBudget steps) {
        Set<String> names = new LinkedHashSet<>();
        rules("required").forEach(list -> {
            steps.spend(list.size());
            list.forEach(name -> names.add(name.asText()));
        });
        return names;
    }

    /** The names under {@code properties}. */
    Set<String> declared(StepBudget steps) {
        Set<String> names = new LinkedHashSet<>();
        parts.stream().flatMap(part -> part.scope(false, steps).stream()).forEach(part -> {
            steps.spend(1L + part.get("properties").size());
            part.get("properties").fieldNames().forEachRemaining(names::add);
        });
        return names;
    }

    /** Schemas that the property matches, if it is present. */
    List<Subschema> property(String name, StepBudget steps) {
        return parts.stream()
                .flatMap(part -> part.property(name, false, steps).stream())
                .filter(schema -> !schema.isTrue())
                .distinct()
                .toList();
    }

    List<Subschema> item(int index, StepBudget steps) {
        steps.spend(parts.size());
        return parts.stream()
                .map(part -> part.item(index, false))
                .filter(schema -> !schema.isTrue())
                .distinct()
                .toList();
    }

    int tupleSize() {
        return parts.stream().mapToInt(part -> part.tuple().size()).max().orElse(0);
    }

    boolean mayHaveItem(int index) {
        Bound most = bound(false);
        return most == null || most.admits(BigDecimal.valueOf(index + 1L));
    }
}
