package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Something that the document has against a request.
 *
 * @param name the parameter, or the place in the body
 * @param type the type that the document demands there, if it matters
 */
record Flaw(Kind kind, String name, String type, String value) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final ObjectReader STRICT = Rest.JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    enum Kind {
        UNKNOWN_PARAMETER,
        REPEATED_PARAMETER,
        PARAMETER_VALUE,
        MEDIA_TYPE,
        NOT_JSON,
        UNKNOWN_MEMBER,
        MISSING_MEMBER,
        MEMBER_VALUE
    }

    /** All flaws of a request. */
    static List<Flaw> of(ContractDocument document, Call call) {
        List<Flaw> flaws = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Call.Argument argument : call.arguments()) {
            Optional<JsonNode> schema =
                    call.operation().parameter(argument.name()).map(known -> document.resolve(known.path("schema")));
            if (schema.isEmpty()) {
                flaws.add(new Flaw(Kind.UNKNOWN_PARAMETER, argument.name(), "", argument.value()));
            } else if (!seen.add(argument.name())) {
                if (!schema.get().path("type").asText().equals("array")) {
                    flaws.add(new Flaw(Kind.REPEATED_PARAMETER, argument.name(), "", argument.value()));
                }
            } else if (!document.violations(schema.get(), typed(schema.get(), argument.value()))
                    .isEmpty()) {
                flaws.add(new Flaw(
                        Kind.PARAMETER_VALUE,
                        argument.name(),
                        schema.get().path("type").asText(),
                        argument.value()));
            }
        }
        flaws.addAll(ofBody(document, call));
        return flaws;
    }

    private static List<Flaw> ofBody(ContractDocument document, Call call) {
        JsonNode types = call.operation().consumes();
        if (call.body().length == 0
                && !call.operation().node().at("/requestBody/required").asBoolean()) {
            return List.of();
        }
        if (!types.has(call.type())) {
            return types.has("*/*") ? List.of() : List.of(new Flaw(Kind.MEDIA_TYPE, "", "", call.type()));
        }
        if (!call.type().endsWith("json") || call.type().endsWith("ndjson")) {
            return List.of();
        }
        JsonNode schema = types.path(call.type()).path("schema");
        JsonNode body = json(call.body());
        if (body.isMissingNode()) {
            return List.of(new Flaw(Kind.NOT_JSON, "", "", ""));
        }
        List<Flaw> flaws = new ArrayList<>();
        document.unknownMembers(schema, body).forEach(place -> flaws.add(new Flaw(Kind.UNKNOWN_MEMBER, place, "", "")));
        for (var violation : document.violations(schema, body)) {
            String place = violation.getInstanceLocation().toString();
            if ("required".equals(violation.getKeyword())) {
                flaws.add(new Flaw(Kind.MISSING_MEMBER, place + "/" + violation.getProperty(), "", ""));
            } else {
                String type = "type".equals(violation.getKeyword())
                        ? violation.getSchemaNode().asText()
                        : "";
                flaws.add(new Flaw(
                        Kind.MEMBER_VALUE,
                        place,
                        type,
                        violation.getInstanceNode().toString()));
            }
        }
        return flaws;
    }

    /** The value of a body; a missing node if it is not JSON. */
    static JsonNode json(byte[] body) {
        try {
            return STRICT.readTree(body);
        } catch (IOException e) {
            return JSON.missingNode();
        }
    }

    /** What a parameter's text means to its schema. */
    private static JsonNode typed(JsonNode schema, String text) {
        return switch (schema.path("type").asText()) {
            case "integer" ->
                text.matches("-?[0-9]{1,40}") ? JSON.numberNode(new BigInteger(text)) : JSON.textNode(text);
            case "boolean" -> text.matches("true|false") ? JSON.booleanNode(text.equals("true")) : JSON.textNode(text);
            case "array" ->
                JSON.arrayNode()
                        .addAll(Stream.of(text.split(",", -1))
                                .filter(_ -> !text.isEmpty())
                                .map(JSON::textNode)
                                .toList());
            default -> JSON.textNode(text);
        };
    }

    @Override
    public String toString() {
        return (kind + " " + name + " " + value.substring(0, Math.min(40, value.length()))).strip();
    }
}
