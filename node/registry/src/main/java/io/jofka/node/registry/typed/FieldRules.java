package io.jofka.node.registry.typed;

import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Completes and checks the fields of valid JSON. A field has a path such as {@code lines.price}, to which arrays and maps add no name.
 *
 * @param defaults the JSON of fields that objects lack
 * @param checks take the JSON of each single value of a field, and may throw {@link InvalidValue}
 * @param omitsNull whether a field that is null is left out
 * @param aliases the field to which a path is renamed
 * @param copies the field whose value is also written under a path
 * @param mapDepths how many maps are nested in each field
 */
record FieldRules(
        Map<String, String> defaults,
        Map<String, Consumer<String>> checks,
        Predicate<String> omitsNull,
        Map<String, Integer> mapDepths,
        Map<String, String> aliases,
        Map<String, String> copies) {
    static final Predicate<String> KEEPS_NULLS = _ -> false;
    static final FieldRules NONE = new FieldRules(Map.of(), Map.of(), KEEPS_NULLS, Map.of());

    FieldRules(
            Map<String, String> defaults,
            Map<String, Consumer<String>> checks,
            Predicate<String> omitsNull,
            Map<String, Integer> mapDepths) {
        this(defaults, checks, omitsNull, mapDepths, Map.of(), Map.of());
    }

    /** Writes each value under all its names, so that no reader has to choose between it and a default. */
    FieldRules withCopies(Map<String, String> names) {
        return new FieldRules(defaults, checks, omitsNull, mapDepths, aliases, names);
    }

    /** @param valid JSON of limited depth, in an array */
    ByteBuffer apply(ByteBuffer valid) {
        if (defaults.isEmpty()
                && aliases.isEmpty()
                && copies.isEmpty()
                && checks.isEmpty()
                && omitsNull.equals(KEEPS_NULLS)) {
            return valid;
        }
        int from = valid.arrayOffset() + valid.position();
        JsonOut out = new JsonOut(valid.remaining());
        JsonScanner json = new JsonScanner(valid.array(), from, from + valid.remaining(), 1);
        new Copy(this, valid.array(), json, out, valid.remaining() + ParsedSchema.MAX_EXPANSION).value("", 0);
        return ByteBuffer.wrap(out.array(), 0, out.length());
    }

    /** Replaces the JSON at the end of an output. */
    void applyFrom(int start, JsonOut out) {
        ByteBuffer json = apply(ByteBuffer.wrap(out.array(), start, out.length() - start));
        out.length(start);
        out.raw(json.array(), json.position(), json.limit());
    }

    private record Copy(FieldRules rules, byte[] bytes, JsonScanner json, JsonOut out, long maxBytes) {
        void value(String path, int mapDepth) {
            if (out.length() > maxBytes) {
                throw new InvalidValue("The JSON would be too large with the fields of the class.");
            }
            if (json.take('{')) {
                object(path, mapDepth);
            } else if (json.take('[')) {
                int first = out.raw('[').length();
                for (boolean hasMore = !json.take(']'); hasMore; hasMore = json.more(']')) {
                    out.ascii(out.length() > first ? "," : "");
                    value(path, mapDepth);
                }
                out.raw(']');
            } else {
                int start = json.position();
                json.value();
                Consumer<String> check = rules.checks.get(path);
                if (check != null) {
                    check.accept(textFrom(start).strip());
                }
                out.raw(bytes, start, json.position());
            }
        }

        private void object(String path, int mapDepth) {
            boolean isMap = mapDepth < rules.mapDepths.getOrDefault(path, 0);
            String prefix = path.isEmpty() ? "" : path + ".";
            Map<String, String> missing = new TreeMap<>(isMap ? Map.of() : rules.defaults);
            missing.keySet().removeIf(field -> !field.startsWith(prefix) || field.indexOf('.', prefix.length()) >= 0);
            AliasedValues aliased = new AliasedValues();
            int first = out.raw('{').length();
            for (boolean hasMore = !json.take('}'); hasMore; hasMore = json.more('}')) {
                int start = json.position();
                json.name();
                String written = prefix + JsonText.string(json.text());
                String field = isMap ? written : rules.aliases.getOrDefault(written, written);
                missing.remove(field);
                int nameEnd = json.position();
                if (!isMap && json.peek() == 'n' && rules.omitsNull.test(field)) {
                    json.value();
                    continue;
                }
                int end = out.length();
                if (!isMap && rules.aliases.containsValue(field)) {
                    value(field, 0);
                    aliased.add(field, written, outputFrom(end), rules.defaults.get(written));
                    out.length(end);
                } else {
                    out.ascii(end > first ? "," : "").raw(bytes, start, nameEnd);
                    int valueStart = out.length();
                    value(isMap ? path : field, isMap ? mapDepth + 1 : 0);
                    if (!isMap && rules.copies.containsValue(field)) {
                        copy(field, outputFrom(valueStart), missing);
                    }
                }
            }
            missing.keySet().removeAll(rules.aliases.keySet());
            missing.putAll(aliased.chosen());
            missing.forEach((field, value) -> {
                if (value.equals("null") && rules.checks.containsKey(field)) {
                    rules.checks.get(field).accept(value);
                }
                byte[] text = value.getBytes(StandardCharsets.UTF_8);
                out.ascii(out.length() > first ? "," : "")
                        .string(field.substring(prefix.length()))
                        .raw(':')
                        .raw(text, 0, text.length);
            });
            out.raw('}');
        }

        private void copy(String field, String value, Map<String, String> added) {
            rules.copies.forEach((path, source) -> {
                if (source.equals(field)) {

                    added.put(path, value);
                }
            });
        }

        private String outputFrom(int start) {
            return new String(out.array(), start, out.length() - start, StandardCharsets.UTF_8).strip();
        }

        private String textFrom(int start) {
            return new String(bytes, start, json.position() - start, StandardCharsets.UTF_8);
        }
    }
}
