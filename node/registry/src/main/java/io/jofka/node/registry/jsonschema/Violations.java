package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the validator's findings into a pointer and an English sentence that names the keyword. */
final class Violations {
    private static final int MAX_ALTERNATIVES = 3;

    private Violations() {}

    static Error.Builder of(String keyword, JsonNode rule, NodePath at) {
        return Error.builder().keyword(keyword).schemaNode(rule).instanceLocation(at);
    }

    /** The violation of the alternative that the value was evidently meant for, or else a summary. */
    static Error ofUnion(String keyword, List<Error> errors, NodePath at) {
        boolean oneOf = keyword.equals("oneOf");
        if (oneOf && "oneOf.indexes".equals(errors.getFirst().getMessageKey())) {
            return errors.getFirst();
        }
        List<Error> alternatives = errors.subList(oneOf ? 1 : 0, errors.size());
        int best = alternatives.stream()
                .mapToInt(error -> closeness(error, at))
                .max()
                .orElseThrow();
        List<Error> closest = alternatives.stream()
                .filter(error -> closeness(error, at) == best)
                .limit(MAX_ALTERNATIVES)
                .toList();
        if (closest.size() == 1) {
            return closest.getFirst();
        }
        Object[] causes = closest.stream()
                .flatMap(Violations::causes)
                .limit(MAX_ALTERNATIVES)
                .toArray();
        return of(keyword, MissingNode.getInstance(), at).arguments(causes).build();
    }

    private static Stream<Error> causes(Error error) {
        return isSummary(error) ? Stream.of(error.getArguments()).map(Error.class::cast) : Stream.of(error);
    }

    private static boolean isSummary(Error error) {
        return error.getKeyword().endsWith("Of") && error.getSchemaNode().isMissingNode();
    }

    /** Scores how nearly an alternative matched: 0 for a wrong type, 1 for a wrong discriminator, otherwise 2. */
    private static int closeness(Error error, NodePath at) {
        return switch (error.getKeyword()) {
            case "type", "false" -> error.getInstanceLocation().equals(at) ? 0 : 2;
            case "const" -> 1;
            case "enum" -> error.getSchemaNode().size() == 1 ? 1 : 2;
            default -> 2;
        };
    }

    static InvalidValue explain(Error error) {
        String keyword = error.getKeyword();
        NodePath at = error.getInstanceLocation();
        if (isSummary(error)) {
            String causes = causes(error)
                    .map(Violations::explain)
                    .map(cause -> cause.pointer().equals(pointer(at))
                            ? cause.rule()
                            : JsonTree.abbreviate(cause.pointer()) + ": " + cause.rule())
                    .distinct()
                    .collect(Collectors.joining(" Or: "));
            return new InvalidValue(pointer(at), "The value matches no alternative (" + keyword + "). " + causes);
        }
        String rule = message(error) + (keyword.equals("false") ? "." : " (" + keyword + ").");
        return new InvalidValue(pointer(error.getProperty() == null ? at : at.append(error.getProperty())), rule);
    }

    static String pointer(NodePath at) {
        return at.getParent() == null
                ? ""
                : pointer(at.getParent()) + pointerSegment(at.getElement(-1).toString());
    }

    static String pointerSegment(String name) {
        return "/" + name.replace("~", "~0").replace("/", "~1");
    }

    private static String message(Error error) {
        String keyword = error.getKeyword();
        JsonNode rule = error.getSchemaNode();
        String text = JsonTree.abbreviate(rule);
        String limit = (keyword.startsWith("min") ? "at least " : "at most ") + text;
        Object[] arguments = error.getArguments();
        return switch (keyword) {
            case "type" ->
                "Expected " + text.replaceAll("[\\[\\]\"]", "").replace(",", " or ") + ", found " + arguments[0];
            case "const" -> "The value must be " + text;
            case "enum" -> "The value must be one of " + text;
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" ->
                "The number must be "
                        + Objects.requireNonNull(Bound.of(keyword, (JsonNode) arguments[0]))
                                .describe();
            case "multipleOf" -> "The number must be a multiple of " + text;
            case "minLength", "maxLength" -> "The length of the string must be " + limit;
            case "minItems", "maxItems" -> "The number of items must be " + limit;
            case "minProperties", "maxProperties" -> "The number of properties must be " + limit;
            case "pattern" -> "The string must match " + JsonTree.abbreviate(rule.asText());
            case "required" -> "The property is missing";
            case "additionalProperties", "unevaluatedProperties" -> "The schema does not allow this property";
            case "propertyNames" -> "The name of the property must match " + text;
            case "dependencies", "dependentRequired" ->
                "The property also requires " + JsonTree.abbreviate(rule.path(error.getProperty()));
            case "items", "additionalItems", "unevaluatedItems" -> "The array has more items than the schema allows";
            case "uniqueItems" -> "The items must be unique";
            case "contains", "minContains" -> "Too few items match " + text;
            case "maxContains" -> "Too many items match " + text;
            case "oneOf" -> "The value matches more than one alternative";
            case "not" -> "The value must not match " + text;
            default -> "The schema allows no value here";
        };
    }
}
