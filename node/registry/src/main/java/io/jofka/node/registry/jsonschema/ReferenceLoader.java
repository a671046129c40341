package io.jofka.node.registry.jsonschema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.Pattern;
import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.InputFormat;
import com.networknt.schema.resource.InputStreamSource;
import com.networknt.schema.resource.SchemaLoader;
import com.networknt.schema.serialization.NodeReader;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.SchemaSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All that the library may load: the references of one schema, and the meta-schemas in its own jar. */
final class ReferenceLoader extends SchemaLoader implements NodeReader {
    /** The address of a schema without {@code $id}. It has folders so that {@code ../a} and {@code a} differ. */
    static final String BASE = "registry://schema/-/-/-/-/-/-";

    private static final Pattern META_SCHEMA = Pattern.compile(
            "https?://json-schema\\.org/(draft-0[467]/schema|draft/(2019-09|2020-12)/(schema|meta/[a-z-]+))");
    private static final int MAX_CHARACTERS = 32 << 20;

    private final Map<String, String> byName = new TreeMap<>();
    private final Map<String, String> byAddress = new HashMap<>();
    private final Map<String, JsonNode> loadedById = new HashMap<>();
    private String currentRef = "";
    private long characters;

    ReferenceLoader(JsonNode root, List<SchemaSource.Import> imports) {
        super(List.of(), List.of());
        measure(root, 0);
        loadedById.put(id(root), root);
        String base = id(root).isEmpty() ? BASE : AbsoluteIri.resolve(BASE, id(root));
        for (SchemaSource.Import reference : imports) {
            String name = withoutFragment(reference.name());
            JsonNode tree = read(reference.text());
            String earlier = byName.put(name, reference.text());
            if (earlier != null && !read(earlier).equals(tree)) {
                throw new InvalidSchema("Two different schemas are referenced as " + JsonTree.abbreviate(name) + ".");
            }
            byAddress.put(AbsoluteIri.resolve(base, name), reference.text());
            byAddress.putIfAbsent(id(tree), reference.text());
        }
    }

    static JsonNode read(String text) {
        byte[] bytes = bytes(text);
        return JsonTree.read(bytes, 0, bytes.length);
    }

    static byte[] bytes(String text) {
        if (!UTF_8.newEncoder().canEncode(text)) {
            throw new InvalidSchema("The schema has an unpaired surrogate.");
        }
        return text.getBytes(UTF_8);
    }

    /** Announces the next {@code $ref}: references are named as it is written, but the library asks for an address. */
    void setCurrentRef(String ref) {
        currentRef = withoutFragment(ref);
    }

    @Override
    public InputStreamSource getSchemaResource(AbsoluteIri address) {
        String text = byName.getOrDefault(currentRef, byAddress.get(address.toString()));
        if (text != null) {
            return () -> new ByteArrayInputStream(bytes(text));
        }
        if (META_SCHEMA.matches(address.toString())) {
            return super.getSchemaResource(address);
        }
        throw new InvalidSchema(
                "The $ref " + JsonTree.abbreviate(currentRef)
                        + " is not among the schema's references, and nothing is fetched. Register that schema, and add a reference with this name.");
    }

    @Override
    public JsonNode readTree(String text, InputFormat format) {
        JsonNode tree = read(text);
        characters += text.length();
        measure(tree, currentRef.length());
        // Some generators give all schemas one $id, and the library would mix up their definitions.
        if (tree instanceof ObjectNode schema
                && !id(tree).isEmpty()
                && !loadedById.computeIfAbsent(id(tree), _ -> tree).equals(tree)) {
            schema.remove(List.of("$id", "id"));
        }
        return tree;
    }

    @Override
    public JsonNode readTree(InputStream text, InputFormat format) throws IOException {
        return readTree(new String(text.readAllBytes(), UTF_8), format);
    }

    /** The library keeps the addresses of subschemas, and each repeats all names and ids above it. */
    private void measure(JsonNode node, long above) {
        long address = above + id(node).length();
        characters += 64 + address;
        if (characters > MAX_CHARACTERS) {
            throw new InvalidSchema("The schema is too large: it has too many values, or their paths are too long.");
        }
        if (node.isArray()) {
            node.forEach(item -> measure(item, address + 2));
        }
        node.forEachEntry((name, member) -> measure(member, address + name.length() + 1));
    }

    private static String id(JsonNode schema) {
        return withoutFragment(schema.path(schema.has("$id") ? "$id" : "id").asText());
    }

    private static String withoutFragment(String uri) {
        return uri.contains("#") ? uri.substring(0, uri.indexOf('#')) : uri;
    }
}
