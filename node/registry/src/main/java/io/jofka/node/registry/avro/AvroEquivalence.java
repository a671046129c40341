package io.jofka.node.registry.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.jofka.node.registry.format.DefaultValues;
import io.jofka.node.registry.format.JsonOutline;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/** Decides whether JSON that two versions accept is the same value in both. It pairs their fields as reads do. Single use. */
final class AvroEquivalence {
    private record Pair(AvroLineage lineage, JsonOutline value) {}

    private record Seen(AvroType older, AvroType newer, JsonOutline value) {}

    private final Set<Seen> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();

    boolean isEquivalent(AvroLineage root, JsonOutline value) {
        pending.add(new Pair(root, value));
        while (!pending.isEmpty()) {
            Pair next = pending.remove();
            AvroType newer = Objects.requireNonNull(next.lineage().reader());
            if (seen.add(new Seen(next.lineage().writer(), newer, next.value()))
                    && !hasSameBranches(
                            next.lineage(), AvroLineage.withoutNull(newer).size(), next.value())) {
                return false;
            }
        }
        return true;
    }

    private boolean hasSameBranches(AvroLineage lineage, int count, JsonOutline value) {
        return AvroLineage.withoutNull(lineage.writer()).size() == count
                && IntStream.range(0, lineage.writer().branches().size())
                        .mapToObj(lineage::branch)
                        .filter(branch -> branch.writer().kind != Schema.Type.NULL)
                        .allMatch(branch -> branch.reader() != null
                                && (count == 1
                                        || branch.reader()
                                                .name()
                                                .equals(branch.writer().name()))
                                && isSame(branch, branch.reader(), count == 1 ? value : JsonOutline.ANY));
    }

    private boolean isSame(AvroLineage side, AvroType newer, JsonOutline value) {
        AvroType older = side.writer();
        if (older.logical != null || newer.logical != null) {
            return Objects.equals(older.logical, newer.logical)
                    || (older.logical instanceof AvroDecimal && newer.logical instanceof AvroDecimal);
        }
        return switch (older.kind) {
            case INT -> newer.kind == older.kind || newer.kind == Schema.Type.LONG || newer.kind == Schema.Type.DOUBLE;
            case FLOAT -> newer.kind == older.kind || newer.kind == Schema.Type.DOUBLE;
            case RECORD ->
                newer.kind == older.kind
                        && hasSameFields(side, newer, value.withOnly(name -> older.indexOf(name) >= 0));
            case ARRAY, MAP ->
                newer.kind == older.kind
                        && pending.add(
                                new Pair(side.child(0), older.kind == Schema.Type.ARRAY ? value : JsonOutline.ANY));

            default -> newer.kind == older.kind;
        };
    }

    private boolean hasSameFields(AvroLineage side, AvroType newer, JsonOutline value) {
        AvroType older = side.writer();
        for (Schema.Field before : older.schema.getFields()) {
            int same = side.readerField(before.pos());
            boolean isNameReused = newer.indexOf(before.name()) >= 0 && newer.indexOf(before.name()) != same;
            if (isNameReused) {
                return false;
            }
            if (same < 0) {
                if (before.hasDefaultValue()
                        && !DefaultValues.isEmpty(Accessor.defaultValue(before).toString())
                        && value.mayLack(before.name())) {
                    return false;
                }
                continue;
            }
            Schema.Field field = newer.schema.getFields().get(same);
            // in a CSV row, null stands for the default of a field that cannot be null
            if (value.mayBeNull(before.name())
                    && before.hasDefaultValue()
                    && !isNullable(older, before)
                    && isNullable(newer, field)) {
                return false;
            }
            Optional<JsonOutline> member = value.member(before.name());
            JsonNode oldDefault = effectiveDefault(older, before);
            JsonNode newDefault = effectiveDefault(newer, field);
            if (value.mayLack(before.name()) && oldDefault != null && newDefault != null) {
                if (!DefaultValues.areEqual(oldDefault, newDefault)) {
                    return false;
                }
                member = newDefault.isNull() ? member : Optional.of(JsonOutline.ANY);
            }
            member.ifPresent(one -> pending.add(new Pair(side.child(before.pos()), one)));
        }
        return true;
    }

    /** What an absent member or an empty cell stands for; null if it is rejected. */
    private static @Nullable JsonNode effectiveDefault(AvroType record, Schema.Field field) {
        if (field.hasDefaultValue()) {
            return Accessor.defaultValue(field);
        }
        return isNullable(record, field) ? NullNode.getInstance() : null;
    }

    private static boolean isNullable(AvroType record, Schema.Field field) {
        return record.children[field.pos()].branches().stream().anyMatch(branch -> branch.kind == Schema.Type.NULL);
    }
}
