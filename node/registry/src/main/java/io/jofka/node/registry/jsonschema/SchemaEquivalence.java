package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds out whether two subschemas have the same constraints, also behind their references. */
final class SchemaEquivalence {
    private record Pair(Subschema left, Subschema right) {}

    private final Map<Pair, Boolean> known = new HashMap<>();
    private final StepBudget steps;

    SchemaEquivalence(StepBudget steps) {
        this.steps = steps;
    }

    boolean areEquivalent(List<Subschema> left, List<Subschema> right) {
        return left.size() == right.size()
                && IntStream.range(0, left.size()).allMatch(i -> areEquivalent(left.get(i), right.get(i)));
    }

    boolean areEquivalent(Subschema left, Subschema right) {
        Pair start = new Pair(left, right);
        Map<Pair, @Nullable Pair> parents = new HashMap<>();
        parents.put(start, null);
        Deque<Pair> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            Pair pair = open.remove();
            List<Pair> children = new ArrayList<>();
            steps.spend(1);
            Boolean same = known.get(pair);
            if (same == null ? !haveSameKeywords(pair.left, pair.right, children) : !same) {
                for (Pair above = parents.get(pair); above != null; above = parents.get(above)) {
                    remember(above, false);
                }
                return false;
            }
            for (Pair child : children) {
                if (!child.equals(start) && parents.putIfAbsent(child, pair) == null) {
                    steps.spend(4);
                    open.add(child);
                }
            }
        }
        parents.keySet().forEach(pair -> remember(pair, true));
        return true;
    }

    private void remember(Pair pair, boolean same) {
        steps.spend(known.put(pair, same) == null ? 10 : 0);
    }

    /** Compares their own keywords, and adds the pairs of their subschemas. */
    private boolean haveSameKeywords(Subschema left, Subschema right, List<Pair> children) {
        if (left.isFalse() != right.isFalse()
                || left.keywords().size() != right.keywords().size()
                || (left.has("contains") && left.draftSupports("minContains") != right.draftSupports("minContains"))) {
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
                    children.add(new Pair(left.at(mine), right.at(theirs)));
                }
            } else if (!Subschema.APPLICATORS.contains(keyword) && !Subschema.REFERENCES.contains(keyword)) {
                if (!one.equals(other)) {
                    return false;
                }
            } else if (one.isArray()) {
                for (int i = 0; i < one.size(); i++) {
                    children.add(new Pair(left.at(one.get(i)), right.at(other.get(i))));
                }
            } else {
                children.add(new Pair(left.child(keyword), right.child(keyword)));
            }
        }
        return true;
    }
}
