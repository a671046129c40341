package io.jofka.node.registry.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.jofka.node.registry.avro.AvroProjection.AliasedType;
import io.jofka.node.registry.format.JsonOutline;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/** Decides whether JSON that two versions accept is the same value in both. It pairs their fields as reads do. Single use. */
final class AvroEquivalence {
    private record Pair(AliasedType older, AvroType newer, JsonOutline value) {}

    /** Without the renamed schema, which is slow to compare. */
    private record Seen(AvroType older, AvroType newer, JsonOutline value) {}

    private final Set<Seen> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();

    boolean isEquivalent(AliasedType older, AvroType newer, JsonOutline value) {
        pending.add(new Pair(older, newer, value));
        while (!pending.isEmpty()) {
            Pair next = pending.remove();
            if (seen.add(new Seen(next.older().type(), next.newer(), next.value()))
                    && !hasSameBranches(withoutNull(next.older()), withoutNull(next.newer()), next.value())) {
                return false;
            }
        }
        return true;
    }

    private static List<AliasedType> withoutNull(AliasedType side) {
        return side.branches().stream()
                .filter(branch -> branch.type().kind != Schema.Type.NULL)
                .sorted(Comparator.comparing(branch -> branch.type().name()))
                .toList();
    }

    private static List<AvroType> withoutNull(AvroType type) {
        return type.branches().stream()
                .filter(branch -> branch.kind != Schema.Type.NULL)
                .sorted(Comparator.comparing(AvroType::name))
                .toList();
    }

    private boolean hasSameBranches(List<AliasedType> older, List<AvroType> newer, JsonOutline value) {
        return older.size() == newer.size()
                && IntStream.range(0, older.size())
                        .allMatch(i -> (older.size() == 1
                                        || older.get(i)
                                                .type()
                                                .name()
                                                .equals(newer.get(i).name()))
                                && isSame(older.get(i), newer.get(i), older.size() == 1 ? value : JsonOutline.ANY));
    }

    private boolean isSame(AliasedType side, AvroType newer, JsonOutline value) {
        AvroType older = side.type();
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
                        && pending.add(new Pair(
                                side.child(0),
                                newer.children[0],
                                older.kind == Schema.Type.ARRAY ? value : JsonOutline.ANY));
            default -> newer.kind == older.kind;
        };
    }

    private boolean hasSameFields(AliasedType side, AvroType newer, JsonOutline value) {
        AvroType older = side.type();
        for (Schema.Field before : older.schema.getFields()) {
            String name = side.renamed().getFields().get(before.pos()).name();
            boolean isNameReused = !name.equals(before.name()) && newer.indexOf(before.name()) >= 0;
            if (isNameReused) {
                return false;
            }
            Schema.Field field = newer.schema.getField(name);
            if (field == null) {
                continue;
            }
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
                if (!oldDefault.equals(newDefault)) {
                    return false;
                }
                member = newDefault.isNull() ? member : Optional.of(JsonOutline.ANY);
            }
            member.ifPresent(one -> pending.add(new Pair(side.child(before.pos()), newer.children[field.pos()], one)));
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
