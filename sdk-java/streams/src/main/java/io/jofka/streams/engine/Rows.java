package io.jofka.streams.engine;

import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one state in a task. A row that is used lives on as an object, so that a busy one is written once a commit
 * and not read again.
 */
public final class Rows<V> {
    private static final int MAX_CACHED = 20_000;
    private static final long MAX_CACHED_BYTES = 4 << 20;
    private static final Bytes NO_KEY = Bytes.of(new byte[0]);

    /** The wake-up time of a row without a timer. */
    public static final long NEVER = Long.MAX_VALUE;

    private final State<V> state;
    private final RowStore store;
    private final Timers timers;
    private final Map<Bytes, Entry<V>> cache = new HashMap<>();
    private final List<Entry<V>> changed = new ArrayList<>();
    /** The last row used: most steps read a row and then change it. */
    private @Nullable Entry<V> last;

    private Bytes lastKey = NO_KEY;
    private long readBytes;
    private long cachedBytes;
    /** See {@link #notBeforeMs}. */
    private long notBeforeMs = RecordQueue.UNKNOWN;

    private boolean isOfEarlierVersion;

    Rows(State<V> state, RowStore store) {
        this.state = state;
        this.store = store;
        this.timers = new Timers(store);
    }

    private static final class Entry<V> {
        /** The row's key in the store. */
        private final Bytes row;

        private @Nullable V value;
        private long wakeAt = NEVER;
        private boolean isStored;
        private boolean isChanged;

        Entry(Bytes row) {
            this.row = row;
        }
    }

    /** Returns a row, null if there is none. */
    public @Nullable V get(Bytes key) {
        return entry(key).value;
    }

    /** When the row's step is woken; {@link #NEVER} if it is not. */
    public long wakeAt(Bytes key) {
        return entry(key).wakeAt;
    }

    /** The time up to which events are expected to be complete. */
    public long timeMs() {
        return timers.timeMs();
    }

    /**
     * The earliest time that a result may have. An earlier version did not hold the watermark of later steps back, so it
     * may have passed the windows that were open at the upgrade.
     */
    public long notBeforeMs() {
        return notBeforeMs == NEVER ? RecordQueue.UNKNOWN : notBeforeMs;
    }

    State<V> state() {
        return state;
    }

    void advanceTime(long toMs) {
        timers.advanceTime(toMs);
    }

    /** The watermark for the following steps: no result that is still to come is dated before it. */
    long outputTimeMs() {
        long completeMs = timers.completeMs();
        return completeMs < RecordQueue.UNKNOWN + state.delayMs() ? RecordQueue.UNKNOWN : completeMs - state.delayMs();
    }

    /** Fires the next timer that is due. Returns whether there was one. */
    boolean wakeNext(Task task) {
        Timers.Timer timer = timers.next();
        if (timer == null) {
            return false;
        }
        TimerCallback callback = state.callback();
        Entry<V> entry = entry(timer.row());
        if (!timers.rescheduleIfPostponed(timer, entry.wakeAt) && callback != null && entry.wakeAt == timer.atMs()) {
            // the step may ask for the same time again
            entry.wakeAt = NEVER;
            callback.wake(timer.row(), timer.atMs(), task);
        }
        return true;
    }

    /** Changes a row; null deletes it. */
    public void put(Bytes key, @Nullable V value) {
        put(key, value, NEVER);
    }

    /** Changes a row, whose step is woken at this time. */
    public void put(Bytes key, @Nullable V value, long wakeAt) {
        Entry<V> entry = entry(key);
        entry.value = value;
        if (!entry.isChanged) {
            entry.isChanged = true;
            changed.add(entry);
        }
        long next = value == null ? NEVER : wakeAt;
        timers.change(key, entry.wakeAt, next);
        entry.wakeAt = next;
    }

    private Entry<V> entry(Bytes key) {
        Entry<V> before = last;
        if (before != null && key.equals(lastKey)) {
            return before;
        }
        Entry<V> known = cache.get(key);
        Entry<V> entry = known == null ? load(key) : known;
        last = entry;
        lastKey = key;
        return entry;
    }

    private Entry<V> load(Bytes key) {
        Entry<V> entry = new Entry<>(state.prefix().plus(key.array()));
        byte[] bytes;
        try {
            bytes = store.get(entry.row);
        } catch (RuntimeException e) {
            // not an error of the record that is being processed
            throw new TaskFailure(
                    "The local files of state '" + state.name() + "' cannot be read. Delete them, and start again: "
                            + e.getMessage(),
                    e);
        }
        if (bytes != null) {
            readBytes += bytes.length;
            cachedBytes += bytes.length;
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            entry.isStored = true;
            entry.wakeAt = state.callback() == null ? NEVER : buffer.getLong();
            entry.value = read(buffer.slice());
        }
        cache.put(key, entry);
        return entry;
    }

    private V read(ByteBuffer bytes) {
        try {
            return state.rows().fromBytes(bytes);
        } catch (RuntimeException e) {
            throw new TaskFailure(
                    "The Serde of state '" + state.name() + "' cannot read a row that was written before: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Continues at the stored time. */
    void restoreTime() {
        byte[] stored = store.get(timeRow());
        if (stored != null) {
            ByteBuffer bytes = ByteBuffer.wrap(stored);
            timers.advanceTime(bytes.getLong());
            isOfEarlierVersion = !bytes.hasRemaining();
            notBeforeMs = isOfEarlierVersion ? NEVER : bytes.getLong();
        }
    }

    /** Adds the timers of the stored rows. */
    void restore(Bytes key, byte[] value) {
        if (state.callback() != null && key.startsWith(state.prefix())) {
            long wakeAt = ByteBuffer.wrap(value).getLong();
            if (wakeAt != NEVER) {
                notBeforeMs = isOfEarlierVersion ? Math.min(notBeforeMs, wakeAt - 1) : notBeforeMs;
                timers.add(wakeAt, key.from(state.prefix().length()));
            }
        }
    }

    /** Reads all stored rows. */
    Map<Object, Object> stored() {
        Map<Object, Object> found = new LinkedHashMap<>();
        store.forEach((row, value) -> {
            if (row.startsWith(state.prefix())) {
                ByteBuffer bytes = ByteBuffer.wrap(value);
                if (state.callback() != null) {
                    bytes.getLong();
                }
                byte[] key = row.from(state.prefix().length()).array();
                found.put(state.keys().fromBytes(ByteBuffer.wrap(key)), read(bytes.slice()));
            }
        });
        return found;
    }

    /** Adds all changed rows as bytes, and with them the time, so that what is final stays so after a crash. */
    void collect(List<Row> rows) {
        if (changed.isEmpty()) {
            return;
        }
        for (Entry<V> entry : changed) {
            V value = entry.value;
            if (value != null || entry.isStored) {
                byte[] bytes = value == null ? null : write(value, entry.wakeAt);
                cachedBytes += bytes == null ? 0 : bytes.length;
                rows.add(new Row(entry.row, bytes));
            }
        }
        if (state.callback() != null) {
            byte[] time = ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(timers.timeMs())
                    .putLong(notBeforeMs())
                    .array();
            rows.add(new Row(timeRow(), time));
        }
    }

    /** The key of the stored watermark. It cannot collide with a state, whose name is never empty. */
    Bytes timeRow() {
        return timeRow(state.prefix());
    }

    static Bytes timeRow(Bytes prefix) {
        return Bytes.of(new byte[] {0, 't'}).plus(prefix.array());
    }

    private byte[] write(V value, long wakeAt) {
        byte[] row;
        try {
            row = state.rows().toBytes(value);
        } catch (RuntimeException e) {
            throw new TaskFailure("The Serde of state '" + state.name() + "' cannot write a row: " + e.getMessage(), e);
        }
        if (state.callback() == null) {
            return row;
        }
        return ByteBuffer.allocate(Long.BYTES + row.length)
                .putLong(wakeAt)
                .put(row)
                .array();
    }

    /** The rows are stored. Their objects are kept while there are not too many. */
    void committed() {
        for (Entry<V> entry : changed) {
            entry.isStored = entry.value != null;
            entry.isChanged = false;
        }
        changed.clear();
        readBytes = 0;
        if (cache.size() > MAX_CACHED || cachedBytes > MAX_CACHED_BYTES) {
            cache.clear();
            cachedBytes = 0;
            last = null;
            lastKey = NO_KEY;
        }
    }

    /** Size of the rows that were read since the last commit. */
    long readBytes() {
        return readBytes;
    }
}
