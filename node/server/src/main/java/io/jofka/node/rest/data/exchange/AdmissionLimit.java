package io.jofka.node.rest.data.exchange;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Limits how much is in use at one time, counted in requests or in bytes. Never waits. Thread-safe. */
public final class AdmissionLimit {
    private static final Problem NO_MEMORY = Problem.of(
            Fault.OVERLOADED,
            "The node has no memory for this request now. Retry it, make it smaller, or give the node more heap.");

    private static final int SMALL_REQUEST_BYTES = 64 << 10;

    private final AtomicLong used = new AtomicLong();
    private final LongAdder rejections = new LongAdder();
    private final long limit;
    /** How much of the memory budget one unit of this limit takes. */
    private final int unitBytes;

    private final Problem problem;
    private final @Nullable AdmissionLimit parent;
    private final MemoryBudget.@Nullable Account memory;

    /** {@code fault} and {@code detail} describe the problem that clients receive when the limit is reached. */
    public AdmissionLimit(long limit, Fault fault, String detail) {
        this(limit, Problem.of(fault, detail));
    }

    /** @param problem what clients receive when the limit is reached */
    public AdmissionLimit(long limit, Problem problem) {
        this(limit, problem, null, null, 1);
    }

    private AdmissionLimit(
            long limit,
            Problem problem,
            @Nullable AdmissionLimit parent,
            MemoryBudget.@Nullable Account memory,
            int unitBytes) {
        this.unitBytes = unitBytes;
        this.memory = memory;
        this.limit = limit;
        this.problem = problem;
        this.parent = parent;
    }

    /** A new limit like this one, whose use also counts against {@code total}. */
    AdmissionLimit within(AdmissionLimit total) {
        return new AdmissionLimit(limit, problem, total, memory, unitBytes);
    }

    /** A new limit in bytes like this one, whose use also counts against the memory budget. */
    public AdmissionLimit chargedTo(MemoryBudget.Account account) {
        return chargedTo(account, 1);
    }

    /** The same for a limit that counts requests of this size. */
    AdmissionLimit chargedTo(MemoryBudget.Account account, int bytesEach) {
        return new AdmissionLimit(limit, problem, parent, account, bytesEach);
    }

    /** Acquires {@code amount}, to be released with {@link #release}. Throws a problem if the limit would be exceeded. */
    public void acquire(long amount) {
        acquire(0, amount);
    }

    private void acquire(long held, long amount) {
        if (!tryAcquire(held, amount)) {
            AdmissionLimit full = parent == null || parent.hasCapacityFor(amount) ? this : parent;
            full.rejections.increment();
            throw new ProblemException(
                    full.memory != null && full.used() + amount <= full.limit ? NO_MEMORY : full.problem);
        }
    }

    /**
     * Acquires {@code more}, or releases {@code held} and throws a problem. Requests give up one at a time, so that growing ones
     * cannot all reject each other.
     */
    void growOrRelease(long held, long more) {
        if (tryAcquire(held, more)) {
            return;
        }
        synchronized (this) {
            try {
                acquire(held, more);
            } catch (ProblemException full) {
                release(held);
                throw full;
            }
        }
    }

    /** Acquires {@code amount} unless the limit would be exceeded. */
    public boolean tryAcquire(long amount) {
        return tryAcquire(0, amount);
    }

    private boolean tryAcquire(long held, long amount) {
        if (used.addAndGet(amount) > limit || (parent != null && !parent.tryAcquire(amount))) {
            used.addAndGet(-amount);
            return false;
        }
        boolean isSmall = unitBytes == 1 && held + amount <= SMALL_REQUEST_BYTES;
        if (memory == null || (isSmall ? memory.tryReserveSmall(amount) : memory.tryReserve(amount * unitBytes))) {
            return true;
        }
        used.addAndGet(-amount);
        if (parent != null) {
            parent.release(amount);
        }
        return false;
    }

    /** Runs a piece of work that counts as one. Throws a problem instead if the limit would be exceeded. */
    public void admit(Runnable work) {
        acquire(1);
        try {
            work.run();
        } finally {
            release(1);
        }
    }

    /** Acquires {@code amount} even beyond the limit, for memory that is already in use. */
    public void forceAcquire(long amount) {
        used.addAndGet(amount);
        if (parent != null) {
            parent.forceAcquire(amount);
        }
        if (memory != null) {
            memory.add(amount * unitBytes);
        }
    }

    /** A snapshot; the answer may already be outdated. */
    public boolean hasCapacityFor(long amount) {
        return used.get() + amount <= limit
                && (parent == null || parent.hasCapacityFor(amount))
                && (memory == null || amount <= SMALL_REQUEST_BYTES || amount <= memory.available());
    }

    public void release(long amount) {
        forceAcquire(-amount);
    }

    /** The amount in use, for metrics. */
    public long used() {
        return used.get();
    }

    /** Number of rejections, for metrics. */
    LongAdder rejections() {
        return rejections;
    }

    public long limit() {
        return limit;
    }
}
