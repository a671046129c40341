package io.jofka.node.consensus;

import io.jofka.node.sim.SimulatedClock;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** Virtual time, what is to happen in it, and chance. One thread. */
final class Timeline {
    private record Event(long atMs, int lane, long order, Runnable run) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            if (atMs != other.atMs) {
                return Long.compare(atMs, other.atMs);
            }
            return lane != other.lane ? Integer.compare(lane, other.lane) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> queue = new PriorityQueue<>();
    final SimulatedClock clock = new SimulatedClock();
    private final long seed;
    final SplittableRandom random;
    private final Lane main;
    private long nowMs;
    private long planned;

    /**
     * Events with chance and order of their own, which do not depend on what other lanes do. The engine walks through sets
     * whose order is another one in each JVM; a seed stays the same since each link between nodes has its lane.
     */
    final class Lane {
        private final int number;
        final SplittableRandom random;
        private long order;

        private Lane(int number) {
            this.number = number;
            this.random = new SplittableRandom(seed * 1_000 + number);
        }

        void after(long ms, Runnable run) {
            planned++;
            queue.add(new Event(nowMs + ms, number, order++, run));
        }
    }

    Timeline(long seed) {
        this.seed = seed;
        main = new Lane(0);
        random = main.random;
    }

    /** @param number above 0, once */
    Lane lane(int number) {
        return new Lane(number);
    }

    long nowMs() {
        return nowMs;
    }

    void after(long ms, Runnable run) {
        main.after(ms, run);
    }

    /** Runs what is next, if that is not after the end; then it is the end. */
    boolean step(long endMs) {
        Event next = queue.peek();
        boolean due = next != null && next.atMs <= endMs;
        long to = due ? next.atMs : endMs;
        clock.advanceMs(to - nowMs);
        nowMs = to;
        if (due) {
            queue.remove().run.run();
        }
        return due;
    }

    /** When the next event is. */
    long nextMs() {
        Event next = queue.peek();
        return next == null ? Long.MAX_VALUE : next.atMs;
    }

    /** How many events have been planned since the beginning. */
    long planned() {
        return planned;
    }
}
