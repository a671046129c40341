package io.jofka.node.registry.format;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The versions that lead from a writer's schema to a reader's: back to their common ancestor, and then forward. */
public record VersionPath(List<Step> steps) {
    /** How two neighbours on a path are related. */
    public enum Link {
        /** One was registered when the other was the newest. */
        DIRECT,
        /** Versions between them were deleted permanently. */
        GAP,
        /** All versions of the subject were deleted between them. */
        UNRELATED
    }

    /** @param link to the step before */
    public record Step(ParsedSchema schema, int number, boolean isWithdrawn, Link link) {}

    /** Pairs the fields or symbols of two versions. */
    @FunctionalInterface
    public interface Pairing<T> {
        /** For each member of {@code from}, the index of the same one in {@code to}, or -1. */
        int[] pair(T from, T to, boolean isForward, Link link);
    }

    public int size() {
        return steps.size();
    }

    public ParsedSchema reader() {
        return steps.getLast().schema();
    }

    public boolean isReaderOlder() {
        return steps.getLast().number() < steps.getFirst().number();
    }

    public VersionPath from(int index) {
        return new VersionPath(steps.subList(index, size()));
    }

    public VersionPath reversed() {
        return new VersionPath(IntStream.range(0, size())
                .mapToObj(i -> new Step(
                        steps.get(i).schema(),
                        steps.get(i).number(),
                        steps.get(i).isWithdrawn(),
                        i + 1 < size() ? steps.get(i + 1).link() : Link.DIRECT))
                .toList()
                .reversed());
    }

    /** Whether the defaults and renames of a version apply. Those of the two ends always do. */
    public boolean isTrusted(int index) {
        return index == 0 || index == size() - 1 || !steps.get(index).isWithdrawn();
    }

    public List<ParsedSchema> trustedSchemas() {
        return IntStream.range(0, size())
                .filter(this::isTrusted)
                .mapToObj(i -> steps.get(i).schema())
                .toList();
    }

    /**
     * Follows the members of a type from version to version. One that some versions lack continues where its name returns.
     *
     * @param types what the writer's type is in each version; null where it is missing
     * @return for each version, the index there of each of the writer's members, or -1
     */
    public <T> int[][] trace(List<@Nullable T> types, Function<T, List<String>> names, Pairing<T> pairing) {
        int count = names.apply(requireNonNull(types.getFirst())).size();
        int[][] indexes = new int[size()][count];
        Arrays.setAll(indexes[0], member -> member);
        int[] lastSeen = new int[count];
        for (int to = 1; to < size(); to++) {
            Arrays.fill(indexes[to], -1);
            BitSet taken = new BitSet();
            for (int from : versionsToPair(lastSeen, to)) {
                int[] pairs = pair(types, names, pairing, from, to);
                for (int member = 0; member < count && pairs.length > 0; member++) {
                    int index = lastSeen[member] == from ? pairs[indexes[from][member]] : -1;
                    if (index >= 0 && !taken.get(index)) {
                        taken.set(index);
                        indexes[to][member] = index;
                        lastSeen[member] = to;
                    }
                }
                if (from == to - 1) {
                    Arrays.stream(pairs).filter(index -> index >= 0).forEach(taken::set);
                }
            }
        }
        return indexes;
    }

    /** The previous version, and then the earlier ones in which members were last seen. */
    private static List<Integer> versionsToPair(int[] lastSeen, int to) {
        BitSet versions = new BitSet();
        versions.set(to - 1);
        Arrays.stream(lastSeen).forEach(versions::set);
        return versions.stream().boxed().toList().reversed();
    }

    private <T> int[] pair(
            List<@Nullable T> types, Function<T, List<String>> names, Pairing<T> pairing, int from, int to) {
        T source = types.get(from);
        T target = types.get(to);
        if (source == null || target == null) {
            return new int[0];
        }
        int[] pairs = pairing.pair(
                source,
                target,
                steps.get(from).number() < steps.get(to).number(),
                from == to - 1 ? steps.get(to).link() : Link.UNRELATED);
        T corrected = isTrusted(to)
                ? null
                : types.get(IntStream.range(to, size())
                        .filter(this::isTrusted)
                        .findFirst()
                        .orElseThrow());
        if (corrected != null) {
            // a withdrawn rename does not count if its correction has the old name again
            Set<String> kept = new HashSet<>(names.apply(corrected));
            names.apply(target).forEach(kept::remove);
            List<String> own = names.apply(source);
            Arrays.setAll(pairs, member -> kept.contains(own.get(member)) ? -1 : pairs[member]);
        }
        return pairs;
    }
}
