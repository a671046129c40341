package io.jofka.streams.window;

import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Windows of one size that begin at multiples of {@code everyMs} since 1970: tumbling if the two are equal, hopping if
 * not. An event is in one slice, however many windows it belongs to.
 */
public record FixedWindows(long sizeMs, long everyMs) implements WindowRule {
    private long sliceMs() {
        long a = sizeMs;
        long b = everyMs;
        while (b != 0) {
            long rest = a % b;
            a = b;
            b = rest;
        }
        return a;
    }

    @Override
    public <A> List<Slice<A>> add(List<Slice<A>> slices, long timeMs, A value, BinaryOperator<A> both) {
        long first = Math.floorDiv(timeMs, sliceMs()) * sliceMs();
        return WindowRule.put(slices, new Slice<>(first, first + sliceMs() - 1, value), both);
    }

    @Override
    public boolean isLate(List<? extends Slice<?>> slices, long timeMs, long closedMs) {
        // the last window that an event belongs to begins at the last multiple before it
        long start = Math.floorDiv(timeMs, everyMs) * everyMs;
        return start + sizeMs <= closedMs;
    }

    @Override
    public long nextEnd(List<? extends Slice<?>> slices, long closedMs) {
        long next = NEVER;
        for (Slice<?> slice : slices) {
            long after = Math.max(slice.lastMs(), closedMs);
            // ends are multiples plus the size
            long end = (Math.floorDiv(after - sizeMs, everyMs) + 1) * everyMs + sizeMs;
            if (end - sizeMs <= slice.firstMs()) {
                next = Math.min(next, end);
            }
        }
        return next;
    }

    @Override
    public <A> List<Slice<A>> windowsEndingAt(List<Slice<A>> slices, long endMs, BinaryOperator<A> both) {
        return WindowRule.fold(slices, endMs - sizeMs, endMs - 1, both);
    }

    @Override
    public <A> List<Slice<A>> retainedSlices(List<Slice<A>> slices, long endMs) {
        long nextStart = endMs - sizeMs + everyMs;
        return slices.stream().filter(slice -> slice.firstMs() >= nextStart).toList();
    }

    @Override
    public String toString() {
        return sizeMs == everyMs ? "tumbling " + sizeMs + " ms" : "hopping " + sizeMs + " ms every " + everyMs + " ms";
    }
}
