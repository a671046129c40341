package io.jofka.streams.engine;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the events of a stream come from, which determines their partitioning and their watermark.
 *
 * @param timedStates those of the nearest preceding steps that hold events back
 */
public record Lineage(Set<String> topics, List<State<?>> timedStates) {
    static final Lineage NONE = new Lineage(Set.of(), List.of());

    public static Lineage of(String topic) {
        return new Lineage(Set.of(topic), List.of());
    }

    public Lineage and(Lineage other) {
        return new Lineage(
                Stream.concat(topics.stream(), other.topics.stream()).collect(Collectors.toUnmodifiableSet()),
                Stream.concat(timedStates.stream(), other.timedStates.stream())
                        .distinct()
                        .toList());
    }

    /** The lineage of the results of the step with this state. */
    public static Lineage after(State<?> state) {
        return new Lineage(state.lineage().topics(), List.of(state));
    }

    /** Without these topics and the steps that depend on them. */
    Lineage without(Set<String> others) {
        return new Lineage(
                topics.stream().filter(topic -> !others.contains(topic)).collect(Collectors.toUnmodifiableSet()),
                timedStates.stream()
                        .filter(state -> Collections.disjoint(state.lineage().topics(), others))
                        .toList());
    }
}
