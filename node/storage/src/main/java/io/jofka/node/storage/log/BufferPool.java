package io.jofka.node.storage.log;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A few direct buffers for reading headers; direct, because reading into a heap buffer costs an extra copy. Readers are
 * virtual threads, too many to have a buffer each. Thread-safe without locks: an empty pool allocates, a full one
 * drops.
 */
final class BufferPool {
    private final int bufferBytes;
    private final AtomicReferenceArray<@Nullable ByteBuffer> slots;

    BufferPool(int bufferBytes, int slots) {
        this.bufferBytes = bufferBytes;
        this.slots = new AtomicReferenceArray<>(slots);
    }

    ByteBuffer acquire() {
        for (int i = 0; i < slots.length(); i++) {
            ByteBuffer buffer = slots.getPlain(i) == null ? null : slots.getAndSet(i, null);
            if (buffer != null) {
                return buffer.clear();
            }
        }
        return ByteBuffer.allocateDirect(bufferBytes);
    }

    void release(ByteBuffer buffer) {
        for (int i = 0; i < slots.length(); i++) {
            if (slots.getPlain(i) == null && slots.compareAndSet(i, null, buffer)) {
                return;
            }
        }
    }
}
