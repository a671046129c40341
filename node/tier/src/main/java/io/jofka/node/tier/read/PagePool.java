package io.jofka.node.tier.read;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps cached bytes in pages that are reused. With an array for each block, a replay would fill the old generation of
 * the heap every few seconds. Readers get copies, so nobody holds a page that was released. Not thread-safe.
 */
final class PagePool {
    private static final int PAGE_BYTES = 1 << 10;

    /** Larger blocks are shared, because a copy for each reader could exhaust the heap. */
    private static final int MAX_COPY_BYTES = 1 << 20;

    private final Deque<byte[]> free = new ArrayDeque<>();
    private final long maxFreePages;

    PagePool(long maxFreeBytes) {
        maxFreePages = maxFreeBytes / PAGE_BYTES;
    }

    RangeCache.Cached<byte[]> keep(byte[] bytes) {
        return bytes.length < PAGE_BYTES || bytes.length > MAX_COPY_BYTES ? () -> bytes : new Pages(bytes);
    }

    private final class Pages implements RangeCache.Cached<byte[]> {
        private final byte[][] pages;
        private final int length;

        Pages(byte[] bytes) {
            length = bytes.length;
            pages = new byte[Math.ceilDiv(length, PAGE_BYTES)][];
            for (int i = 0; i < pages.length; i++) {
                pages[i] = free.isEmpty() ? new byte[PAGE_BYTES] : free.pop();
                System.arraycopy(bytes, i * PAGE_BYTES, pages[i], 0, usedBytes(i));
            }
        }

        private int usedBytes(int page) {
            return Math.min(PAGE_BYTES, length - page * PAGE_BYTES);
        }

        @Override
        public byte[] value() {
            byte[] bytes = new byte[length];
            for (int i = 0; i < pages.length; i++) {
                System.arraycopy(pages[i], 0, bytes, i * PAGE_BYTES, usedBytes(i));
            }
            return bytes;
        }

        @Override
        public void release() {
            for (int i = 0; i < pages.length && free.size() < maxFreePages; i++) {
                free.push(pages[i]);
            }
        }
    }
}
