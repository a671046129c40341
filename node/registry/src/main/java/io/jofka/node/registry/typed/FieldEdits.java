package io.jofka.node.registry.typed;

import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.JsonScanner;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies valid JSON of limited depth, and changes some of its fields. A field has a path such as {@code lines.price}, to which
 * arrays and maps add no name. Confined to one copy.
 */
final class FieldEdits {
    private static final int MAX_DEPTH = 1_000;
    private static final int MAX_ADDED_BYTES = 8 << 20;

    private final long maxBytes;
    private final Map<String, Integer> mapDepths;
    private final Map<String, String> defaults;
    private final Set<String> replaced;
    private final JsonOut out;

    /** One JSON value. */
    private record Slice(byte[] bytes, int from, int to) {
        static Slice of(ByteBuffer json) {
            int start = json.arrayOffset() + json.position();
            return new Slice(json.array(), start, start + json.remaining());
        }

        JsonScanner scan() {
            return new JsonScanner(bytes, from, to, MAX_DEPTH);
        }

        Slice next(JsonScanner json) {
            int start = json.position();
            json.value();
            return new Slice(bytes, start, json.position());
        }

        /** By their names as written, without the quotes; empty unless this is an object. */
        Map<String, Slice> members() {
            Map<String, Slice> members = new LinkedHashMap<>();
            JsonScanner json = scan();
            for (boolean hasMore = json.take('{') && !json.take('}'); hasMore; hasMore = json.more('}')) {
                int start = json.position();
                json.name();
                String name = new String(bytes, start, json.position() - start, StandardCharsets.UTF_8);
                members.put(name.substring(name.indexOf('"') + 1, name.lastIndexOf('"')), next(json));
            }
            return members;
        }
    }

    private FieldEdits(Map<String, Integer> mapDepths, Map<String, String> defaults, Set<String> replaced, int bytes) {
        this.mapDepths = mapDepths;
        this.defaults = defaults;
        this.replaced = replaced;
        this.maxBytes = (long) bytes + MAX_ADDED_BYTES;
        this.out = new JsonOut(bytes);
    }

    /**
     * Adds the fields that objects lack.
     *
     * @param defaults JSON by path
     * @param mapDepths how many maps are nested in each field
     */
    static ByteBuffer withDefaults(ByteBuffer json, Map<String, String> defaults, Map<String, Integer> mapDepths) {
        return defaults.isEmpty()
                ? json
                : new FieldEdits(mapDepths, defaults, Set.of(), json.remaining()).copy(json, json);
    }

    /** Gives these fields the values that they have in {@code source}, or leaves them out if it does. */
    static ByteBuffer withFieldsOf(
            ByteBuffer json, ByteBuffer source, Set<String> paths, Map<String, Integer> mapDepths) {
        return new FieldEdits(mapDepths, Map.of(), paths, json.remaining()).copy(json, source);
    }

    private ByteBuffer copy(ByteBuffer json, ByteBuffer source) {
        value(Slice.of(json), Slice.of(source), "", 0);
        return ByteBuffer.wrap(out.array(), 0, out.length());
    }

    private void value(Slice value, @Nullable Slice source, String path, int mapDepth) {
        if (out.length() > maxBytes) {
            throw new InvalidValue("The JSON would be too large with the fields of the class.");
        }
        int kind = value.scan().peek();
        if (source == null || source.scan().peek() != kind || (kind != '[' && kind != '{')) {
            out.raw(value.bytes(), value.from(), value.to());
        } else if (kind == '[') {
            array(value, source, path, mapDepth);
        } else {
            object(value.members(), source.members(), path, mapDepth);
        }
    }

    private void array(Slice value, Slice source, String path, int mapDepth) {
        JsonScanner items = value.scan();
        JsonScanner sources = source.scan();
        boolean hasSource = sources.take('[') && !sources.take(']');
        int first = out.raw('[').length();
        for (boolean hasMore = items.take('[') && !items.take(']'); hasMore; hasMore = items.more(']')) {
            out.ascii(out.length() > first ? "," : "");
            value(value.next(items), hasSource ? source.next(sources) : null, path, mapDepth);
            hasSource = hasSource && sources.more(']');
        }
        out.raw(']');
    }

    private void object(Map<String, Slice> members, Map<String, Slice> sources, String path, int mapDepth) {
        boolean isMap = mapDepth < mapDepths.getOrDefault(path, 0);
        String prefix = path.isEmpty() ? "" : path + ".";
        if (!isMap) {
            members.keySet().removeIf(name -> replaced.contains(prefix + name));
            sources.forEach((name, source) -> {
                if (replaced.contains(prefix + name)) {
                    members.put(name, source);
                }
            });
            defaults.forEach((field, json) -> {
                if (field.startsWith(prefix) && field.indexOf('.', prefix.length()) < 0) {
                    members.putIfAbsent(
                            field.substring(prefix.length()), Slice.of(StandardCharsets.UTF_8.encode(json)));
                }
            });
        }
        int first = out.raw('{').length();
        members.forEach((name, member) -> {
            byte[] head = ((out.length() > first ? ",\"" : "\"") + name + "\":").getBytes(StandardCharsets.UTF_8);
            out.raw(head, 0, head.length);
            value(member, sources.get(name), isMap ? path : prefix + name, isMap ? mapDepth + 1 : 0);
        });
        out.raw('}');
    }
}
