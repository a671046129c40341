package io.jofka.node.consensus;

import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Appends waiting to be committed, by the index of their last record. Thread-safe; futures complete outside the lock.
 */
final class PendingCommits {
    private final TreeMap<Long, Append> byIndex = new TreeMap<>();

    private record Append(int term, CompletableFuture<Long> done) {}

    /**
     * Runs {@code append} and registers the future under the index it returns, atomically, so that the commit cannot be
     * missed.
     */
    synchronized CompletableFuture<Long> append(int term, LongSupplier append) {
        long index = append.getAsLong();
        CompletableFuture<Long> done = new CompletableFuture<>();
        byIndex.put(index, new Append(term, done));
        return done;
    }

    /** Completes the appends up to {@code index}, which were committed in {@code term}. */
    void committed(long index, int term) {
        TreeMap<Long, Append> ready = new TreeMap<>();
        synchronized (this) {
            Map<Long, Append> head = byIndex.headMap(index, true);
            ready.putAll(head);
            head.clear();
        }
        ready.forEach((at, append) -> {
            if (append.term == term) {
                append.done.complete(at);
            } else {
                append.done.completeExceptionally(new MetadataLog.OutcomeUnknown(
                        "another leader wrote index " + at + "; the change was discarded"));
            }
        });
    }

    /** Fails all pending appends of terms before {@code term}. */
    void lost(int term, String why) {
        TreeMap<Long, Append> lost = new TreeMap<>();
        synchronized (this) {
            Iterator<Map.Entry<Long, Append>> entries = byIndex.entrySet().iterator();
            while (entries.hasNext()) {
                Map.Entry<Long, Append> entry = entries.next();
                if (entry.getValue().term < term) {
                    lost.put(entry.getKey(), entry.getValue());
                    entries.remove();
                }
            }
        }
        lost.values().forEach(append -> append.done.completeExceptionally(new MetadataLog.OutcomeUnknown(why)));
    }
}
