package io.jofka.node.live.feed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Keeps the latest items, limited by number and size; the oldest are dropped first. Ids are consecutive. Thread-safe.
 */
public final class ItemBuffer<T> {
    private final int maxItems;
    private final long maxBytes;
    private final ToLongFunction<T> size;
    /** Ids start after this one. */
    private final long base;

    @GuardedBy("this")
    private final ArrayDeque<Item<T>> items = new ArrayDeque<>();

    @GuardedBy("this")
    private long sizeBytes;

    @GuardedBy("this")
    private long lastId;

    public ItemBuffer(long base, int maxItems, long maxBytes, ToLongFunction<T> size) {
        this.base = base;
        this.lastId = base;
        this.maxItems = maxItems;
        this.maxBytes = maxBytes;
        this.size = size;
    }

    public record Item<T>(long id, T value) {}

    /**
     * @param lastId id to continue after
     * @param missed number of items after the requested id that are no longer kept
     */
    public record Chunk<T>(List<Item<T>> items, long lastId, long missed) {}

    public synchronized void add(T value) {
        items.addLast(new Item<>(++lastId, value));
        sizeBytes += size.applyAsLong(value);
        while (items.size() > maxItems || (sizeBytes > maxBytes && items.size() > 1)) {
            sizeBytes -= size.applyAsLong(items.removeFirst().value());
        }
    }

    /** Id of the latest item; before the first one, the id after which ids start. */
    public synchronized long lastId() {
        return lastId;
    }

    /** Returns the wanted items after an id, at most {@code limit}. */
    public synchronized Chunk<T> read(long after, int limit, Predicate<T> wanted) {
        // a greater id is from another incarnation of the node: everything that is kept is new to that reader
        long from = after > lastId ? base : Math.max(after, base);
        long oldest = items.isEmpty() ? lastId + 1 : items.getFirst().id();
        long missed = Math.max(0, oldest - from - 1);
        long seen = Math.max(from, oldest - 1);
        List<Item<T>> found = new ArrayList<>();
        for (Item<T> item : items) {
            if (item.id() <= seen) {
                continue;
            }
            if (found.size() == limit) {
                break;
            }
            seen = item.id();
            if (wanted.test(item.value())) {
                found.add(item);
            }
        }
        return new Chunk<>(found, seen, missed);
    }
}
