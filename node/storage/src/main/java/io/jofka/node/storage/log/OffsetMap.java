package io.jofka.node.storage.log;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The last offset of each key, for one pass of compaction, in bounded memory. Keys are identified by their MD5 digest
 * and take 24 bytes each, including the offset. Two keys with the same digest would be treated as one, which does not
 * happen by chance. Open addressing, at most three quarters full. Not thread-safe.
 */
final class OffsetMap {
    private static final int LONGS = 3;

    private final long[] slots;
    private final int capacity;
    private final int limit;
    private final MessageDigest digest;
    private int size;
    private long high;
    private long low;

    /**
     * @param expected maximum number of keys
     * @param limitBytes maximum heap size
     */
    OffsetMap(long expected, int limitBytes) {
        long most = limitBytes / (8 * LONGS);
        // rounded up: a map with too little room for the expected keys needs another pass for the last ones
        this.capacity = (int) Math.max(16, Math.min(most, (4 * expected + 2) / 3));
        this.limit = (int) (3L * capacity / 4);
        this.slots = new long[capacity * LONGS];
        try {
            this.digest = MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has MD5", impossible);
        }
    }

    /** Records the offset of a key; offsets must be ascending. Returns false if there is no room for another key. */
    boolean put(ByteBuffer key, long offset) {
        int slot = find(key);
        if (slots[slot + 2] == 0) {
            if (size == limit) {
                return false;
            }
            size++;
            slots[slot] = high;
            slots[slot + 1] = low;
        }
        slots[slot + 2] = offset + 1;
        return true;
    }

    /** The last offset of the key, or -1. */
    long get(ByteBuffer key) {
        return slots[find(key) + 2] - 1;
    }

    private int find(ByteBuffer key) {
        digest.update(key.duplicate());
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        high = hash.getLong();
        low = hash.getLong();
        int slot = (int) Long.remainderUnsigned(high, capacity) * LONGS;
        while (slots[slot + 2] != 0 && (slots[slot] != high || slots[slot + 1] != low)) {
            slot += LONGS;
            if (slot == slots.length) {
                slot = 0;
            }
        }
        return slot;
    }

    long memoryBytes() {
        return (long) Long.BYTES * slots.length;
    }
}
