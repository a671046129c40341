package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.path.NodePath;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.List;
import java.util.Set;

/** Checks one keyword of a schema and counts its steps. Does nothing once the current alternative has failed. */
final class CountedKeyword extends AbstractKeywordValidator {
    private static final int MAX_NESTING = 6 * ParsedSchema.MAX_DEPTH;
    private static final int STEPS_PER_ANNOTATION = 100;
    private static final Set<String> ITERATING = Set.of(
            "properties",
            "patternProperties",
            "additionalProperties",
            "unevaluatedProperties",
            "propertyNames",
            "dependencies",
            "dependentRequired",
            "dependentSchemas",
            "items",
            "prefixItems",
            "unevaluatedItems",
            "contains",
            "uniqueItems");

    private final Assertions.Assertion assertion;
    private final JsonNode owner;
    private final boolean iterates;
    private final boolean union;
    private final long weight;
    private final long instructionsPerName;

    CountedKeyword(Keyword keyword, SchemaLocation location, Subschema owner, Assertions.Assertion assertion) {
        super(keyword, owner.node.path(keyword.getValue()), location);
        String name = keyword.getValue();
        this.assertion = assertion;
        this.owner = owner.node;
        iterates = ITERATING.contains(name);
        union = name.equals("anyOf") || name.equals("oneOf");
        weight = 1L
                + switch (name) {
                    case "enum" -> 0;
                    case "$dynamicRef", "$recursiveRef" -> 20;
                    case "dependencies", "dependentRequired" ->
                        schemaNode.valueStream().mapToInt(JsonNode::size).sum();
                    default -> schemaNode.size() / 4;
                };
        instructionsPerName = name.equals("patternProperties") || name.equals("additionalProperties")
                ? owner.node
                        .path("patternProperties")
                        .propertyStream()
                        .mapToLong(entry -> owner.pattern(entry.getKey()).instructions())
                        .sum()
                : 0;
    }

    @Override
    public void validate(ExecutionContext context, JsonNode value, JsonNode root, NodePath at) {
        Evaluation run = (Evaluation) context;
        List<Error> errors = run.getErrors();
        if (!errors.isEmpty()) {
            run.steps.spend(1);
            return;
        }
        count(run, value, at);
        if (!assertion.holds(value, run, at)) {
            run.addError(
                    Violations.of(getKeyword(), schemaNode, at).arguments(owner).build());
        } else if (errors.size() > 1) {
            Error kept = union ? Violations.ofUnion(getKeyword(), errors, at) : errors.getFirst();
            errors.clear();
            errors.add(kept);
        }
    }

    private void count(Evaluation run, JsonNode value, NodePath at) {
        int nesting = run.getEvaluationSchema().size();
        if (nesting > MAX_NESTING) {
            throw new InvalidValue(
                    Violations.pointer(at), "The check is nested deeper than " + MAX_NESTING + " subschemas.");
        }
        run.steps.spend(weight
                + (iterates ? value.size() : 0)
                + (value.isTextual() ? value.textValue().length() / 64 : 0));
        if (instructionsPerName > 0) {
            value.fieldNames().forEachRemaining(name -> run.steps.match(name, instructionsPerName));
        }
        if (run.isUnevaluatedPropertiesPresent() || run.isUnevaluatedItemsPresent()) {
            // The library keeps a list of what each keyword has evaluated, and searches these lists.
            run.steps.spend(nesting / 8 + (iterates ? STEPS_PER_ANNOTATION + 10L * value.size() : 0));
            run.steps.spend(
                    run.getAnnotations().asMap().getOrDefault(at, List.of()).size());
        }
    }
}
