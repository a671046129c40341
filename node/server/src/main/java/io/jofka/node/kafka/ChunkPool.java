package io.jofka.node.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.MemoryBudget;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pool of direct buffers in five sizes, with a single memory limit for the whole listener. Larger buffers are
 * allocated on the heap but count towards the limit. The smallest size does not count: each idle connection may hold
 * one, and connections have their own limit. When the limit is reached, connections wait in order of arrival.
 * Thread-safe.
 */
final class ChunkPool {
    static final int SMALLEST = 4 << 10;
    static final int LARGEST = 2 << 20;

    private static final int[] SIZES = {SMALLEST, 32 << 10, 128 << 10, 512 << 10, LARGEST};
    private static final int UNIT = 4 << 10;

    private static final long HEAP_RETRY_MS = 10;
    /** Further buffers are on the heap. The JVM allows as much direct memory as heap, for all its users together. */
    private static final long MAX_DIRECT_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private final MemoryBudget.Account heap;
    private final int units;
    private final Semaphore freeUnits;
    private final AtomicLong heldIdle = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final List<ArrayDeque<ByteBuffer>> idle =
            Stream.generate(ArrayDeque<ByteBuffer>::new).limit(SIZES.length).toList();

    @GuardedBy("lock")
    private long idleBytes;

    /** Of the idle buffers and those in use, without the smallest. */
    @GuardedBy("lock")
    private long directBytes;

    ChunkPool(long limitBytes, MemoryBudget.Account heap) {
        this.heap = heap;
        this.units = (int) Math.min(Integer.MAX_VALUE, limitBytes / UNIT);
        this.freeUnits = new Semaphore(units, true);
    }

    /**
     * Waits up to {@code waitMs} for memory. Returns null if none becomes available. The buffer is cleared, but its
     * content is undefined.
     */
    @Nullable
    Chunk acquire(int atLeastBytes, long waitMs) throws InterruptedException {
        int size = sizeFor(atLeastBytes);
        int heapBytes = size > LARGEST ? size : 0;
        // the heap comes first: a request that waits for it must not hold the units that small ones need
        if (heapBytes > 0 && !reserveHeap(heapBytes, waitMs)) {
            return null;
        }
        Chunk chunk = null;
        try {
            chunk = acquireUnits(size, waitMs);
            return chunk;
        } finally {
            if (chunk == null) {
                heap.release(heapBytes);
            }
        }
    }

    private @Nullable Chunk acquireUnits(int size, long waitMs) throws InterruptedException {
        int wanted = unitsOf(size);
        if (wanted > 0 && !takeUnits(wanted, waitMs)) {
            return null;
        }
        ByteBuffer bytes = take(size);
        if (bytes == null && reserveHeap(size, waitMs)) {
            bytes = ByteBuffer.allocate(size);
        }
        if (bytes == null) {
            freeUnits.release(wanted);
            return null;
        }
        return new Chunk(this, bytes);
    }

    /** Without a wait, an interrupt has no effect: it may be meant for other work of the caller's thread. */
    private boolean takeUnits(int wanted, long waitMs) throws InterruptedException {
        return waitMs == 0
                ? !freeUnits.hasQueuedThreads() && freeUnits.tryAcquire(wanted)
                : freeUnits.tryAcquire(wanted, waitMs, TimeUnit.MILLISECONDS);
    }

    /**
     * Requests permission to keep a buffer while waiting for a client to send data, possibly forever. Idle buffers may
     * use at most a quarter of the limit. Returns false if permission is denied.
     */
    boolean reserveIdle(int bytes) {
        long limit = (long) units * UNIT / 4;
        if (heldIdle.addAndGet(bytes) <= limit) {
            return true;
        }
        heldIdle.addAndGet(-bytes);
        return false;
    }

    void endIdle(int bytes) {
        heldIdle.addAndGet(-bytes);
    }

    /** Bytes in use that count towards the limit. */
    long usedBytes() {
        return (long) (units - freeUnits.availablePermits()) * UNIT;
    }

    /** Approximate number of connections waiting for memory. */
    int waiting() {
        return freeUnits.getQueueLength();
    }

    private boolean reserveHeap(int size, long waitMs) {
        for (long leftMs = waitMs; !heap.tryReserve(size); leftMs -= HEAP_RETRY_MS) {
            if (leftMs <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(HEAP_RETRY_MS));
        }
        return true;
    }

    private @Nullable ByteBuffer take(int size) {
        if (size > LARGEST) {
            return ByteBuffer.allocate(size);
        }
        lock.lock();
        try {
            ByteBuffer bytes = idle.get(indexOf(size)).pollLast();
            if (bytes != null) {
                idleBytes -= size;
                return bytes;
            }
            if (size > SMALLEST && directBytes + size > MAX_DIRECT_BYTES) {
                return null;
            }
            directBytes += (long) unitsOf(size) * UNIT;
        } finally {
            lock.unlock();
        }
        try {
            return ByteBuffer.allocateDirect(size);
        } catch (OutOfMemoryError noDirectMemory) {
            return null;
        }
    }

    void recycle(ByteBuffer bytes) {
        int size = bytes.capacity();
        if (bytes.isDirect()) {
            lock.lock();
            try {
                idleBytes += size;
                idle.get(indexOf(size)).addLast(bytes.clear());
                trim();
            } finally {
                lock.unlock();
            }
        } else {
            heap.release(size);
        }
        freeUnits.release(unitsOf(size));
    }

    /** Keeps free and used buffers together within the limit. The garbage collector frees dropped buffers. */
    @GuardedBy("lock")
    private void trim() {
        long room = (long) freeUnits.availablePermits() * UNIT + LARGEST;
        for (int i = 0; i < SIZES.length && idleBytes > room; i++) {
            while (idleBytes > room && idle.get(i).pollFirst() != null) {
                idleBytes -= SIZES[i];
                directBytes -= (long) unitsOf(SIZES[i]) * UNIT;
            }
        }
    }

    private static int unitsOf(int size) {
        return size == SMALLEST ? 0 : (size + UNIT - 1) / UNIT;
    }

    /** The buffer size allocated for this many bytes. */
    static int sizeFor(int bytes) {
        for (int size : SIZES) {
            if (bytes <= size) {
                return size;
            }
        }
        return bytes;
    }

    private static int indexOf(int size) {
        for (int i = 0; i < SIZES.length; i++) {
            if (SIZES[i] == size) {
                return i;
            }
        }
        throw new IllegalStateException("no such size " + size);
    }
}
