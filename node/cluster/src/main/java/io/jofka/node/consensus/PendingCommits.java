package io.jofka.node.consensus;

import java.util.List;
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
    void completeUpTo(long index, int term) {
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
    void failBeforeTerm(int term, String why) {
        List<Append> lost;
        synchronized (this) {
            lost = byIndex.values().stream()
                    .filter(append -> append.term < term)
                    .toList();
            byIndex.values().removeIf(append -> append.term < term);
        }
        lost.forEach(append -> append.done.completeExceptionally(new MetadataLog.OutcomeUnknown(why)));
    }
}
