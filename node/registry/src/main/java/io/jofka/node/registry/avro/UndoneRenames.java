package io.jofka.node.registry.avro;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.avro.Schema;

/** Follows a rename backwards: one version has an alias, and the next has only that former name again. */
final class UndoneRenames {
    private UndoneRenames() {}

    /** @param renamed a schema that has the names of {@code version} */
    static Schema apply(Schema renamed, AvroType version, AvroType next) {
        Map<String, Schema> nextRecords = records(next, new LinkedHashMap<>());
        Schema result = renamed;
        for (Schema record : records(version, new LinkedHashMap<>()).values()) {
            if (record.getAliases().isEmpty()
                    && record.getFields().stream()
                            .allMatch(field -> field.aliases().isEmpty())) {
                continue;
            }
            Optional<Schema> inverse = Stream.concat(Stream.of(record.getFullName()), record.getAliases().stream())
                    .flatMap(name -> Stream.ofNullable(nextRecords.get(name)))
                    .findFirst()
                    .map(same -> inverse(record, same));
            if (inverse.isPresent()) {
                result = Schema.applyAliases(result, inverse.get());
            }
        }
        return result;
    }

    /** A record that has the former names, with the new ones as their aliases. */
    private static Schema inverse(Schema record, Schema next) {
        Map<String, Schema.Field> fields = new LinkedHashMap<>();
        for (Schema.Field field : record.getFields()) {
            for (String former : field.aliases()) {
                if (next.getField(field.name()) == null
                        && next.getField(former) != null
                        && record.getField(former) == null) {
                    fields.computeIfAbsent(former, _ -> new Schema.Field(former, Schema.create(Schema.Type.NULL)))
                            .addAlias(field.name());
                }
            }
        }
        Schema inverse =
                Schema.createRecord(next.getName(), null, next.getNamespace(), false, List.copyOf(fields.values()));
        if (!record.getFullName().equals(next.getFullName())) {
            inverse.addAlias(record.getName(), Objects.requireNonNullElse(record.getNamespace(), ""));
        }
        return inverse;
    }

    private static Map<String, Schema> records(AvroType type, Map<String, Schema> found) {
        if (type.kind != Schema.Type.RECORD || found.putIfAbsent(type.schema.getFullName(), type.schema) == null) {
            for (AvroType child : type.children) {
                var _ = records(child, found);
            }
        }
        return found;
    }
}
