package io.jofka.streams.state;

import java.util.concurrent.atomic.AtomicLong;

/** Memory that the indexes of all tasks of a member may use together. Thread-safe. */
public final class MemoryBudget {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    public MemoryBudget(long limitBytes) {
        this.limit = limitBytes;
    }

    /** Throws if there is not enough; {@code rows} is for the message. */
    void reserve(long bytes, int rows) {
        if (used.addAndGet(bytes) > limit) {
            used.addAndGet(-bytes);
            throw new StoreFullException(
                    "A task has " + rows + " rows and no room for more: the indexes of all tasks use " + used.get()
                            + " of " + limit + " bytes. Add a member, or give this one more heap.");
        }
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
    }

    /** How many bytes are in use. */
    public long used() {
        return used.get();
    }
}
