package io.jofka.sdk.produce;

import io.jofka.sdk.error.LimitException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Limits the memory for unacknowledged records. Thread-safe. */
public final class BufferSpace {
    private final long size;
    private final AtomicLong free;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition freed = lock.newCondition();
    private final AtomicInteger waiting = new AtomicInteger();

    public BufferSpace(long size) {
        this.size = size;
        this.free = new AtomicLong(size);
    }

    long usedBytes() {
        return size - free.get();
    }

    /**
     * Reserves bytes. The thread that has waited longest comes first.
     *
     * @throws LimitException if there is no room within {@code maxNanos}
     */
    public void reserve(long bytes, long maxNanos) {
        if (bytes > size) {
            throw new LimitException(
                    "A record of " + bytes + " bytes exceeds the producer's buffer of " + size + " bytes.", false);
        }
        if (waiting.get() == 0 && tryTake(bytes)) {
            return;
        }
        lock.lock();
        try {
            waiting.incrementAndGet();
            long left = maxNanos;
            while (!tryTake(bytes)) {
                if (left <= 0) {
                    throw new LimitException("The producer's buffer of " + size + " bytes is full.", true);
                }
                left = freed.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LimitException("Interrupted while the producer's buffer was full.", true);
        } finally {
            waiting.decrementAndGet();
            freed.signal();
            lock.unlock();
        }
    }

    private boolean tryTake(long bytes) {
        long now = free.get();
        while (now >= bytes) {
            if (free.compareAndSet(now, now - bytes)) {
                return true;
            }
            now = free.get();
        }
        return false;
    }

    public void release(long bytes) {
        free.addAndGet(bytes);
        if (waiting.get() > 0) {
            lock.lock();
            try {
                freed.signal();
            } finally {
                lock.unlock();
            }
        }
    }
}
