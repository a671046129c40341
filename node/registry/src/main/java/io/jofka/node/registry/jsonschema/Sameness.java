package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds out whether two subschemas have the same constraints, also behind their references. */
final class Sameness {
    private record Pair(Subschema left, Subschema right) {}

    private final Set<Pair> same = new HashSet<>();
    private final Steps steps;

    Sameness(Steps steps) {
        this.steps = steps;
    }

    boolean test(List<Subschema> left, List<Subschema> right) {
        return left.size() == right.size()
                && IntStream.range(0, left.size()).allMatch(i -> test(left.get(i), right.get(i)));
    }

    boolean test(Subschema left, Subschema right) {
        Set<Pair> seen = new HashSet<>();
        Deque<Pair> open = new ArrayDeque<>(List.of(new Pair(left, right)));
        while (!open.isEmpty()) {
            Pair pair = open.remove();
            steps.spend(1);
            if (!same.contains(pair) && seen.add(pair) && !alike(pair.left, pair.right, open)) {
                return false;
            }
        }
        steps.spend(10L * seen.size());
        same.addAll(seen);
        return true;
    }

    /** Compares their own keywords, and adds the pairs of their subschemas. */
    private boolean alike(Subschema left, Subschema right, Deque<Pair> open) {
        if (left.isFalse() != right.isFalse()
                || left.keywords().size() != right.keywords().size()
                || (left.has("contains") && left.knows("minContains") != right.knows("minContains"))) {
            return false;
        }
        for (String keyword : left.keywords()) {
            JsonNode one = left.get(keyword);
            JsonNode other = right.get(keyword);
            steps.spend(4L + one.size());
            boolean map = Subschema.MAPS.contains(keyword);
            if (other.isMissingNode()
                    || one.isArray() != other.isArray()
                    || ((map || one.isArray()) && one.size() != other.size())) {
                return false;
            }
            if (map) {
                for (var entry : one.properties()) {
                    JsonNode mine = entry.getValue();
                    JsonNode theirs = other.get(entry.getKey());
                    if (theirs == null || ((mine.isArray() || theirs.isArray()) && !mine.equals(theirs))) {
                        return false;
                    }
                    open.add(new Pair(left.at(mine), right.at(theirs)));
                }
            } else if (!Subschema.APPLICATORS.contains(keyword) && !Subschema.REFERENCES.contains(keyword)) {
                if (!one.equals(other)) {
                    return false;
                }
            } else if (one.isArray()) {
                for (int i = 0; i < one.size(); i++) {
                    open.add(new Pair(left.at(one.get(i)), right.at(other.get(i))));
                }
            } else {
                open.add(new Pair(left.child(keyword), right.child(keyword)));
            }
        }
        return true;
    }
}
