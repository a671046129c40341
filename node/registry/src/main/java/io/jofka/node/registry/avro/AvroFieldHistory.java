package io.jofka.node.registry.avro;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * What the versions between a writer and a reader say about one field. Its first default counts, so that a stored record reads
 * the same whichever of them the reader has.
 *
 * @param versions oldest first
 */
record AvroFieldHistory(List<AvroType> versions, boolean isReaderOldest) {
    record Declaration(AvroType record, int index) {
        AvroType type() {
            return record.children[index];
        }

        byte @Nullable [] defaultData() {
            return record.defaults[index];
        }
    }

    Optional<Declaration> withFirstDefault(String path) {
        return declarations(path).filter(field -> field.defaultData() != null).findFirst();
    }

    Optional<String> firstEnumDefault(String path) {
        return declarations(path)
                .flatMap(field -> contents(field.type()))
                .filter(type -> type.kind == Schema.Type.ENUM)
                .flatMap(type -> Stream.ofNullable(type.schema.getEnumDefault()))
                .findFirst();
    }

    /** Oldest first. Stops at a version without the field, since the name then belongs to a different field. */
    private Stream<Declaration> declarations(String path) {
        List<Declaration> fromReader = new ArrayList<>();
        Set<String> paths = new LinkedHashSet<>(Set.of(path));
        for (AvroType version : isReaderOldest ? versions : versions.reversed()) {
            Declaration found = paths.stream()
                    .flatMap(one -> find(version, one).stream())
                    .findFirst()
                    .orElse(null);
            if (found == null) {
                break;
            }
            fromReader.add(found);
            found.record()
                    .schema
                    .getFields()
                    .get(found.index())
                    .aliases()
                    .forEach(alias -> paths.add(path.replaceFirst("[^.]*$", "") + alias));
        }
        return (isReaderOldest ? fromReader : fromReader.reversed()).stream();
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
            case UNION, ARRAY, MAP -> Arrays.stream(type.children).flatMap(AvroFieldHistory::contents);
            default -> Stream.of(type);
        };
    }
}
