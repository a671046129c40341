package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.networknt.schema.Schema;
import com.networknt.schema.dialect.Dialect;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One schema in a {@link SchemaGraph}, with only the keywords that constrain values in its draft. */
final class Subschema {
    static final Set<String> REFERENCES = Set.of("$ref", "$dynamicRef", "$recursiveRef");

    /** Keywords with a subschema or a list of them. */
    static final Set<String> APPLICATORS = Set.of(
            "allOf",
            "anyOf",
            "oneOf",
            "not",
            "if",
            "then",
            "else",
            "items",
            "prefixItems",
            "additionalItems",
            "unevaluatedItems",
            "contains",
            "additionalProperties",
            "unevaluatedProperties",
            "propertyNames");

    /** Keywords that map names to subschemas or to lists of names. */
    static final Set<String> MAPS =
            Set.of("properties", "patternProperties", "dependencies", "dependentSchemas", "dependentRequired");

    static final List<String> DEPENDENCIES = List.of("dependencies", "dependentSchemas", "dependentRequired");

    private static final Set<String> ASSERTIONS = Set.of(
            "true",
            "false",
            "type",
            "enum",
            "const",
            "minimum",
            "maximum",
            "exclusiveMinimum",
            "exclusiveMaximum",
            "multipleOf",
            "minLength",
            "maxLength",
            "pattern",
            "minItems",
            "maxItems",
            "uniqueItems",
            "minContains",
            "maxContains",
            "minProperties",
            "maxProperties",
            "required");

    final JsonNode node;
    private final SchemaGraph graph;
    private final @Nullable Schema validator;
    private final List<String> keywords = new ArrayList<>(2);
    private final Map<String, Subschema> targets = new TreeMap<>();

    /** @param validator null for {@code true} and {@code false} */
    Subschema(SchemaGraph graph, JsonNode node, @Nullable Schema validator) {
        this.graph = graph;
        this.node = node;
        this.validator = validator;
    }

    static boolean isConstraint(String keyword) {
        return Stream.of(REFERENCES, APPLICATORS, MAPS, ASSERTIONS).anyMatch(set -> set.contains(keyword));
    }

    void add(String keyword, Dialect dialect) {
        if (validator != null && !validator.getSchemaContext().getDialect().equals(dialect)) {
            throw new InvalidValue("A subschema with another $schema needs its own $id.");
        }
        // Up to draft 7, $ref hides its siblings.
        if (!has(keyword) && (keyword.equals("$ref") || !node.has("$ref") || draftSupports("$defs"))) {
            keywords.add(keyword);
        }
    }

    void link(String keyword, Subschema target) {
        targets.put(keyword, target);
    }

    /** Whether its draft has the keyword. */
    boolean draftSupports(String keyword) {
        return validator != null
                && validator.getSchemaContext().getDialect().getKeywords().containsKey(keyword);
    }

    boolean isFalse() {
        return node.equals(BooleanNode.FALSE);
    }

    boolean isTrue() {
        return keywords.isEmpty() && !isFalse();
    }

    /** Whether it only leads to other subschemas. */
    boolean isWrapper() {
        return List.of("$ref", "allOf", "anyOf", "oneOf").containsAll(keywords);
    }

    boolean accepts(JsonNode value, StepBudget steps) {
        steps.spend(4);
        return validator == null ? isTrue() : Evaluation.violation(validator, value, steps) == null;
    }

    List<String> keywords() {
        return keywords;
    }

    boolean has(String keyword) {
        return keywords.contains(keyword);
    }

    JsonNode get(String keyword) {
        return has(keyword) ? node.path(keyword) : MissingNode.getInstance();
    }

    EcmaPattern pattern(String source) {
        return graph.pattern(source);
    }

    Subschema at(JsonNode child) {
        return graph.subschema(child);
    }

    /** The subschema or the target of a keyword; {@code true} without the keyword. */
    Subschema child(String keyword) {
        return targets.getOrDefault(keyword, at(get(keyword)));
    }

    List<Subschema> children(String keyword) {
        return has(keyword) ? get(keyword).valueStream().map(this::at).toList() : List.of();
    }

    /** The subschemas that every accepted value also matches. */
    List<Subschema> conjuncts() {
        List<Subschema> all = new ArrayList<>(targets.values());
        all.addAll(children("allOf"));
        return all;
    }

    /** The subschemas that may be applied to the same value. */
    List<Subschema> inPlace() {
        List<Subschema> all = conjuncts();
        Stream.of("anyOf", "oneOf", "dependencies", "dependentSchemas").forEach(name -> all.addAll(children(name)));
        Stream.of("not", "if", "then", "else").filter(this::has).forEach(name -> all.add(child(name)));
        return all;
    }

    /**
     * The schemas whose properties {@code unevaluatedProperties} leaves alone; just this one without that keyword.
     *
     * @param strict here and below: where the answer depends on the value, whether to err towards rejecting it
     */
    Set<Subschema> scope(boolean strict, StepBudget steps) {
        if (!has("unevaluatedProperties") || has("additionalProperties")) {
            return Set.of(this);
        }
        Set<Subschema> scope = new LinkedHashSet<>();
        Deque<Subschema> open = new ArrayDeque<>(List.of(this));
        while (!open.isEmpty()) {
            steps.spend(1);
            Subschema next = open.pop();
            if (scope.add(next)) {
                open.addAll(strict ? next.conjuncts() : next.inPlace());
            }
        }
        return scope;
    }

    /** The subschemas that apply to a property. */
    List<Subschema> property(String name, boolean strict, StepBudget steps) {
        steps.spend(1L + get("patternProperties").size());
        List<Subschema> all = new ArrayList<>();
        if (get("properties").has(name)) {
            all.add(at(get("properties").get(name)));
        }
        for (var entry : get("patternProperties").properties()) {
            if (pattern(entry.getKey()).matches(name, steps)) {
                all.add(at(entry.getValue()));
            }
        }
        if (all.isEmpty()
                && scope(strict, steps).stream()
                        .noneMatch(part -> part.get("properties").has(name))) {
            all.add(otherProperties(strict, steps));
        }
        return all;
    }

    /** The subschema for properties that its scope does not name and its patterns do not match. */
    Subschema otherProperties(boolean strict, StepBudget steps) {
        boolean uncertain = !strict
                && scope(false, steps).stream()
                        .skip(1)
                        .anyMatch(part -> part.has("patternProperties")
                                || part.has("additionalProperties")
                                || part.has("unevaluatedProperties"));
        return child(has("additionalProperties") || uncertain ? "additionalProperties" : "unevaluatedProperties");
    }

    /** The schemas of the first items, one each. */
    JsonNode tuple() {
        return get(get("items").isArray() ? "items" : "prefixItems");
    }

    Subschema item(int index, boolean strict) {
        if (index < tuple().size()) {
            return at(tuple().get(index));
        }
        String rest = get("items").isArray() ? "additionalItems" : "items";
        boolean unevaluated = !has(rest)
                && has("unevaluatedItems")
                && (strict || (!has("contains") && inPlace().isEmpty()));
        return child(unevaluated ? "unevaluatedItems" : rest);
    }
}
