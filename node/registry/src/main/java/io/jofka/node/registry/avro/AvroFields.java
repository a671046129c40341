package io.jofka.node.registry.avro;

import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.rest.data.schema.Columns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Lists the fields of a record. */
final class AvroFields {

    private final SchemaFields fields = new SchemaFields();
    private final List<AvroType> enclosing = new ArrayList<>();

    static SchemaFields of(AvroType record) {
        AvroFields all = new AvroFields();
        all.record(record, "");
        return all.fields;
    }

    private void record(AvroType record, String prefix) {
        enclosing.add(record);
        for (int i = 0; i < record.children.length; i++) {
            AvroType field = record.children[i];
            String path = prefix + record.names.get(i);
            Schema.Field declared = record.schema.getFields().get(i);
            declared.aliases().forEach(alias -> fields.formerNames().put(prefix + alias, path));
            if (isNonZero(declared.defaultVal())) {
                fields.nonZeroDefaults().add(path);
            }
            boolean isNullable = field.branches().stream().anyMatch(branch -> branch.kind == Schema.Type.NULL);
            fields.add(path, type(field, path) + (isNullable ? SchemaFields.NULLABLE : ""));
        }
        enclosing.removeLast();
    }

    private static boolean isNonZero(@Nullable Object value) {
        return switch (value) {
            case Boolean truth -> truth;
            case Number number -> number.doubleValue() != 0;
            case CharSequence text -> !text.isEmpty();
            case byte[] bytes -> bytes.length > 0;
            case Collection<?> items -> !items.isEmpty();
            case Map<?, ?> entries -> !entries.isEmpty();
            case null, default -> false;
        };
    }

    private String type(AvroType type, String path) {
        if (type.logical != null) {
            return type.logical instanceof AvroDecimal
                    ? "decimal"
                    : "uuid".equals(type.schema.getProp("logicalType")) ? "text" : "time";
        }
        return switch (type.kind) {
            case NULL -> SchemaFields.ANY;
            case BOOLEAN -> "boolean";
            case INT -> "int";
            case LONG -> "long";
            case FLOAT -> "float";
            case DOUBLE -> "double";
            case BYTES, FIXED -> "bytes";
            case STRING -> "text";
            case ENUM -> SchemaFields.enumOf(type.names);
            case ARRAY -> type(type.children[0], path) + SchemaFields.LIST;
            case MAP -> {
                fields.map(path);
                yield type(type.children[0], path);
            }
            case UNION -> {
                List<String> types = type.branches().stream()
                        .filter(branch -> branch.kind != Schema.Type.NULL)
                        .map(branch -> type(branch, path))
                        .toList();
                yield types.size() == 1 ? types.getFirst() : "union";
            }
            case RECORD -> {
                if (enclosing.contains(type) || fields.isFull()) {
                    yield SchemaFields.ANY;
                }
                record(type, path + ".");
                yield SchemaFields.OBJECT;
            }
        };
    }

    static Columns columns(AvroType record) {
        Map<String, Columns.Type> types = new HashMap<>();
        Set<String> nullable = new HashSet<>();
        for (int i = 0; i < record.children.length; i++) {
            if (record.children[i].branches().stream().anyMatch(branch -> branch.kind == Schema.Type.NULL)) {
                nullable.add(record.names.get(i));
            }
            types.put(
                    record.names.get(i),
                    record.children[i].branches().stream()
                            .filter(branch -> branch.kind != Schema.Type.NULL)
                            .map(AvroFields::columnType)
                            .reduce(Columns.Type::or)
                            .orElse(Columns.Type.OTHER));
        }
        return new Columns(types, nullable, false);
    }

    private static Columns.Type columnType(AvroType type) {
        if (type.logical instanceof AvroTime time) {
            return Columns.Type.valueOf(time.form().name());
        }
        return switch (type.kind) {
            case BOOLEAN -> Columns.Type.BOOLEAN;
            case INT, LONG, FLOAT, DOUBLE -> Columns.Type.NUMBER;
            default -> type.logical instanceof AvroDecimal ? Columns.Type.NUMBER : Columns.Type.OTHER;
        };
    }

    /** A field of a record. */
    record Declaration(AvroType record, int index) {
        AvroType type() {
            return record.children[index];
        }

        byte @Nullable [] defaultData() {
            return record.defaults[index];
        }
    }

    static Optional<Declaration> find(AvroType type, String path) {
        String[] names = path.split("\\.", 2);
        return contents(type)
                .filter(one -> one.kind == Schema.Type.RECORD && one.indexOf(names[0]) >= 0)
                .findFirst()
                .map(record -> new Declaration(record, record.indexOf(names[0])))
                .flatMap(field -> names.length == 1 ? Optional.of(field) : find(field.type(), names[1]));
    }

    private static Stream<AvroType> contents(AvroType type) {
        return switch (type.kind) {
            case UNION, ARRAY, MAP -> Arrays.stream(type.children).flatMap(AvroFields::contents);
            default -> Stream.of(type);
        };
    }
}
