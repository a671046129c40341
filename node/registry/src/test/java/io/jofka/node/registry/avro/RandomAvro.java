package io.jofka.node.registry.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Conversions;
import org.apache.avro.JsonProperties;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.jspecify.annotations.Nullable;

/** Random schemas and values in Avro's own classes. The versions of one seed differ in a few places. */
final class RandomAvro {
    private static final List<String> SCALARS =
            List.of("null", "boolean", "int", "long", "float", "double", "string", "bytes");
    private static final List<String> LOGICAL = List.of(
            "int:date",
            "int:time-millis",
            "long:time-micros",
            "long:timestamp-millis",
            "long:timestamp-micros",
            "long:timestamp-nanos",
            "long:local-timestamp-millis",
            "long:local-timestamp-micros",
            "long:local-timestamp-nanos",
            "string:uuid",
            "bytes:decimal",
            "bytes:big-decimal",
            "16:uuid",
            "12:duration",
            "9:decimal");

    /** Some are also the names of branches. */
    private static final List<String> WORDS = List.of("int", "map", "double", "NaN", "a");

    private final SplittableRandom changes;
    private final boolean logical;

    private RandomAvro(long seed, boolean logical) {
        this.changes = new SplittableRandom(seed);
        this.logical = logical;
    }

    static Schema schema(long seed, int version, boolean logical) {
        return new RandomAvro(seed * 31 + version, logical).type(seed, "N", null);
    }

    private int choose(SplittableRandom shared, int bound) {
        int usual = shared.split().nextInt(bound);
        return changes.nextInt(12) == 0 ? changes.nextInt(bound) : usual;
    }

    private Schema type(long seed, String path, @Nullable Schema parent) {
        SplittableRandom shared = new SplittableRandom(seed);
        String name = List.of(path, "x." + path, "y." + path, path + "b").get(choose(shared, 4));
        Schema type = switch (path.length() == 1 ? 6 + shared.nextInt(6) : choose(shared, path.length() > 3 ? 6 : 12)) {
            case 0, 1 -> primitive(SCALARS.get(choose(shared, SCALARS.size())));
            case 2, 3 ->
                logical
                        ? logical(LOGICAL.get(choose(shared, LOGICAL.size())), name)
                        : primitive(SCALARS.get(2 + choose(shared, 4)));
            case 4 ->
                Schema.createEnum(
                        name,
                        null,
                        null,
                        WORDS.subList(0, 1 + choose(shared, 5)),
                        choose(shared, 2) == 0 ? "int" : null);
            case 5 -> Schema.createFixed(name, null, null, choose(shared, 3));
            case 6 ->
                Schema.createArray(
                        parent != null && shared.nextBoolean() ? parent : type(shared.nextLong(), path + 0, parent));
            case 7 -> Schema.createMap(type(shared.nextLong(), path + 0, parent));
            case 8, 9 -> {
                Map<String, Schema> branches = new LinkedHashMap<>();
                for (int i = 0, count = 1 + choose(shared, 5); i < count; i++) {
                    Schema next = type(shared.nextLong(), path + i, parent);
                    (next.isUnion() ? next.getTypes() : List.of(next))
                            .forEach(branch -> branches.putIfAbsent(branch.getFullName(), branch));
                }
                yield Schema.createUnion(List.copyOf(branches.values()));
            }
            default -> record(shared, name, path);
        };
        if (type.getFullName().equals(path + "b") && changes.nextBoolean()) {
            type.addAlias("x." + path);
        }
        return type;
    }

    private Schema record(SplittableRandom shared, String name, String path) {
        Schema record = Schema.createRecord(name, null, null, false);
        List<Schema.Field> fields = new ArrayList<>();
        for (int i = 0, count = choose(shared, 6); i < count; i++) {
            Schema type = type(shared.nextLong(), path + i, record);
            boolean renamed = choose(shared, 3) == 0;
            fields.add(new Schema.Field(
                    WORDS.get(i) + (renamed ? "2" : ""), type, null, choose(shared, 3) == 0 ? null : defaultOf(type)));
            if (renamed) {
                fields.getLast().addAlias(WORDS.get(i));
            }
        }
        record.setFields(fields);
        return record;
    }

    private static @Nullable Object defaultOf(Schema type) {
        return switch (type.getType()) {
            case NULL -> JsonProperties.NULL_VALUE;
            case BOOLEAN -> true;
            case INT, LONG, FLOAT, DOUBLE -> 70;
            case STRING, BYTES, FIXED -> "ÿ";
            case ENUM -> "int";
            case ARRAY ->
                type.getElementType().getType() == Schema.Type.RECORD
                        ? List.of()
                        : Stream.ofNullable(defaultOf(type.getElementType())).toList();
            case MAP ->
                Stream.ofNullable(defaultOf(type.getValueType())).collect(Collectors.toMap(_ -> "é", value -> value));
            case UNION -> defaultOf(type.getTypes().getFirst());
            case RECORD -> type.getFields().stream().allMatch(Schema.Field::hasDefaultValue) ? Map.of() : null;
        };
    }

    private static Schema primitive(String name) {
        return Schema.create(Schema.Type.valueOf(name.toUpperCase(Locale.ROOT)));
    }

    private static Schema logical(String choice, String name) {
        String[] parts = choice.split(":", -1);
        Schema type = SCALARS.contains(parts[0])
                ? primitive(parts[0])
                : Schema.createFixed(name, null, null, Integer.parseInt(parts[0]));
        return (parts[1].equals("decimal") ? LogicalTypes.decimal(19, 4) : new LogicalType(parts[1])).addToSchema(type);
    }

    static @Nullable Object value(Schema type, Random random, int depth) {
        String logical = Objects.requireNonNullElse(type.getProp("logicalType"), "");
        long number =
                random.nextInt(8) == 0 ? Long.MAX_VALUE + random.nextInt(2) : random.nextLong() >> random.nextInt(64);
        BigDecimal decimal = BigDecimal.valueOf(number, 4);
        IntStream items =
                IntStream.range(0, depth > 5 ? 0 : depth == 0 && random.nextInt(20) == 0 ? 70 : random.nextInt(3));
        return switch (type.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> logical.equals("time-millis") ? random.nextInt(86_400_000) : (int) number;
            case LONG -> logical.equals("time-micros") ? random.nextLong(86_400_000_000L) : number;
            case FLOAT ->
                List.of(Float.NaN, Float.NEGATIVE_INFINITY, -0f, 1f / number).get(random.nextInt(4));
            case DOUBLE ->
                List.of(Double.NaN, Double.POSITIVE_INFINITY, Double.MIN_VALUE, number / 7.0)
                        .get(random.nextInt(4));
            case STRING -> logical.isEmpty() ? text(random) : new UUID(number, number).toString();
            case BYTES ->
                switch (logical) {
                    case "decimal" -> new Conversions.DecimalConversion().toBytes(decimal, type, type.getLogicalType());
                    case "big-decimal" ->
                        new Conversions.BigDecimalConversion()
                                .toBytes(
                                        decimal.scaleByPowerOfTen(random.nextInt(-200, 200)),
                                        type,
                                        type.getLogicalType());
                    default -> UTF_8.encode(text(random));
                };
            case FIXED -> {
                byte[] bytes = new byte[type.getFixedSize()];
                random.nextBytes(bytes);
                yield logical.equals("decimal")
                        ? new Conversions.DecimalConversion().toFixed(decimal, type, type.getLogicalType())
                        : new GenericData.Fixed(type, bytes);
            }
            case ENUM ->
                new GenericData.EnumSymbol(
                        type, WORDS.get(random.nextInt(type.getEnumSymbols().size())));
            case ARRAY ->
                items.mapToObj(_ -> value(type.getElementType(), random, depth + 1))
                        .toList();
            case MAP -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                items.forEach(_ -> map.put(text(random), value(type.getValueType(), random, depth + 1)));
                yield map;
            }
            case UNION ->
                value(type.getTypes().get(random.nextInt(type.getTypes().size())), random, depth);
            case RECORD -> {
                GenericData.Record record = new GenericData.Record(type);
                type.getFields().forEach(field -> record.put(field.pos(), value(field.schema(), random, depth + 1)));
                yield record;
            }
        };
    }

    private static String text(Random random) {
        return random.nextBoolean()
                ? WORDS.get(random.nextInt(WORDS.size()))
                : "\"\\\n\0é😀 text".repeat(random.nextInt(7));
    }
}
