package io.jofka.node.registry.protobuf;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.registry.format.VersionPath;
import io.jofka.node.registry.protobuf.MessageType.Field;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One message of a writer's schema, and what it is in each version on the way to a reader's. Not thread-safe. */
final class MessageLineage {
    private final VersionPath path;
    /** Null where a version lacks it. */
    private final List<@Nullable MessageType> types;
    /** Whether a name that has moved to another number keeps its value. A class goes by numbers, as generated code does. */
    private final boolean prefersNames;

    private final int[][] indexes;
    /** By the index of the reader's field. */
    private final @Nullable Field[] written;

    /** A field or a symbol. */
    private record Member(String name, int number, FieldDescriptor.JavaType type) {}

    MessageLineage(VersionPath path, List<@Nullable MessageType> types, boolean prefersNames) {
        this.path = path;
        this.types = types;
        this.prefersNames = prefersNames;
        List<@Nullable List<Member>> members = new ArrayList<>();
        for (MessageType type : types) {
            members.add(
                    type == null
                            ? null
                            : Arrays.stream(type.fields)
                                    .map(field -> new Member(field.name, field.number, field.type.getJavaType()))
                                    .toList());
        }
        indexes = trace(members);
        written = new Field[requireNonNull(types.getLast()).fields.length];
        for (Field field : requireNonNull(types.getFirst()).fields) {
            if (indexes[path.size() - 1][field.index] >= 0) {
                written[indexes[path.size() - 1][field.index]] = field;
            }
        }
    }

    MessageType reader() {
        return requireNonNull(types.getLast());
    }

    boolean isReaderOlder() {
        return path.isReaderOlder();
    }

    @Nullable
    Field writtenAs(Field wanted) {
        return written[wanted.index];
    }

    private int[][] trace(List<@Nullable List<Member>> members) {
        return path.<List<Member>>trace(
                members, all -> all.stream().map(Member::name).toList(), (from, to, _, link) -> pairs(from, to, link));
    }

    /** The same number with another name is a rename only between direct neighbours. Otherwise it was removed and used again. */
    private int[] pairs(List<Member> from, List<Member> to, VersionPath.Link link) {
        if (from.equals(to)) {
            return IntStream.range(0, from.size()).toArray();
        }
        Map<String, Integer> byName = new HashMap<>();
        Map<Integer, Integer> byNumber = new HashMap<>();
        for (int i = 0; i < to.size(); i++) {
            byName.put(to.get(i).name(), i);
            byNumber.putIfAbsent(to.get(i).number(), i);
        }
        Map<String, Member> own = from.stream().collect(Collectors.toMap(Member::name, member -> member));
        Set<Integer> numbers = from.stream().map(Member::number).collect(Collectors.toSet());
        return from.stream()
                .mapToInt(member -> {
                    int named = byName.getOrDefault(member.name(), -1);
                    int numbered = byNumber.getOrDefault(member.number(), -1);
                    // a name with another number and another type belongs to a new field, if the old one is still there
                    boolean isNameReused = named >= 0
                            && named != numbered
                            && to.get(named).type() != member.type()
                            && (numbered >= 0 || numbers.contains(to.get(named).number()));
                    if (link == VersionPath.Link.UNRELATED || (prefersNames && named >= 0 && !isNameReused)) {
                        return named;
                    } else if (!prefersNames) {
                        return numbered < 0
                                        && named >= 0
                                        && !numbers.contains(to.get(named).number())
                                ? named
                                : numbered;
                    } else if (numbered < 0 || hasMoved(own.get(to.get(numbered).name()), to.get(numbered))) {
                        return -1;
                    } else if (link == VersionPath.Link.GAP) {
                        throw new InvalidValue("A permanently deleted version may have removed or renamed '"
                                + member.name() + "'. Read this record without readerVersion.");
                    }
                    return numbered;
                })
                .toArray();
    }

    private static boolean hasMoved(@Nullable Member before, Member after) {
        return before != null && before.number() != after.number() && before.type() == after.type();
    }

    /** Whether the reader's version has other members of this field's oneof, and would show none of them as chosen. */
    boolean isUnknownChoice(Field own) {
        return prefersNames
                && own.oneof >= 0
                && indexes[path.size() - 1][own.index] < 0
                && Arrays.stream(written).anyMatch(other -> other != null && other.oneof == own.oneof);
    }

    /** The field in a version, or for a map the field of its values. */
    private @Nullable Field valueField(Field own, Field wanted, int version) {
        int index = indexes[version][own.index];
        Field field = version == path.size() - 1
                ? wanted
                : index < 0 ? null : requireNonNull(types.get(version)).fields[index];
        return field != null && field.map ? field.messageType().fields[1] : field;
    }

    /** Null unless the values of the field are plain messages at both ends. */
    @Nullable
    MessageLineage inner(Field own, Field wanted) {
        List<@Nullable MessageType> inner = new ArrayList<>();
        for (int version = 0; version < path.size(); version++) {
            Field field = valueField(own, wanted, version);
            inner.add(
                    field != null && field.message != null && field.message.shape == MessageType.Shape.OBJECT
                            ? field.message
                            : null);
        }
        return inner.getFirst() == null || inner.getLast() == null
                ? null
                : new MessageLineage(path, inner, prefersNames);
    }

    /** The reader's names for the numbers of a writer's enum field, as far as it has them. */
    Map<Integer, String> symbols(Field own, Field wanted) {
        List<@Nullable List<Member>> values = new ArrayList<>();
        for (int version = 0; version < path.size(); version++) {
            Field field = valueField(own, wanted, version);
            values.add(
                    field == null || field.type != FieldDescriptor.Type.ENUM || field.nullValue
                            ? null
                            : field.descriptor.getEnumType().getValues().stream()
                                    .map(value -> new Member(
                                            value.getName(), value.getNumber(), FieldDescriptor.JavaType.ENUM))
                                    .toList());
        }
        List<Member> first = values.getFirst();
        List<Member> last = values.getLast();
        if (first == null || last == null) {
            return Map.of();
        }
        // of several aliases, a read shows the first
        Map<Integer, String> shown =
                last.stream().collect(Collectors.toMap(Member::number, Member::name, (one, _) -> one));
        int[] same = trace(values)[path.size() - 1];
        return IntStream.range(0, same.length)
                .filter(i -> same[i] >= 0)
                .boxed()
                .collect(Collectors.toMap(
                        i -> first.get(i).number(),
                        i -> requireNonNull(shown.get(last.get(same[i]).number())),
                        (one, _) -> one));
    }
}
