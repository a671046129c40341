package io.jofka.streams.window;

import java.util.List;
import java.util.function.BinaryOperator;

/** A window for each event, with it and all that came in the time before. Each time with events is a slice. */
public record SlidingWindows(long sizeMs) implements WindowRule {
    @Override
    public <A> List<Slice<A>> add(List<Slice<A>> slices, long timeMs, A value, BinaryOperator<A> both) {
        return WindowRule.put(slices, new Slice<>(timeMs, timeMs, value), both);
    }

    @Override
    public boolean isLate(List<? extends Slice<?>> slices, long timeMs, long closedMs) {
        return timeMs < closedMs;
    }

    @Override
    public long nextEnd(List<? extends Slice<?>> slices, long closedMs) {
        long next = NEVER;
        for (Slice<?> slice : slices) {
            long end = slice.lastMs() + 1;
            next = Math.min(next, end > closedMs ? end : slice.firstMs() + sizeMs + 1);
        }
        return next;
    }

    @Override
    public <A> List<Slice<A>> windowsEndingAt(List<Slice<A>> slices, long endMs, BinaryOperator<A> both) {
        boolean hasEvent = slices.stream().anyMatch(slice -> slice.lastMs() == endMs - 1);
        return hasEvent ? WindowRule.fold(slices, endMs - 1 - sizeMs, endMs - 1, both) : List.of();
    }

    @Override
    public <A> List<Slice<A>> retainedSlices(List<Slice<A>> slices, long endMs) {
        return slices.stream()
                .filter(slice -> slice.firstMs() >= endMs - sizeMs)
                .toList();
    }

    @Override
    public String toString() {
        return "sliding " + sizeMs + " ms";
    }
}
