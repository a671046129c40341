package io.jofka.streams.window;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Which events belong together. Slices are sorted by time and are not changed in place. "Closed" is a time: windows that
 * end up to it are final.
 */
public sealed interface WindowRule permits FixedWindows, SlidingWindows, SessionWindows {
    /** No window will ever close. */
    long NEVER = Long.MAX_VALUE;

    /** Adds the value of an event. */
    <A> List<Slice<A>> add(List<Slice<A>> slices, long timeMs, A value, BinaryOperator<A> both);

    /** Whether all windows that an event would change are closed. */
    boolean isLate(List<? extends Slice<?>> slices, long timeMs, long closedMs);

    /** When the next window with one of the slices ends, or a slice is no longer needed, after {@code closedMs}. */
    long nextEnd(List<? extends Slice<?>> slices, long closedMs);

    /** The windows that end exactly then. */
    <A> List<Slice<A>> windowsEndingAt(List<Slice<A>> slices, long endMs, BinaryOperator<A> both);

    /** All windows with events that end after {@code closedMs}, as they are now. */
    default <A> List<Slice<A>> openWindows(List<Slice<A>> slices, long closedMs, BinaryOperator<A> both) {
        List<Slice<A>> open = new ArrayList<>();
        List<Slice<A>> left = slices;
        long endMs = closedMs;
        while (!left.isEmpty()) {
            endMs = nextEnd(left, endMs);
            open.addAll(windowsEndingAt(left, endMs, both));
            left = retainedSlices(left, endMs);
        }
        return open;
    }

    /** The slices that windows after this end may still need. */
    <A> List<Slice<A>> retainedSlices(List<Slice<A>> slices, long endMs);

    /** Puts a value into the slice with exactly this time, which may be new. */
    static <A> List<Slice<A>> put(List<Slice<A>> slices, Slice<A> added, BinaryOperator<A> both) {
        List<Slice<A>> all = new ArrayList<>(slices.size() + 1);
        int at = 0;
        while (at < slices.size() && slices.get(at).firstMs() < added.firstMs()) {
            all.add(slices.get(at++));
        }
        if (at < slices.size() && slices.get(at).firstMs() == added.firstMs()) {
            A value = both.apply(slices.get(at++).value(), added.value());
            all.add(new Slice<>(added.firstMs(), added.lastMs(), value));
        } else {
            all.add(added);
        }
        all.addAll(slices.subList(at, slices.size()));
        return all;
    }

    /** Puts the slices that lie between two times together to one; empty if there are none. */
    static <A> List<Slice<A>> fold(List<Slice<A>> slices, long firstMs, long lastMs, BinaryOperator<A> both) {
        A value = null;
        for (Slice<A> slice : slices) {
            if (slice.firstMs() >= firstMs && slice.lastMs() <= lastMs) {
                value = value == null ? slice.value() : both.apply(value, slice.value());
            }
        }
        return value == null ? List.of() : List.of(new Slice<>(firstMs, lastMs, value));
    }
}
