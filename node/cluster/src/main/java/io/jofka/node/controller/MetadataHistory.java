package io.jofka.node.controller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.metadata.MetadataRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** The latest committed records applied on this node, for displaying the metadata log. Thread-safe. */
public final class MetadataHistory {
    private static final int MAX_KEPT = 10_000;

    @GuardedBy("this")
    private final Deque<Entry> entries = new ArrayDeque<>();

    @GuardedBy("this")
    private long endIndex;

    /** @param topic name of the record's topic when it was committed; empty if it has none */
    public record Entry(long index, int term, MetadataRecord metadata, String topic) {}

    /**
     * Entries by ascending index.
     *
     * @param firstIndex index of the oldest available entry; {@code endIndex} if there are none
     * @param next index at which to continue; empty at the end
     */
    public record Page(List<Entry> entries, long firstIndex, long endIndex, OptionalLong next) {}

    public synchronized void add(Entry entry) {
        // rows are not shown, and would keep megabytes alive after their deletion
        entries.addLast(
                entry.metadata() instanceof MetadataRecord.TableChange change
                        ? new Entry(
                                entry.index(),
                                entry.term(),
                                new MetadataRecord.TableChange(change.table(), change.revision(), Map.of()),
                                entry.topic())
                        : entry);
        if (entries.size() > MAX_KEPT) {
            entries.removeFirst();
        }
        endIndex = entry.index() + 1;
    }

    /** Called when a snapshot was loaded: records before its index are not available. */
    public synchronized void loaded(long index) {
        if (index >= endIndex) {
            entries.clear();
            endIndex = index + 1;
        }
    }

    /** Returns matching entries from an index on, or the latest ones if {@code from} is empty. */
    public synchronized Page read(OptionalLong from, int limit, Predicate<Entry> wanted) {
        List<Entry> found = new ArrayList<>();
        OptionalLong next = OptionalLong.empty();
        if (from.isPresent()) {
            for (Entry entry : entries) {
                if (entry.index() >= from.getAsLong() && wanted.test(entry)) {
                    if (found.size() == limit) {
                        next = OptionalLong.of(entry.index());
                        break;
                    }
                    found.add(entry);
                }
            }
        } else {
            var newest = entries.descendingIterator();
            while (newest.hasNext() && found.size() < limit) {
                Entry entry = newest.next();
                if (wanted.test(entry)) {
                    found.addFirst(entry);
                }
            }
        }
        long first = entries.isEmpty() ? endIndex : entries.getFirst().index();
        return new Page(found, first, endIndex, next);
    }
}
