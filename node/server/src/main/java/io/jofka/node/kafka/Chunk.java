package io.jofka.node.kafka;

import io.jofka.node.common.Invariant;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A reference-counted buffer of a {@link ChunkPool}, returned to the pool when the last holder releases it. Only the
 * reference count is thread-safe; the holders must coordinate access to the bytes.
 */
final class Chunk {
    private final @Nullable ChunkPool pool;
    private final ByteBuffer bytes;
    private final AtomicInteger refCount = new AtomicInteger(1);

    Chunk(@Nullable ChunkPool pool, ByteBuffer bytes) {
        this.pool = pool;
        this.bytes = bytes;
    }

    /** Creates a chunk that does not belong to a pool. */
    static Chunk onHeap(int bytes) {
        return new Chunk(null, ByteBuffer.allocate(bytes));
    }

    ByteBuffer bytes() {
        return bytes;
    }

    int capacity() {
        return bytes.capacity();
    }

    /** Whether the caller, who must be a holder, is the only one. */
    boolean isExclusive() {
        return refCount.get() == 1;
    }

    Chunk retain() {
        int before = refCount.getAndIncrement();
        Invariant.check(before > 0, "chunk retained after its release");
        return this;
    }

    void release() {
        int left = refCount.decrementAndGet();
        if (left == 0 && pool != null) {
            pool.recycle(bytes);
        }
        Invariant.check(left >= 0, "chunk released twice");
    }
}
