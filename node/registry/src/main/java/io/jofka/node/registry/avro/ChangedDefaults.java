package io.jofka.node.registry.avro;

import io.jofka.node.registry.format.DefaultValues;
import io.jofka.node.registry.format.JsonOutline;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/** Finds the fields that a JSON value leaves out, and whose defaults differ between two versions. */
final class ChangedDefaults {
    private ChangedDefaults() {}

    static Stream<String> usedBy(JsonOutline value, AvroLineage lineage, boolean isRow) {
        int branches = AvroLineage.withoutNull(Objects.requireNonNull(lineage.reader()))
                .size();
        return IntStream.range(0, lineage.writer().branches().size())
                .mapToObj(lineage::branch)
                .flatMap(branch -> {
                    AvroType newer = branch.reader();
                    if (newer == null || newer.kind != branch.writer().kind) {
                        return Stream.empty();
                    }
                    JsonOutline content =
                            branches == 1 ? value : value.knownMembers().getOrDefault(newer.name(), value);
                    return switch (newer.kind) {
                        case RECORD ->
                            inRecord(content.withOnly(name -> newer.indexOf(name) >= 0), branch, newer, isRow);
                        case ARRAY -> inChild(content, branch.child(0));
                        case MAP ->
                            content.knownMembers().values().stream().flatMap(entry -> inChild(entry, branch.child(0)));
                        default -> Stream.empty();
                    };
                });
    }

    private static Stream<String> inChild(@Nullable JsonOutline value, AvroLineage child) {
        return value == null || child.reader() == null ? Stream.empty() : usedBy(value, child, false);
    }

    private static Stream<String> inRecord(JsonOutline value, AvroLineage record, AvroType newer, boolean isRow) {
        return record.writer().schema.getFields().stream()
                .filter(before -> record.readerField(before.pos()) >= 0)
                .flatMap(before -> {
                    Schema.Field field = newer.schema.getFields().get(record.readerField(before.pos()));
                    // an empty cell of a text or of bytes is that value
                    boolean blankIsDefault = isRow
                            && newer.children[field.pos()].branches().stream()
                                    .noneMatch(type -> type.kind == Schema.Type.STRING
                                            || (type.kind == Schema.Type.BYTES && type.logical == null));
                    return value.lacks(field.name(), blankIsDefault) && hasChanged(before, field)
                            ? Stream.of(field.name())
                            : inChild(value.knownMembers().get(field.name()), record.child(before.pos()));
                });
    }

    private static boolean hasChanged(Schema.Field before, Schema.Field after) {
        return before.hasDefaultValue()
                && after.hasDefaultValue()
                && DefaultValues.contradict(Accessor.defaultValue(before), Accessor.defaultValue(after));
    }
}
