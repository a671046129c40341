package io.jofka.node.records.idempotency;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Finds the offsets of a key's records in one shard, with 8 bytes for each record: 48 bits of the key's hash and 16 of
 * the offset. The records themselves stay on disk. They are indexed in blocks, which expire as a whole. Not thread-safe.
 */
final class KeyIndex {
    /** The bits of a hash by which records are found. */
    static final long TEXT_MASK = 0xffff_ffff_0000_0000L;

    private static final int BLOCK_OFFSETS = 1 << 14;
    private static final long OFFSET_MASK = 0xffff;
    /** A block covers at most this share of the expiry time. */
    private static final int BLOCKS_IN_EXPIRY = 24;

    private final long expiryMs;
    /** All but the last are sorted. */
    private final ArrayDeque<Block> blocks = new ArrayDeque<>();

    private long keys;

    private static final class Block {
        final long baseOffset;
        final long firstMs;
        long newestMs;
        long[] entries = new long[16];
        int size;
        int keys;

        Block(long baseOffset, long firstMs) {
            this.baseOffset = baseOffset;
            this.firstMs = firstMs;
            this.newestMs = firstMs;
        }
    }

    KeyIndex(long expiryMs) {
        this.expiryMs = expiryMs;
    }

    /** Adds the next record of the shard. */
    void add(long hash, long offset, long timeMs, boolean isStart) {
        Block last = blocks.peekLast();
        if (last == null
                || offset - last.baseOffset >= BLOCK_OFFSETS
                || timeMs - last.firstMs > expiryMs / BLOCKS_IN_EXPIRY) {
            if (last != null) {
                last.entries = Arrays.copyOf(last.entries, last.size);
                Arrays.sort(last.entries);
            }
            last = new Block(offset, timeMs);
            blocks.add(last);
        }
        if (last.size == last.entries.length) {
            last.entries = Arrays.copyOf(last.entries, 2 * last.size);
        }
        last.entries[last.size++] = (hash & ~OFFSET_MASK) | (offset - last.baseOffset);
        last.newestMs = Math.max(last.newestMs, timeMs);
        if (isStart) {
            last.keys++;
            keys++;
        }
    }

    /** The offsets of the records that may count for a request, in their order. */
    List<Long> offsets(IdempotencyKey key, byte[] digest) {
        long prefix = key.hash(digest) & TEXT_MASK;
        LongPredicate mayBeShared = key.mayBeSharedWith(digest);
        List<Long> found = new ArrayList<>(2);
        for (Block block : blocks) {
            boolean sorted = block != blocks.getLast();
            int from = sorted ? Arrays.binarySearch(block.entries, prefix) : 0;
            for (int i = from < 0 ? -from - 1 : from; i < block.size; i++) {
                if ((block.entries[i] & TEXT_MASK) == prefix) {
                    if (mayBeShared.test(block.entries[i])) {
                        found.add(block.baseOffset + (block.entries[i] & OFFSET_MASK));
                    }
                } else if (sorted) {
                    break;
                }
            }
        }
        found.sort(null);
        return found;
    }

    /** Removes the blocks whose keys have all expired. */
    void expire(long nowMs) {
        while (!blocks.isEmpty() && nowMs - blocks.getFirst().newestMs > expiryMs) {
            keys -= blocks.removeFirst().keys;
        }
    }

    long keys() {
        return keys;
    }

    long sizeBytes() {
        return blocks.stream()
                .mapToLong(block -> (long) block.entries.length * Long.BYTES)
                .sum();
    }
}
