package io.jofka.streams.engine;

import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.RowStore;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The time of a state in a task, and its rows that wait for one, the earliest first. An entry counts only while its row
 * still has that time. A row whose time moves on again and again, as that of a session does with each event, keeps its
 * entry, which follows when it is due.
 */
final class Timers {
    /** An entry with its objects, without the bytes of the key. */
    private static final long ENTRY_BYTES = 80;

    private final PriorityQueue<Timer> queue = new PriorityQueue<>();
    /** The queued times of timers that have been postponed since. */
    private final Map<Bytes, Long> early = new HashMap<>();

    private final RowStore store;
    private long timeMs = RecordQueue.UNKNOWN;

    /** The store counts the memory. */
    Timers(RowStore store) {
        this.store = store;
    }

    /** A time of a row. */
    record Timer(long atMs, Bytes row) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer other) {
            int order = Long.compare(atMs, other.atMs);
            return order == 0 ? row.compareTo(other.row) : order;
        }
    }

    private static long size(Bytes row) {
        return ENTRY_BYTES + row.length();
    }

    void add(long atMs, Bytes row) {
        store.chargeMemory(size(row));
        queue.add(new Timer(atMs, row));
    }

    /** A row gets another time; {@link Rows#NEVER} stands for none. */
    void change(Bytes row, long beforeMs, long atMs) {
        if (beforeMs == atMs) {
            return;
        }
        Long known = early.remove(row);
        if (known != null) {
            store.chargeMemory(-ENTRY_BYTES);
        }
        long entryMs = known == null ? beforeMs : known;
        if (atMs < entryMs) {
            add(atMs, row);
        } else if (atMs > entryMs && atMs != Rows.NEVER) {
            store.chargeMemory(ENTRY_BYTES);
            early.put(row, entryMs);
        }
    }

    /** Requeues a due timer whose row has postponed it. Returns false if it was not postponed. */
    boolean rescheduleIfPostponed(Timer due, long atMs) {
        Long known = early.get(due.row());
        if (known == null || known != due.atMs()) {
            return false;
        }
        early.remove(due.row());
        store.chargeMemory(-ENTRY_BYTES);
        add(atMs, due.row());
        return true;
    }

    /** Time never goes back. */
    void advanceTime(long toMs) {
        timeMs = Math.max(timeMs, toMs);
    }

    long timeMs() {
        return timeMs;
    }

    /** The time up to which all timers have fired. */
    long completeMs() {
        Timer first = queue.peek();
        return first == null || first.atMs() > timeMs ? timeMs : Math.max(first.atMs(), RecordQueue.UNKNOWN + 1) - 1;
    }

    private boolean isDue() {
        Timer first = queue.peek();
        return first != null && first.atMs() <= timeMs;
    }

    /** Removes and returns the next timer that is due, null if none is. */
    @Nullable
    Timer next() {
        Timer next = isDue() ? queue.poll() : null;
        if (next != null) {
            store.chargeMemory(-size(next.row()));
        }
        return next;
    }
}
