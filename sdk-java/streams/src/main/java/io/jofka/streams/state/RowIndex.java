package io.jofka.streams.state;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Where each row is: 12 bytes a slot, of which at most two thirds are used. Keys are not kept; they are compared with
 * those in the files. Not thread-safe.
 */
final class RowIndex {
    /** No row is there: segments are numbered from 1. */
    static final long NOWHERE = 0;

    private static final int SLOT_BYTES = Long.BYTES + Integer.BYTES;
    private static final int FIRST_SLOTS = 1 << 10;

    private final Keys keys;
    private final MemoryBudget budget;
    private long[] locations;
    private int[] hashes;
    private int size;

    /** Compares a key with that of the row at a place. */
    interface Keys {
        boolean isAt(long location, Bytes key);
    }

    RowIndex(Keys keys, MemoryBudget budget) {
        this(keys, budget, FIRST_SLOTS);
    }

    /** An empty index with this many slots, a power of two. */
    RowIndex(Keys keys, MemoryBudget budget, int slots) {
        this.keys = keys;
        this.budget = budget;
        budget.reserve(bytes(slots), 0);
        this.locations = new long[slots];
        this.hashes = new int[slots];
    }

    /** How much memory this many slots use. */
    static long bytes(int slots) {
        return (long) slots * SLOT_BYTES;
    }

    int slots() {
        return locations.length;
    }

    void write(IndexFile file) throws IOException {
        file.write(locations);
        file.write(hashes);
    }

    /** Fills an empty index of the same number of slots. */
    void read(IndexFile file, int rows) throws IOException {
        file.read(locations);
        file.read(hashes);
        size = rows;
    }

    private static int hash(Bytes key) {
        int hash = key.hashCode() * 0x9E3779B9;
        return hash ^ hash >>> 16;
    }

    /** The fixed position of a key in scan order: its unsigned hash, below {@link RowStore#END}. */
    static long scanPosition(Bytes key) {
        return Integer.toUnsignedLong(hash(key));
    }

    /** Returns the end of a hash range that starts at {@code from} and holds about {@code most} rows. */
    static long scanEnd(long from, int most, int rows) {
        long width = RowStore.END / Math.max(1, rows) * most;
        return rows <= most ? RowStore.END : Math.min(RowStore.END, from + width);
    }

    private int slot(Bytes key, int hash) {
        int mask = locations.length - 1;
        int slot = hash & mask;
        while (locations[slot] != NOWHERE && !(hashes[slot] == hash && keys.isAt(locations[slot], key))) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    long get(Bytes key) {
        return locations[slot(key, hash(key))];
    }

    /** Returns where the row was before. */
    long put(Bytes key, long location) {
        int hash = hash(key);
        int slot = slot(key, hash);
        long before = locations[slot];
        locations[slot] = location;
        hashes[slot] = hash;
        if (before == NOWHERE && ++size > locations.length / 3 * 2) {
            grow();
        }
        return before;
    }

    private void grow() {
        long[] oldPlaces = locations;
        int[] oldHashes = hashes;
        budget.reserve(bytes(oldPlaces.length * 2), size);
        locations = new long[oldPlaces.length * 2];
        hashes = new int[oldPlaces.length * 2];
        int mask = locations.length - 1;
        for (int i = 0; i < oldPlaces.length; i++) {
            if (oldPlaces[i] != NOWHERE) {
                int slot = oldHashes[i] & mask;
                while (locations[slot] != NOWHERE) {
                    slot = (slot + 1) & mask;
                }
                locations[slot] = oldPlaces[i];
                hashes[slot] = oldHashes[i];
            }
        }
        budget.release(bytes(oldPlaces.length));
    }

    /** Returns where the row was. */
    long remove(Bytes key) {
        int slot = slot(key, hash(key));
        long before = locations[slot];
        if (before != NOWHERE) {
            size--;
            close(slot);
        }
        return before;
    }

    /** Moves rows that would no longer be found behind an empty slot. */
    private void close(int emptied) {
        int mask = locations.length - 1;
        int gap = emptied;
        int slot = (gap + 1) & mask;
        while (locations[slot] != NOWHERE) {
            int wanted = hashes[slot] & mask;
            if (((slot - wanted) & mask) >= ((slot - gap) & mask)) {
                locations[gap] = locations[slot];
                hashes[gap] = hashes[slot];
                gap = slot;
            }
            slot = (slot + 1) & mask;
        }
        locations[gap] = NOWHERE;
    }

    int size() {
        return size;
    }

    /** Returns the places of the rows whose numbers are in a range. */
    long[] locations(long from, long to) {
        return IntStream.range(0, locations.length)
                .filter(slot -> locations[slot] != NOWHERE)
                .filter(slot -> {
                    long number = Integer.toUnsignedLong(hashes[slot]);
                    return number >= from && number < to;
                })
                .mapToLong(slot -> locations[slot])
                .toArray();
    }

    /** Returns all places, in the order of the files. */
    long[] locations() {
        long[] all = new long[size];
        int at = 0;
        for (long location : locations) {
            if (location != NOWHERE) {
                all[at++] = location;
            }
        }
        Arrays.sort(all);
        return all;
    }

    void close() {
        budget.release(bytes(locations.length));
    }
}
