package io.jofka.tests.schemas;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A schema that changes at random, and values for its current version. JSON has ' for ". */
final class EvolvingSchema {
    /** A type in each language, and values that all three accept. */
    private record Type(String avro, String protobuf, String json, List<String> values) {}

    private record Field(String name, int number, Type type, boolean isOptional, String alias) {}

    private static final List<String> TEXTS =
            List.of("'AB12'", "'M\\u00fcller'", "'C:\\\\temp'", "'a\\nb \\ud83d\\ude00'", "'4711'", "''");
    private static final List<Type> TYPES = List.of(
            new Type("'string'", "string", "'string'", TEXTS),
            new Type("'bytes'", "bytes", "['string','null']", List.of("'AB12'", "'/+8='")),
            new Type("'int'", "int32", "'integer'", List.of("0", "-7", "16777217")),
            new Type(
                    "'long'",
                    "int64",
                    "['integer','string']",
                    List.of("4711", "9007199254740993", "-9223372036854775808")),
            new Type("'float'", "float", "'number'", List.of("0.5", "19.9", "1e-7")),
            new Type(
                    "'double'",
                    "double",
                    "['number','string']",
                    List.of("12345678.5", "0.30000000000000004", "250", "1e300")),
            new Type("'boolean'", "bool", "'boolean'", List.of("true", "false")),
            new Type(
                    "{'type':'bytes','logicalType':'decimal','precision':38,'scale':0}",
                    "uint64",
                    "'integer'",
                    List.of("18446744073709551615", "1")),
            new Type(
                    "{'type':'bytes','logicalType':'decimal','precision':38,'scale':18}",
                    "double",
                    "'number'",
                    List.of("19.90", "1.000000000000000001")),
            new Type(
                    "{'type':'long','logicalType':'timestamp-millis'}",
                    "google.protobuf.Timestamp",
                    "'string'",
                    List.of("'2026-01-31T12:30:00.500Z'", "'2026-01-31T12:30:00+01:00'")),
            new Type(
                    "{'type':'array','items':'long'}",
                    "repeated int64",
                    "'array'",
                    List.of("[]", "[1,9007199254740993]")),
            new Type("['int','long']", "map<string,int64>", "'object'", List.of("{'int':5}", "{'long':6}")));

    private final Random random;
    private final String language;
    private final List<Field> fields = new ArrayList<>();
    private int numbers;
    private int messagesAbove;

    EvolvingSchema(String language, long seed) {
        this.language = language;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        IntStream.range(0, 4).forEach(_ -> add());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Names that were removed come back with other types. */
    private String freeName() {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "f" + i)
                .filter(name -> fields.stream().noneMatch(field -> field.name().equals(name)))
                .findFirst()
                .orElseThrow();
    }

    private void add() {
        fields.add(new Field(freeName(), ++numbers, any(TYPES), random.nextInt(4) > 0, ""));
    }

    void change() {
        int at = random.nextInt(fields.size());
        Field old = fields.get(at);
        switch (random.nextInt(fields.size() > 1 ? 7 : 6)) {
            case 0 -> add();
            case 1 -> fields.set(at, new Field(freeName(), old.number(), old.type(), old.isOptional(), old.name()));
            case 2 -> messagesAbove++;
            case 3 -> fields.set(at, new Field(old.name(), old.number(), old.type(), !old.isOptional(), ""));
            // neighbours in the list are often compatible
            case 4, 5 ->
                fields.set(
                        at,
                        new Field(
                                old.name(),
                                old.number(),
                                TYPES.get(Math.floorMod(
                                        TYPES.indexOf(old.type()) + any(List.of(-1, 1, 1, 2)), TYPES.size())),
                                old.isOptional(),
                                ""));
            default -> fields.remove(at);
        }
    }

    private String each(Function<Field, String> text, String separator) {
        return fields.stream().map(text).filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
    }

    String value() {
        return "{"
                + each(
                        field -> field.isOptional() && random.nextInt(4) == 0
                                ? ""
                                : "'" + field.name() + "':" + any(field.type().values()),
                        ",")
                + "}";
    }

    String text() {
        return switch (language) {
            case "AVRO" -> "{'type':'record','name':'R','fields':[" + each(EvolvingSchema::avro, ",") + "]}";
            case "JSON" ->
                "{'additionalProperties':false,'properties':{"
                        + each(
                                field -> "'" + field.name() + "':{'type':"
                                        + field.type().json() + "}",
                                ",") + "},'required':["
                        + each(field -> field.isOptional() ? "" : "'" + field.name() + "'", ",") + "]}";
            default ->
                "syntax='proto3'; import 'google/protobuf/timestamp.proto';"
                        + IntStream.rangeClosed(0, messagesAbove)
                                .mapToObj(i -> " message M" + (messagesAbove - i) + " {"
                                        + each(
                                                field -> field.type().protobuf() + " " + field.name() + "="
                                                        + field.number() + ";",
                                                " ")
                                        + "}")
                                .collect(Collectors.joining());
        };
    }

    private static String avro(Field field) {
        String type = field.type().avro();
        return "{'name':'" + field.name() + "','type':"
                + (field.isOptional() ? "['null'," + type.replaceAll("^\\[|]$", "") + "],'default':null" : type)
                + (field.alias().isEmpty() ? "" : ",'aliases':['" + field.alias() + "']") + "}";
    }
}
