package io.jofka.node.registry.avro;

import static java.util.Objects.requireNonNull;

import io.jofka.node.registry.format.VersionPath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** One type of a writer's schema, and what it is in each version on the way to a reader's. Not thread-safe. */
final class AvroLineage {
    private static final Set<Schema.Type> NUMBERS = EnumSet.range(Schema.Type.INT, Schema.Type.DOUBLE);

    private final VersionPath path;
    /** Null where a version lacks it. */
    private final List<@Nullable AvroType> types;

    private final Map<Integer, AvroLineage> children = new HashMap<>();
    private int @Nullable [][] fields;
    private @Nullable AvroLineage reversed;

    /** The data of a default, and the way from the version that declares it to the reader's. */
    record Default(byte[] data, AvroLineage lineage) {}

    AvroLineage(VersionPath path, IntFunction<@Nullable AvroType> typeInVersion) {
        this.path = path;
        this.types = new ArrayList<>();
        for (int version = 0; version < path.size(); version++) {
            types.add(typeInVersion.apply(version));
        }
    }

    AvroType writer() {
        return requireNonNull(types.getFirst());
    }

    @Nullable
    AvroType reader() {
        return types.getLast();
    }

    /** Follows one branch of the writer's union. Any other type is its own branch 0. The result has no unions. */
    AvroLineage branch(int index) {
        return children.computeIfAbsent(-1 - index, _ -> {
            List<@Nullable AvroType> found = new ArrayList<>();
            AvroType last = writer().branches().get(index);
            AvroType enclosing = writer();
            for (AvroType next : types) {
                AvroType same = next == null ? null : sameBranch(last, enclosing, next);
                found.add(same);
                if (same != null && next != null) {
                    last = same;
                    enclosing = next;
                }
            }
            return new AvroLineage(path, found::get);
        });
    }

    static List<AvroType> withoutNull(AvroType type) {
        return type.kind == Schema.Type.UNION
                ? type.branches().stream()
                        .filter(branch -> branch.kind != Schema.Type.NULL)
                        .toList()
                : List.of(type);
    }

    private static @Nullable AvroType sameBranch(AvroType branch, AvroType enclosing, AvroType next) {
        int named = next.kind == Schema.Type.UNION ? next.indexOf(branch.name()) : -1;
        if (named >= 0 || next.name().equals(branch.name())) {
            return named >= 0 ? next.children[named] : next;
        }
        List<AvroType> candidates = branch.kind == Schema.Type.NULL ? List.of() : withoutNull(next);
        for (AvroType other : candidates) {
            boolean isOnlyChoice = candidates.size() == 1
                    && (withoutNull(enclosing).size() == 1
                            || (NUMBERS.contains(branch.kind) && NUMBERS.contains(other.kind)));
            if (isOnlyChoice
                    || (isRenamed(branch, other)
                            && enclosing.branches().stream()
                                    .noneMatch(own -> own.name().equals(other.name())))) {
                return other;
            }
        }
        return null;
    }

    private static boolean isRenamed(AvroType one, AvroType other) {
        return one.kind == other.kind
                && AvroType.isNamed(one.kind)
                && (one.schema.getName().equals(other.schema.getName())
                        || one.schema.getAliases().contains(other.name())
                        || other.schema.getAliases().contains(one.name()));
    }

    private @Nullable AvroType ofSameKind(int version) {
        AvroType type = types.get(version);
        return type != null && type.kind == writer().kind ? type : null;
    }

    /** Follows a field of a record, or with index 0 the items of an array or map. */
    AvroLineage child(int index) {
        return children.computeIfAbsent(
                index,
                _ -> new AvroLineage(path, version -> {
                    AvroType owner = ofSameKind(version);
                    int at = writer().kind == Schema.Type.RECORD ? fields()[version][index] : 0;
                    return owner == null || at < 0 ? null : owner.children[at];
                }));
    }

    /** The same, with another type at the reader's end. */
    AvroLineage readAs(AvroType type) {
        return type == reader()
                ? this
                : new AvroLineage(
                        path.size() == 1
                                ? new VersionPath(
                                        Collections.nCopies(2, path.steps().getFirst()))
                                : path,
                        version -> version > 0 && version >= types.size() - 1 ? type : types.get(version));
    }

    /** The index of a writer's field in the reader's record, or -1. */
    int readerField(int index) {
        return fields()[path.size() - 1][index];
    }

    private int[][] fields() {
        if (fields == null) {
            fields = path.<AvroType>trace(
                    new AvroLineage(path, this::ofSameKind).types,
                    type -> type.names,
                    (from, to, isForward, _) ->
                            isForward ? pairs(from, to) : inverse(pairs(to, from), from.children.length));
        }
        return fields;
    }

    /** An alias goes before a name, which may have been given to a new field. Last, an old alias shows a rename that was undone or replaced. */
    private static int[] pairs(AvroType older, AvroType newer) {
        int[] pairs = new int[older.children.length];
        Arrays.fill(pairs, -1);
        BitSet taken = new BitSet();
        BiConsumer<Integer, Integer> pair = (from, to) -> {
            if (from >= 0 && to >= 0 && pairs[from] < 0 && !taken.get(to)) {
                pairs[from] = to;
                taken.set(to);
            }
        };
        for (Schema.Field field : newer.schema.getFields()) {
            Schema.Field before = older.schema.getField(field.name());
            // a field that exists in both keeps its data, unless another one takes that over
            if (before == null
                    || (!before.aliases().containsAll(field.aliases())
                            && newer.schema.getFields().stream()
                                    .anyMatch(other -> other.aliases().contains(field.name())))) {
                field.aliases().forEach(alias -> pair.accept(older.indexOf(alias), field.pos()));
            }
        }
        newer.schema.getFields().forEach(field -> pair.accept(older.indexOf(field.name()), field.pos()));

        Map<String, Integer> byAlias = new HashMap<>();
        newer.schema.getFields().forEach(field -> field.aliases().forEach(alias -> byAlias.put(alias, field.pos())));
        older.schema
                .getFields()
                .forEach(field -> field.aliases()
                        .forEach(alias -> pair.accept(field.pos(), byAlias.getOrDefault(alias, newer.indexOf(alias)))));
        return pairs;
    }

    private static int[] inverse(int[] pairs, int count) {
        int[] inverse = new int[count];
        Arrays.fill(inverse, -1);
        IntStream.range(0, pairs.length).filter(i -> pairs[i] >= 0).forEach(i -> inverse[pairs[i]] = i);
        return inverse;
    }

    /** The oldest default of a reader's field, so that a stored record reads the same whichever version the reader has. */
    Optional<Default> firstDefault(int readerField) {
        int last = path.size() - 1;
        AvroLineage back =
                reversed != null ? reversed : new AvroLineage(path.reversed(), version -> types.get(last - version));
        reversed = back;
        IntUnaryOperator index = version -> back.fields()[last - version][readerField];
        return oldest(IntStream.iterate(
                                last, version -> version >= 0 && index.applyAsInt(version) >= 0, version -> version - 1)
                        .filter(version ->
                                requireNonNull(types.get(version)).defaults[index.applyAsInt(version)] != null))
                .map(first -> new Default(
                        requireNonNull(requireNonNull(types.get(first)).plainDefault(index.applyAsInt(first))),
                        new AvroLineage(
                                path.from(first),
                                version -> back.child(readerField).types.get(last - first - version))));
    }

    Optional<String> firstEnumDefault() {
        IntFunction<Optional<String>> declared =
                version -> Optional.ofNullable(ofSameKind(version)).map(type -> type.schema.getEnumDefault());
        return oldest(IntStream.range(0, path.size())
                        .filter(version -> declared.apply(version).isPresent()))
                .flatMap(declared::apply);
    }

    private Optional<Integer> oldest(IntStream versions) {
        return versions.filter(path::isTrusted)
                .boxed()
                .min(Comparator.comparingInt(
                        version -> path.steps().get(version).number()));
    }
}
