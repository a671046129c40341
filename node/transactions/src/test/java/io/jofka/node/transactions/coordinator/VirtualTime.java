package io.jofka.node.transactions.coordinator;

import io.jofka.node.sim.SimulatedClock;
import java.util.PriorityQueue;

/** Everything that happens in a simulation, in the order of its time. */
public final class VirtualTime {
    private record Event(long atMs, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return atMs != other.atMs ? Long.compare(atMs, other.atMs) : Long.compare(order, other.order);
        }
    }

    public final SimulatedClock clock = new SimulatedClock();
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long nowMs;
    private long order;

    long nowMs() {
        return nowMs;
    }

    public void after(long ms, Runnable action) {
        events.add(new Event(nowMs + ms, order++, action));
    }

    /** Repeats the action until the simulation ends. */
    public void every(long ms, Runnable action) {
        after(ms, () -> {
            action.run();
            every(ms, action);
        });
    }

    void runUntil(long endMs) {
        for (Event next = events.peek(); next != null && next.atMs() <= endMs; next = events.peek()) {
            events.remove();
            clock.advanceMs(next.atMs() - nowMs);
            nowMs = next.atMs();
            next.action().run();
        }
    }
}
