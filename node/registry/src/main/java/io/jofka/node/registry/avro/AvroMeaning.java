package io.jofka.node.registry.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.jofka.node.registry.format.PostedValue;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/** Decides whether JSON that two versions accept is the same value in both. Single use. */
final class AvroMeaning {
    private record Pair(AvroType older, AvroType newer, PostedValue value) {}

    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();

    boolean isKept(AvroType older, AvroType newer, PostedValue value) {
        pending.add(new Pair(older, newer, value));
        while (!pending.isEmpty()) {
            Pair next = pending.remove();
            if (seen.add(next)
                    && !hasSameBranches(withoutNull(next.older()), withoutNull(next.newer()), next.value())) {
                return false;
            }
        }
        return true;
    }

    private static List<AvroType> withoutNull(AvroType type) {
        return type.branches().stream()
                .filter(branch -> branch.kind != Schema.Type.NULL)
                .sorted(Comparator.comparing(AvroType::name))
                .toList();
    }

    private boolean hasSameBranches(List<AvroType> older, List<AvroType> newer, PostedValue value) {
        return older.size() == newer.size()
                && IntStream.range(0, older.size())
                        .allMatch(i -> (older.size() == 1
                                        || older.get(i)
                                                .name()
                                                .equals(newer.get(i).name()))
                                && isSame(older.get(i), newer.get(i), older.size() == 1 ? value : PostedValue.ANY));
    }

    private boolean isSame(AvroType older, AvroType newer, PostedValue value) {
        if (older.logical != null || newer.logical != null) {
            return Objects.equals(older.logical, newer.logical)
                    || (older.logical instanceof AvroDecimal && newer.logical instanceof AvroDecimal);
        }
        return switch (older.kind) {
            case INT -> newer.kind == older.kind || newer.kind == Schema.Type.LONG || newer.kind == Schema.Type.DOUBLE;
            case FLOAT -> newer.kind == older.kind || newer.kind == Schema.Type.DOUBLE;
            case RECORD ->
                newer.kind == older.kind
                        && hasSameFields(older, newer, value.withOnly(name -> older.indexOf(name) >= 0));
            case ARRAY, MAP ->
                newer.kind == older.kind
                        && pending.add(new Pair(
                                older.children[0],
                                newer.children[0],
                                older.kind == Schema.Type.ARRAY ? value : PostedValue.ANY));
            default -> newer.kind == older.kind;
        };
    }

    private boolean hasSameFields(AvroType older, AvroType newer, PostedValue value) {
        for (Schema.Field field : newer.schema.getFields()) {
            // an alias gives the old values of a name to another field than the one that now has the name
            if (field.aliases().stream()
                    .anyMatch(alias -> older.indexOf(alias) >= 0
                            && newer.indexOf(alias) >= 0
                            && !hasAlias(older, field.name(), alias))) {
                return false;
            }
            Schema.Field before = predecessor(older, field);
            if (before == null) {
                continue;
            }
            Optional<PostedValue> member = value.member(before.name());
            JsonNode oldDefault = whenAbsent(older, before);
            JsonNode newDefault = whenAbsent(newer, field);
            if (value.mayLack(before.name()) && oldDefault != null && newDefault != null) {
                if (!oldDefault.equals(newDefault)) {
                    return false;
                }
                member = newDefault.isNull() ? member : Optional.of(PostedValue.ANY);
            }
            member.ifPresent(
                    one -> pending.add(new Pair(older.children[before.pos()], newer.children[field.pos()], one)));
        }
        return true;
    }

    /** The field of the older record whose values a reader gives to this one, by its name or an alias. */
    private static Schema.@Nullable Field predecessor(AvroType older, Schema.Field field) {
        return Stream.concat(Stream.of(field.name()), field.aliases().stream())
                .map(older.schema::getField)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** What an absent member or an empty cell stands for; null if it is rejected. */
    private static @Nullable JsonNode whenAbsent(AvroType record, Schema.Field field) {
        if (field.hasDefaultValue()) {
            return Accessor.defaultValue(field);
        }
        return record.children[field.pos()].branches().stream().anyMatch(branch -> branch.kind == Schema.Type.NULL)
                ? NullNode.getInstance()
                : null;
    }

    private static boolean hasAlias(AvroType record, String name, String alias) {
        return record.indexOf(name) >= 0
                && record.schema.getField(name).aliases().contains(alias);
    }
}
