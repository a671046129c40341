package io.jofka.streams.engine;

import java.util.ArrayDeque;

/** The time that the events of a topic have reached, as a task has known it during the last seconds. */
final class EventClock {
    private static final long SLOT_MS = 250;
    private static final int MAX_SLOTS = 32;

    private record Reading(long clockMs, long eventMs) {}

    /** The last reading of each slot in which the time advanced, the newest first. */
    private final ArrayDeque<Reading> readings = new ArrayDeque<>();

    void advance(long eventMs, long clockMs) {
        Reading last = readings.peekFirst();
        if (eventMs <= (last == null ? RecordQueue.UNKNOWN : last.eventMs())) {
            return;
        }
        if (last != null && last.clockMs() / SLOT_MS == clockMs / SLOT_MS) {
            readings.removeFirst();
        } else if (readings.size() == MAX_SLOTS) {
            readings.removeLast();
        }
        readings.addFirst(new Reading(clockMs, eventMs));
    }

    /** What the events had reached by this time of the clock, or less. */
    long at(long clockMs) {
        for (Reading reading : readings) {
            if (reading.clockMs() <= clockMs) {
                return reading.eventMs();
            }
        }
        return RecordQueue.UNKNOWN;
    }
}
