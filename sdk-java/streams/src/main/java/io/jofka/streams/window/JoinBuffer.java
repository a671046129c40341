package io.jofka.streams.window;

import java.util.List;

/** The events of a key in a join of two streams, in the order in which they came. */
public record JoinBuffer<V, T>(List<Held<V>> left, List<Held<T>> right) {
    /** An event that others may be joined with, and whether it has found one. */
    public record Held<E>(long timeMs, boolean isMatched, E value) {}
}
