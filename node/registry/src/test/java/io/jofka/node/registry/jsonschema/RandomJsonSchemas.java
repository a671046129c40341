package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SpecificationVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Schemas and values over few names and numbers, so that they often meet at their boundaries. */
final class RandomJsonSchemas {
    private final Random random;
    private final boolean modern;
    private final List<Place> places = new ArrayList<>();
    private final ObjectNode root;

    /** @param inside whether it is below a property or item, where a reference cannot loop */
    private record Place(ObjectNode schema, boolean inside) {}

    RandomJsonSchemas(Random random) {
        this.random = random;
        modern = random.nextInt(3) > 0;
        root = schema(2, false);
        root.putObject("definitions").set("d", schema(1, false));
        if (modern) {
            root.put("$schema", SpecificationVersion.DRAFT_2020_12.getDialectId());
        }
    }

    String text() {
        // The unmodified validator, which judges, wrongly applies uniqueItems to objects.
        places.stream()
                .filter(place -> place.schema.has("uniqueItems"))
                .forEach(place -> place.schema.put("type", "array"));
        return root.toString();
    }

    /** Adds, replaces or removes one keyword. */
    void change() {
        Place place = places.get(random.nextInt(places.size()));
        String[] present = place.schema
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !name.equals("definitions") && !name.equals("$schema"))
                .toArray(String[]::new);
        switch (present.length == 0 ? 0 : random.nextInt(3)) {
            case 0 -> set(place, keyword(random.nextInt(4)), 1);
            case 1 -> set(place, pick(present), 1);
            default -> place.schema.remove(pick(present));
        }
    }

    JsonNode value(int depth) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (random.nextInt(depth == 0 ? 4 : 10)) {
            case 0 -> random.nextBoolean() ? nodes.nullNode() : nodes.booleanNode(random.nextBoolean());
            case 1 -> nodes.numberNode(random.nextInt(-1, 5));
            case 2 -> nodes.numberNode(random.nextInt(-1, 3) + 0.5);
            case 3 -> nodes.textNode(pick("", "a", "b", "ab", "é \"\n"));
            case 4, 5, 6 ->
                nodes.arrayNode()
                        .addAll(Stream.generate(() -> value(depth - 1))
                                .limit(random.nextInt(4))
                                .toList());
            default -> {
                ObjectNode object = nodes.objectNode();
                for (int i = random.nextInt(4); i > 0; i--) {
                    object.set(pick("a", "b", "ab", "c"), value(depth - 1));
                }
                yield object;
            }
        };
    }

    private ObjectNode schema(int depth, boolean inside) {
        Place place = new Place(JsonNodeFactory.instance.objectNode(), inside);
        places.add(place);
        int family = random.nextInt(4);
        for (int i = depth < 0 ? 0 : 1 + random.nextInt(depth + 2); i > 0; i--) {
            set(place, keyword(random.nextInt(3) == 0 ? 3 : family), depth);
        }
        return place.schema;
    }

    private JsonNode child(int depth, boolean inside) {
        return random.nextInt(depth == 0 ? 2 : 8) == 0
                ? BooleanNode.valueOf(random.nextInt(4) == 0)
                : schema(depth - 1, inside);
    }

    private String keyword(int family) {
        String names = switch (family) {
            case 0 ->
                "type enum const minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength maxLength pattern";
            case 1 ->
                "properties properties required additionalProperties patternProperties propertyNames minProperties maxProperties "
                        + (modern ? "unevaluatedProperties dependentSchemas dependentRequired" : "dependencies");
            case 2 ->
                "items minItems maxItems uniqueItems contains "
                        + (modern ? "prefixItems unevaluatedItems minContains maxContains" : "additionalItems");
            default -> "type type $ref allOf anyOf oneOf not if";
        };
        return pick(names.split(" ", -1));
    }

    private void set(Place place, String keyword, int depth) {
        ObjectNode schema = place.schema;
        switch (keyword) {
            case "type" ->
                Stream.generate(() -> pick("object", "array", "string", "integer", "number", "null", "boolean"))
                        .limit(3)
                        .distinct()
                        .forEach(schema.putArray(keyword)::add);
            case "enum" -> Stream.generate(() -> value(1)).limit(3).distinct().forEach(schema.putArray(keyword)::add);
            case "const" -> schema.set(keyword, value(0));
            case "multipleOf" -> schema.put(keyword, random.nextInt(1, 5) / 2.0);
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" ->
                schema.put(keyword, random.nextInt(5) / 2.0);
            case "minLength", "maxLength", "minItems", "maxItems", "minProperties", "maxProperties" ->
                schema.put(keyword, random.nextInt(3));
            case "minContains", "maxContains" ->
                schema.put(keyword, random.nextInt(2) + (keyword.startsWith("max") ? 1 : 0));
            case "pattern" -> schema.put(keyword, pick("^a", "b"));
            case "uniqueItems" -> schema.put(keyword, random.nextBoolean());
            case "required" -> schema.putArray(keyword).add(pick("a", "b"));
            case "dependentRequired" ->
                schema.withObjectProperty(keyword).putArray(pick("a", "b")).add(pick("b", "c"));
            case "dependencies", "dependentSchemas" ->
                schema.withObjectProperty(keyword).set(pick("a", "b"), child(depth, place.inside));
            case "properties", "patternProperties" ->
                schema.withObjectProperty(keyword).set(pick("a", "b"), child(depth, true));
            case "$ref" -> schema.put(place.inside ? keyword : "title", pick("#", "#/definitions/d"));
            case "title" -> schema.remove(keyword);
            case "allOf", "anyOf", "oneOf" ->
                schema.withArrayProperty(keyword)
                        .add(child(depth, place.inside))
                        .add(child(depth, place.inside));
            case "prefixItems" -> schema.withArrayProperty(keyword).add(child(depth, true));
            case "items" ->
                schema.set(
                        keyword,
                        modern || random.nextBoolean()
                                ? child(depth, true)
                                : schema.arrayNode().add(child(depth, true)));
            case "if" -> List.of("if", "then", "else").forEach(name -> schema.set(name, child(depth, place.inside)));
            case "not", "then", "else" -> schema.set(keyword, child(depth, place.inside));
            default -> schema.set(keyword, child(depth, true));
        }
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
