package io.jofka.node.tier.read;

import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Loads and keeps verified ranges of objects. Requests in flight may use a third of the capacity; others wait in order.
 * Very large ranges have their own queue and another third of the capacity, so they do not delay the others.
 * Ranges that were read ahead may use half, and are not evicted while their reader can be expected. Thread-safe.
 */
final class RangeCache<T> {
    private static final long FAILURE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long STALL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long UNREAD_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int ENTRY_BYTES = 1 << 10;
    private static final int REQUEST_BYTES = 64 << 10;
    private static final int LARGE_BYTES = 2 << 20;
    private static final int MAX_QUEUED = 10_000;
    /** A read needs a manifest and a trailer at the same time, however large they are. */
    private static final int MIN_ENTRIES = 2;

    record Range(String key, int from, int length) {}

    /** @param expectedBytes of the range, whose length may be only an upper bound */
    record Part<T>(Range range, int expectedBytes, Decoder<T> decoder) {}

    interface Decoder<T> {
        T decode(byte[] bytes) throws IOException;
    }

    /** The form in which a value is cached. Used only under the cache's lock, and not after its release. */
    interface Cached<T> {
        T value();

        default void release() {}
    }

    record Source(
            Function<Range, CompletableFuture<byte[]>> get,
            BiConsumer<String, Throwable> onFailure,
            Clock clock,
            Executor executor,
            MemoryBudget.Account memory) {}

    private final class Lane {
        final Queue<List<Entry>> queued = new ArrayDeque<>();
        long loadingBytes;
        long lastProgressNanos;
    }

    private final class Entry {
        final Part<T> part;
        final Lane lane;
        /** Dropped once it has succeeded, since it holds the value. */
        @Nullable
        CompletableFuture<T> load = new CompletableFuture<>();

        @Nullable
        Cached<T> cached;

        long sinceNanos = source.clock().nanos();
        /** 0 until the load has ended. */
        long bytes;

        Entry(Part<T> part, Lane lane) {
            this.lane = lane;
            this.part = part;
        }

        CompletableFuture<T> value() {
            return cached == null ? Objects.requireNonNull(load) : CompletableFuture.completedFuture(cached.value());
        }
    }

    private final Source source;
    private final long capacity;
    private final int expansion;
    private final Function<T, Cached<T>> keep;
    private final Map<Range, Entry> entries = new HashMap<>();
    private final SequencedSet<Entry> evictable = new LinkedHashSet<>();
    private final SequencedSet<Entry> unread = new LinkedHashSet<>();
    private final Lane normal = new Lane();
    private final Lane large = new Lane();
    private long loadedBytes;
    private long unreadBytes;
    private long chargedBytes;

    /** @param expansion bytes of heap that a value takes for each stored byte */
    RangeCache(Source source, long capacity, int expansion, Function<T, Cached<T>> keep) {
        this.source = source;
        this.capacity = capacity;
        this.expansion = expansion;
        this.keep = keep;
        source.memory().onPressure(this::evict);
    }

    /**
     * Returns the first of adjacent parts. If it must be loaded, the request also covers the others. While the store does
     * not answer, the load goes on but the caller fails, so that a reader of many partitions does not wait for each.
     */
    CompletableFuture<T> get(List<Part<T>> parts) {
        CompletableFuture<T> value;
        synchronized (this) {
            enqueue(parts);
            Entry entry = entries.get(parts.getFirst().range());
            if (entry == null) {
                return CompletableFuture.failedFuture(new IOException("Too many reads wait for the store"));
            }
            touch(entry);
            value = entry.bytes == 0
                            && entry.lane.loadingBytes > 0
                            && age(entry.lane.lastProgressNanos) > STALL_TIMEOUT_NANOS
                    ? CompletableFuture.failedFuture(new IOException("The store is slow or does not answer"))
                    : entry.value();
        }
        startRequests();
        return value;
    }

    /** Loads adjacent parts with one request, up to the first that is already known. */
    void readAhead(List<Part<T>> parts) {
        enqueue(parts);
        startRequests();
    }

    /** How many more bytes may be read ahead. */
    synchronized long readAheadBudget() {
        while (!unread.isEmpty() && age(unread.getFirst().sinceNanos) > UNREAD_NANOS) {
            touch(unread.getFirst());
        }
        return normal.queued.isEmpty() ? currentCapacity() / 2 - unreadBytes : 0;
    }

    /** Whether the range is loaded, is being loaded, or has just failed. */
    synchronized boolean contains(Range range) {
        Entry entry = entries.get(range);
        if (entry != null
                && entry.load != null
                && entry.load.isCompletedExceptionally()
                && age(entry.sinceNanos) > FAILURE_NANOS) {
            remove(entry);
            return false;
        }
        return entry != null;
    }

    synchronized @Nullable T ifLoaded(Range range) {
        Entry entry = entries.get(range);
        if (entry == null || entry.cached == null) {
            return null;
        }
        touch(entry);
        return entry.cached.value();
    }

    /** The share of the capacity that a loaded range takes. */
    double share(int length) {
        return (ENTRY_BYTES + (double) expansion * length) / capacity;
    }

    synchronized long bytes() {
        return loadedBytes + normal.loadingBytes + large.loadingBytes;
    }

    private synchronized void enqueue(List<Part<T>> parts) {
        Lane lane = parts.stream().anyMatch(part -> part.expectedBytes() > LARGE_BYTES) ? large : normal;
        List<Entry> request = new ArrayList<>();
        for (Part<T> part : parts) {
            if (contains(part.range()) || lane.queued.size() >= MAX_QUEUED) {
                break;
            }
            Entry entry = new Entry(part, lane);
            entries.put(part.range(), entry);
            unread.add(entry);
            unreadBytes += part.expectedBytes();
            request.add(entry);
        }
        if (!request.isEmpty()) {
            lane.queued.add(request);
        }
    }

    private void startRequests() {
        startRequests(normal);
        startRequests(large);
    }

    private void startRequests(Lane lane) {
        for (List<Entry> next = admit(lane); next != null; next = admit(lane)) {
            List<Entry> request = next;
            Range first = request.getFirst().part.range();
            Range last = request.getLast().part.range();
            var _ = source.get()
                    .apply(new Range(first.key(), first.from(), last.from() - first.from() + last.length()))
                    .whenCompleteAsync((bytes, failure) -> finish(request, bytes, failure), source.executor());
        }
    }

    private synchronized @Nullable List<Entry> admit(Lane lane) {
        List<Entry> request = lane.queued.peek();
        if (request == null || (lane.loadingBytes > 0 && lane.loadingBytes + cost(request) > currentCapacity() / 3)) {
            return null;
        }
        if (lane.loadingBytes == 0) {
            lane.lastProgressNanos = source.clock().nanos();
        }
        lane.loadingBytes += cost(request);
        evict();
        return lane.queued.remove();
    }

    private long cost(List<Entry> request) {
        return request.stream().mapToLong(this::cost).sum();
    }

    private long cost(Entry entry) {
        return Math.max(REQUEST_BYTES, entry.part.expectedBytes());
    }

    /** A damaged part fails alone. */
    private void finish(List<Entry> request, byte[] bytes, @Nullable Throwable failure) {
        int from = 0;
        for (Entry entry : request) {
            if (failure != null) {
                fail(
                        entry,
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
                continue;
            }
            int length = Math.min(entry.part.range().length(), bytes.length - from);
            try {
                T value = entry.part
                        .decoder()
                        .decode(length == bytes.length ? bytes : Arrays.copyOfRange(bytes, from, from + length));
                store(entry, value, length).complete(value);
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                fail(entry, e);
            }
            from += length;
        }
        startRequests();
    }

    /** Returns the load, which the caller completes outside the lock. */
    private synchronized CompletableFuture<T> store(Entry entry, T value, int length) {
        CompletableFuture<T> load = entry.value();
        entry.cached = keep.apply(value);
        entry.load = null;
        finishLoad(entry, length);
        return load;
    }

    private void fail(Entry entry, Throwable failure) {
        finishLoad(entry, 0);
        source.onFailure().accept(entry.part.range().key(), failure);
        entry.value().completeExceptionally(failure);
    }

    /** @param length 0 after a failure */
    private synchronized void finishLoad(Entry entry, int length) {
        entry.bytes = ENTRY_BYTES + (long) expansion * length;
        entry.sinceNanos = source.clock().nanos();
        entry.lane.loadingBytes -= cost(entry);
        loadedBytes += entry.bytes;
        if (length > 0) {
            entry.lane.lastProgressNanos = entry.sinceNanos;
        }
        if (length == 0 || !unread.contains(entry)) {
            touch(entry);
        }
        evict();
    }

    private void touch(Entry entry) {
        if (unread.remove(entry)) {
            unreadBytes -= entry.part.expectedBytes();
        }
        if (entry.bytes > 0) {
            evictable.addLast(entry);
        }
    }

    /** Less than the capacity while other parts of the node need the memory. */
    private long currentCapacity() {
        return Math.clamp(chargedBytes + source.memory().available(), capacity / 8, capacity);
    }

    private synchronized void evict() {
        long limit = currentCapacity();
        while (bytes() > limit && evictable.size() > MIN_ENTRIES) {
            remove(evictable.getFirst());
        }
        source.memory().add(bytes() - chargedBytes);
        chargedBytes = bytes();
    }

    private void remove(Entry entry) {
        evictable.remove(entry);
        entries.remove(entry.part.range());
        loadedBytes -= entry.bytes;
        if (entry.cached != null) {
            entry.cached.release();
        }
    }

    private long age(long sinceNanos) {
        return source.clock().nanos() - sinceNanos;
    }
}
