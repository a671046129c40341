package io.jofka.node.registry.typed;

import io.jofka.node.registry.format.SchemaType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A version of a flat record, described without the code of the node. Any change is allowed, as with the compatibility level NONE.
 *
 * @param isOpen whether a JSON Schema accepts properties that it does not declare
 * @param change that has led to this version
 */
record RandomVersion(SchemaType language, boolean isOpen, int number, List<Field> fields, Change change) {
    enum Change {
        ADD,
        COMMENT,
        REMOVE,
        RENAME,
        RETYPE,
        RENUMBER,
        DEFAULT,
        OPTIONAL
    }

    /** The values are JSON, and the first two also serve as defaults. The text is valid base64, and a float rounds the last double. */
    enum DataType {
        INT("int", "int32", "'integer','maximum':2147483647", "0", "7", "19"),
        LONG("long", "int64", "'integer'", "0", "7", "5000000000"),
        FLOAT("float", "float", "'number'", "0", "1.5", "7"),
        DOUBLE("double", "double", "'number'", "0", "1.5", "1234567.89"),
        TEXT("string", "string", "'string'", "''", "'abcd'", "'1234'"),
        BYTES("bytes", "bytes", "'string'", "''", "'abcd'", "'1234'");

        private final String avro;
        private final String protobuf;
        private final String json;
        private final String values;

        DataType(String avro, String protobuf, String json, String... values) {
            this.avro = avro;
            this.protobuf = protobuf;
            this.json = json;
            this.values = String.join(" ", values);
        }

        String value(int index) {
            return values.split(" ", -1)[index];
        }

        boolean isNumber() {
            return this != TEXT && this != BYTES;
        }
    }

    /**
     * @param identity stays the same through all changes
     * @param fallback the index of its default among the values of the type, or -1 if the field is required
     */
    record Field(int identity, String name, String alias, int tag, DataType type, int fallback, boolean isOptional) {}

    static RandomVersion first(SchemaType language, Random random) {
        return new RandomVersion(
                language,
                language == SchemaType.JSON && random.nextInt(3) == 0,
                1,
                List.of(
                        field(1, random.nextInt(3) - 1, random),
                        field(2, random.nextInt(3) - 1, random),
                        field(3, 1, random)),
                Change.ADD);
    }

    private static Field field(int identity, int fallback, Random random) {
        return new Field(
                identity, "f" + identity, "", identity, pick(List.of(DataType.values()), random), fallback, false);
    }

    static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    RandomVersion next(Random random) {
        Change kind = fields.size() == 1 ? Change.ADD : pick(List.of(Change.values()), random);
        List<Field> changed = new ArrayList<>(fields);
        int fresh = 10 + number;
        int at = random.nextInt(fields.size());
        Field old = fields.get(at);
        switch (kind) {
            case ADD -> changed.add(field(fresh, random.nextInt(2), random));
            case REMOVE -> changed.remove(at);
            default ->
                changed.set(
                        at,
                        new Field(
                                old.identity(),
                                kind == Change.RENAME ? "f" + fresh : old.name(),
                                kind == Change.RENAME ? old.name() : old.alias(),
                                kind == Change.RENUMBER ? fresh : old.tag(),
                                kind == Change.RETYPE ? pick(List.of(DataType.values()), random) : old.type(),
                                kind == Change.DEFAULT ? random.nextInt(3) - 1 : old.fallback(),
                                kind == Change.OPTIONAL ? !old.isOptional() : old.isOptional()));
        }
        return new RandomVersion(language, isOpen, number + 1, List.copyOf(changed), kind);
    }

    String text() {
        return switch (language) {
            case AVRO ->
                "{'type':'record','name':'R','doc':'" + number + "','fields':[" + join(",", RandomVersion::avro) + "]}";
            case PROTOBUF ->
                "syntax = 'proto3'; message R { "
                        + join(
                                " ",
                                field -> (field.isOptional() ? "optional " : "") + field.type().protobuf + " "
                                        + field.name() + " = " + field.tag() + ";")
                        + " }";
            case JSON ->
                "{'type':'object','description':'" + number + "','additionalProperties':" + isOpen + ",'required':["
                        + fields.stream()
                                .filter(field -> field.fallback() < 0)
                                .map(field -> "'" + field.name() + "'")
                                .collect(Collectors.joining(","))
                        + "],'properties':{"
                        + join(
                                ",",
                                field -> "'" + field.name() + "':{'type':" + field.type().json + fallback(field) + "}")
                        + "}}";
        };
    }

    private static String avro(Field field) {
        return "{'name':'" + field.name() + "','aliases':[" + (field.alias().isEmpty() ? "" : "'" + field.alias() + "'")
                + "],'type':"
                + (field.isOptional() ? "['" + field.type().avro + "','null']" : "'" + field.type().avro + "'")
                + fallback(field) + "}";
    }

    private static String fallback(Field field) {
        return field.fallback() < 0 ? "" : ",'default':" + field.type().value(field.fallback());
    }

    private String join(String separator, Function<Field, String> declaration) {
        return fields.stream().map(declaration).collect(Collectors.joining(separator));
    }

    /** What a producer of this version may send: the JSON of some fields, by their names. */
    Map<String, String> value(Random random) {
        Map<String, String> members = new LinkedHashMap<>();
        for (Field field : fields) {
            if (field.fallback() < 0 || members.isEmpty() || random.nextBoolean()) {
                members.put(field.name(), field.type().value(random.nextInt(3)));
            }
        }
        return members;
    }

    /** How the SDK describes a class that has the members of a value, with the types of this version. */
    List<String> classOf(Map<String, String> members) {
        return fields.stream()
                .filter(field -> members.containsKey(field.name()))
                .map(field -> field.name() + ":" + field.type().name().toLowerCase(Locale.ROOT)
                        + (field.isOptional() ? "?" : ""))
                .toList();
    }

    static String json(Map<String, String> members) {
        return members.entrySet().stream()
                .map(member -> "'" + member.getKey() + "':" + member.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** The members as the cells of a table. */
    static Map<String, String> cells(Map<String, String> members) {
        Map<String, String> cells = new LinkedHashMap<>(members);
        cells.replaceAll((_, json) -> json.startsWith("'") ? json : "'" + json + "'");
        return cells;
    }
}
