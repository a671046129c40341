package io.jofka.streams.window;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;

/** Events that follow each other within a gap. A slice is a session; it ends when no event has come for longer than that. */
public record SessionWindows(long gapMs) implements WindowRule {
    private boolean touches(Slice<?> session, long timeMs) {
        return timeMs >= session.firstMs() - gapMs && timeMs <= session.lastMs() + gapMs;
    }

    private long end(Slice<?> session) {
        return session.lastMs() + gapMs + 1;
    }

    @Override
    public <A> List<Slice<A>> add(List<Slice<A>> slices, long timeMs, A value, BinaryOperator<A> both) {
        List<Slice<A>> others = new ArrayList<>();
        long first = timeMs;
        long last = timeMs;
        A before = null;
        for (Slice<A> session : slices) {
            if (touches(session, timeMs)) {
                first = Math.min(first, session.firstMs());
                last = Math.max(last, session.lastMs());
                before = before == null ? session.value() : both.apply(before, session.value());
            } else {
                others.add(session);
            }
        }
        A all = before == null ? value : both.apply(before, value);
        return WindowRule.put(others, new Slice<>(first, last, all), both);
    }

    @Override
    public boolean isLate(List<? extends Slice<?>> slices, long timeMs, long closedMs) {
        return timeMs + gapMs < closedMs && slices.stream().noneMatch(session -> touches(session, timeMs));
    }

    @Override
    public long nextEnd(List<? extends Slice<?>> slices, long closedMs) {
        return slices.stream().mapToLong(this::end).min().orElse(NEVER);
    }

    @Override
    public <A> List<Slice<A>> windowsEndingAt(List<Slice<A>> slices, long endMs, BinaryOperator<A> both) {
        return slices.stream().filter(session -> end(session) <= endMs).toList();
    }

    @Override
    public <A> List<Slice<A>> openWindows(List<Slice<A>> slices, long closedMs, BinaryOperator<A> both) {
        return slices;
    }

    @Override
    public <A> List<Slice<A>> retainedSlices(List<Slice<A>> slices, long endMs) {
        return slices.stream().filter(session -> end(session) > endMs).toList();
    }

    @Override
    public String toString() {
        return "session " + gapMs + " ms";
    }
}
