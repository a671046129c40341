package io.jofka.tests.product.clients;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The versions of a subject, as a team changes them. */
final class SchemaVersions {
    /** @param fallback the default as JSON, which Protobuf ignores; empty for none */
    record Field(String name, String type, int number, String fallback) {}

    private final String language;
    private final List<List<Field>> versions = new ArrayList<>();

    SchemaVersions(String language, Field... first) {
        this.language = language;
        versions.add(List.of(first));
    }

    List<Field> fields(boolean ofNewest) {
        return ofNewest ? versions.getLast() : versions.getFirst();
    }

    /** Whether a name of the first version has come to mean another field, which only the numbers of Protobuf can show. */
    boolean hasReusedName() {
        return language.equals("protobuf")
                && versions.getLast().stream()
                        .anyMatch(field -> versions.getFirst().stream()
                                .anyMatch(first ->
                                        first.name().equals(field.name()) && first.number() != field.number()));
    }

    /** Adds a version. A change of a field that the subject lacks only gives it another description. */
    void change(String change) {
        int fresh = 10 + versions.size();
        List<Field> fields = new ArrayList<>(versions.getLast());
        fields.replaceAll(old -> switch (change + " " + old.name().replaceAll("\\d", "")) {
            case "widen count" -> new Field(old.name(), "long", old.number(), old.fallback());
            case "replace price" -> new Field(old.name(), "double", fresh, old.fallback());
            case "rename note" -> new Field("note" + fresh, old.type(), old.number(), old.fallback());
            case "default vat" -> new Field(old.name(), old.type(), old.number(), "" + (100 + fresh));
            default -> old;
        });
        if (change.equals("add")) {
            fields.add(new Field("extra" + fresh, "int", fresh, "1"));
        }
        versions.add(fields);
    }

    /** The body that registers the newest version. */
    Map<String, String> registration() {
        String text = switch (language) {
            case "avro" ->
                "{'type':'record','name':'R','doc':'%d','fields':[%s]}"
                        .formatted(
                                versions.size(),
                                join(
                                        ",",
                                        field -> "{'name':'%s','type':'%s'%s}"
                                                .formatted(field.name(), field.type(), fallback(field))));
            case "protobuf" ->
                "syntax = 'proto3'; message R { %s }"
                        .formatted(join(
                                " ",
                                field -> "%s %s = %d;"
                                        .formatted(
                                                field.type()
                                                        .replace("int", "int32")
                                                        .replace("long", "int64"),
                                                field.name(),
                                                field.number())));
            default ->
                "{'type':'object','description':'%d','additionalProperties':false,'properties':{%s}}"
                        .formatted(
                                versions.size(),
                                join(
                                        ",",
                                        field -> "'%s':{'type':'%s'%s}"
                                                .formatted(
                                                        field.name(),
                                                        field.type()
                                                                .replaceAll("int|long", "integer")
                                                                .replaceAll("float|double", "number"),
                                                        fallback(field))));
        };
        return Map.of("schemaType", language.toUpperCase(Locale.ROOT), "schema", text.replace('\'', '"'));
    }

    private String join(String separator, Function<Field, String> declaration) {
        return versions.getLast().stream().map(declaration).collect(Collectors.joining(separator));
    }

    private static String fallback(Field field) {
        return field.fallback().isEmpty() ? "" : ",'default':" + field.fallback();
    }

    /** A value that every version with its fields can hold, or that needs the wider type. The first producer leaves out {@code vat}. */
    Map<String, Object> value(boolean ofNewest, int id) {
        Map<String, Object> value = new LinkedHashMap<>();
        for (Field field : fields(ofNewest)) {
            if (ofNewest || !field.name().equals("vat")) {
                value.put(
                        field.name(),
                        switch (field.type()) {
                            case "string" -> Batch.VALUE_PREFIX + id;
                            case "long" -> 5_000_000_000L + id;
                            case "int" -> id;
                            default -> id + 0.5;
                        });
            }
        }
        return value;
    }
}
