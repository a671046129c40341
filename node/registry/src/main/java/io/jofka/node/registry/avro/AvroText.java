package io.jofka.node.registry.avro;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.apache.avro.NameValidator;
import org.apache.avro.ParseContext;
import org.apache.avro.Schema;
import org.apache.avro.util.SchemaResolver;
import org.apache.avro.util.Schemas;

/** Parses and prints schemas. */
final class AvroText {
    private static final ObjectMapper JSON = new ObjectMapper().enable(JsonParser.Feature.ALLOW_COMMENTS);
    private static final Set<String> NESTED_SCHEMAS = Set.of("type", "fields", "items", "values");
    private static final int MAX_TOKENS = 500_000;
    private static final int MAX_LINK_STEPS = 20_000_000;
    private static final int MAX_NAME_CHARACTERS = 16 << 20;

    /** A nested record takes up to four levels of JSON: itself, its fields, a field and a union. */
    private static final int MAX_JSON_DEPTH = 5 * ParsedSchema.MAX_DEPTH;

    /** The library warns of every misplaced logical type, so one request could fill the node's log. */
    private static final Logger LIBRARY_LOG = Logger.getLogger("org.apache.avro");

    static {
        LIBRARY_LOG.setLevel(Level.SEVERE);
    }

    /** @param referenced the types that other schemas define, by full name */
    record Parsed(Schema schema, Map<String, Schema> referenced) {
        @SuppressWarnings("deprecation") // the only method that prints referenced types by name
        String text() {
            return schema.toString(referenced.values(), false);
        }
    }

    private boolean checkNames;
    private int tokens;
    private long nameCharacters;

    private AvroText() {}

    @SuppressWarnings("deprecation") // the only switches that also apply while references are resolved
    static Parsed parse(SchemaSource source) {
        boolean defaultsBefore = Schema.getValidateDefaults();
        NameValidator namesBefore = Schema.getNameValidator();
        Schema.setNameValidator(NameValidator.NO_VALIDATION);
        Schema.setValidateDefaults(false); // for this thread; the library's check can take exponential time
        try {
            return new AvroText().read(source);
        } catch (JsonProcessingException notJson) {
            JsonLocation at = notJson.getLocation();
            String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw new InvalidSchema("Invalid JSON" + place + ": " + notJson.getOriginalMessage());
        } catch (IOException | RuntimeException invalid) { // the library throws many kinds
            throw new InvalidSchema(shorten(Objects.requireNonNullElse(invalid.getMessage(), "Not an Avro schema.")));
        } catch (StackOverflowError longChain) { // the library follows names recursively to compare or report a type
            throw AvroType.tooDeep();
        } finally {
            Schema.setValidateDefaults(defaultsBefore);
            Schema.setNameValidator(namesBefore);
        }
    }

    private Parsed read(SchemaSource source) throws IOException {
        ParseContext context = new ParseContext(new NameValidator() {
            @Override
            public Result validate(String name) {
                return checkNames ? UTF_VALIDATOR.validate(name) : OK;
            }
        });
        Schema.Parser parser = new Schema.Parser(context).setValidateDefaults(false);
        for (SchemaSource.Import other : source.imports()) {
            parser.parseInternal(withinLimits(other.text()));
        }
        Map<String, Schema> referenced = context.typesByName();
        checkNames = !source.imported();
        Schema schema = parser.parseInternal(withinLimits(source.text()));
        if (SchemaResolver.isUnresolvedSchema(schema)) {
            throw new InvalidSchema("Undefined schema: " + SchemaResolver.getUnresolvedSchemaName(schema));
        }
        return new Parsed(resolve(schema, context), referenced);
    }

    /** Links names that were used before their type was complete. The context's own method takes quadratic time. */
    private Schema resolve(Schema schema, ParseContext context) {
        Set<String> linked = new HashSet<>();
        var resolver = new SchemaResolver.ResolvingVisitor(name -> {
            if (linked.add(name) && (long) linked.size() * tokens > MAX_LINK_STEPS) {
                throw new InvalidSchema(
                        "Too many types are recursive or used before their definition for a schema of this size.");
            }
            return context.getNamedSchema(name);
        });
        Schemas.visit(schema, resolver);
        return resolver.getResolved(schema);
    }

    /** Limits what the library builds: a tree of all tokens, and a copy of the namespace for each name. */
    private String withinLimits(String text) throws IOException {
        long strings = 0;
        int longestName = 0;
        int documents = 0;
        try (JsonParser json = JSON.createParser(text)) {
            while (json.nextToken() != null) {
                int depth = json.getParsingContext().getNestingDepth();
                documents += depth == 0 ? 1 : 0;
                if (depth > MAX_JSON_DEPTH) {
                    throw AvroType.tooDeep();
                }
                if (++tokens > MAX_TOKENS) {
                    throw new InvalidSchema(
                            "The schema and its references have more than " + MAX_TOKENS + " JSON tokens.");
                }
                if (json.hasToken(JsonToken.VALUE_STRING)) {
                    strings++;
                    if ("name".equals(json.currentName()) || "namespace".equals(json.currentName())) {
                        longestName = Math.max(longestName, json.getTextLength());
                    }
                }
            }
        }
        nameCharacters += strings * longestName;
        if (nameCharacters > MAX_NAME_CHARACTERS) {
            throw new InvalidSchema("A name of " + longestName + " characters is too long for a schema of this size.");
        }
        if (documents != 1) {
            throw new InvalidSchema("A schema must be exactly one JSON value.");
        }
        return text;
    }

    /** The schema with all types inlined, members and aliases sorted, and one notation for each name and number. */
    static String canonical(Schema schema, boolean withoutJavaStrings) {
        try {
            return JSON.writeValueAsString(normalize(JSON.readTree(schema.toString()), true, withoutJavaStrings));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** @param isSchema false inside defaults and custom properties */
    private static Object normalize(JsonNode node, boolean isSchema, boolean withoutJavaStrings) {
        if (node.isArray()) {
            List<Object> items = new ArrayList<>();
            for (JsonNode item : node) {
                items.add(normalize(item, isSchema, withoutJavaStrings));
            }
            return items;
        }
        if (!(node instanceof ObjectNode object)) {
            return node.isNumber() ? node.decimalValue().stripTrailingZeros() : node;
        }
        if (isSchema && withoutJavaStrings && object.remove("avro.java.string") != null && object.size() == 1) {
            return object.path("type");
        }
        Map<String, Object> members = new TreeMap<>();
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            String name = member.getKey();
            members.put(
                    name,
                    isSchema && name.equals("aliases")
                            ? member.getValue()
                                    .valueStream()
                                    .map(JsonNode::asText)
                                    .sorted()
                                    .toList()
                            : normalize(
                                    member.getValue(), isSchema && NESTED_SCHEMAS.contains(name), withoutJavaStrings));
        }
        return members;
    }

    /** Cuts a user's text for an error message. */
    static String shorten(String text) {
        return text.length() <= 300 ? text : text.substring(0, 300) + "...";
    }

    /** The first names, for an error message. */
    static String list(List<String> names) {
        return names.stream()
                .limit(20)
                .map(AvroText::shorten)
                .collect(Collectors.joining(", ", "", names.size() > 20 ? ", ..." : ""));
    }
}
