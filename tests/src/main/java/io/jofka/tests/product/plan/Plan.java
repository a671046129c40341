package io.jofka.tests.product.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster, and the actions on it. No line depends on a response, so any selection of its lines is a plan too. */
public record Plan(Step cluster, List<Step> steps) {
    public static final String CLUSTER = "cluster";

    public static final List<Parameter> CLUSTER_PARAMETERS = List.of(
            Parameter.required("nodes", "1", "1", "1", "3", "3"),
            Parameter.optional("sites", "1", "1", "2"),
            Parameter.optional("durability", "forced", "forced", "forced", "replicated"),
            Parameter.optional("load", "no", "no", "yes"));

    public Plan {
        steps = List.copyOf(steps);
    }

    /** Reads one step from each line that is not empty. A comment begins with {@code #}. */
    public static Plan parse(String text, Function<String, List<Parameter>> parametersOf) {
        List<String> lines = text.replace("\uFEFF", "").lines().toList();
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("#.*", "").strip();
            try {
                if (!line.isEmpty()) {
                    steps.add(Step.parse(
                            line, verb -> verb.equals(CLUSTER) ? CLUSTER_PARAMETERS : parametersOf.apply(verb)));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        if (steps.isEmpty()
                || steps.stream().filter(step -> step.verb().equals(CLUSTER)).count() != 1
                || !steps.getFirst().verb().equals(CLUSTER)) {
            throw new IllegalArgumentException("a plan begins with its only line of the form 'cluster nodes=1'");
        }
        return new Plan(steps.getFirst(), steps.subList(1, steps.size()));
    }

    public Plan withSteps(List<Step> others) {
        return new Plan(cluster, others);
    }

    @Override
    public String toString() {
        return Stream.concat(Stream.of(cluster), steps.stream())
                .map(step -> step + "\n")
                .collect(Collectors.joining());
    }
}
