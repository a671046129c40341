package io.jofka.node.live.feed;

import io.jofka.node.common.Clock;
import java.util.function.Predicate;

/**
 * The latest items of one type for readers to follow, each written once for all readers as a JSON object. Ids start at
 * the time when the node started, so that those of an earlier incarnation are smaller. Thread-safe.
 */
public final class Feed {
    /** An item without its id; readers filter by {@code type}. */
    public record Entry(String type, byte[] json) {}

    private final String name;
    private final ChangeSignal changes;
    private final Clock clock;
    private final ItemBuffer<Entry> items;
    private volatile long readNanos;
    private volatile Reading reading = new Reading(0, () -> {});

    private record Reading(long pauseNanos, Runnable listener) {}

    /** @param name of its server-sent events in a stream of several feeds */
    public Feed(String name, ChangeSignal changes, Clock clock, int maxItems, long maxBytes) {
        this.name = name;
        this.changes = changes;
        this.clock = clock;
        this.readNanos = clock.nanos() - Long.MAX_VALUE / 2;
        this.items = new ItemBuffer<>(clock.wallMs(), maxItems, maxBytes, entry -> entry.json().length + 64L);
    }

    String name() {
        return name;
    }

    public void add(String type, byte[] json) {
        items.add(new Entry(type, json));
        changes.signal();
    }

    public long lastId() {
        return items.lastId();
    }

    public ItemBuffer.Chunk<Entry> read(long after, int limit, Predicate<Entry> wanted) {
        Reading watched = reading;
        boolean first = !isWatched(watched.pauseNanos());
        readNanos = clock.nanos();
        if (first) {
            watched.listener().run();
        }
        return items.read(after, limit, wanted);
    }

    /** Sets what to call when the feed is read after not being read for this time; it must not block. */
    public void whenRead(long pauseNanos, Runnable listener) {
        reading = new Reading(pauseNanos, listener);
    }

    /** Whether the feed was read within this time. */
    public boolean isWatched(long withinNanos) {
        return clock.nanos() - readNanos < withinNanos;
    }
}
