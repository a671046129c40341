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

    private final AtomicLong taken = new AtomicLong();
    private final LongAdder refusals = new LongAdder();
    private final long limit;
    private final Problem problem;
    private final @Nullable AdmissionLimit parent;
    private final MemoryBudget.@Nullable Account memory;

    /** {@code fault} and {@code detail} describe the problem that clients receive when the limit is reached. */
    public AdmissionLimit(long limit, Fault fault, String detail) {
        this(limit, Problem.of(fault, detail));
    }

    /** @param problem what clients receive when the limit is reached */
    public AdmissionLimit(long limit, Problem problem) {
        this(limit, problem, null, null);
    }

    private AdmissionLimit(
            long limit, Problem problem, @Nullable AdmissionLimit parent, MemoryBudget.@Nullable Account memory) {
        this.memory = memory;
        this.limit = limit;
        this.problem = problem;
        this.parent = parent;
    }

    /** A new limit like this one, whose use also counts against {@code total}. */
    AdmissionLimit within(AdmissionLimit total) {
        return new AdmissionLimit(limit, problem, total, null);
    }

    /** A new limit in bytes like this one, whose use also counts against the memory budget. */
    AdmissionLimit chargedTo(MemoryBudget.Account account) {
        return new AdmissionLimit(limit, problem, null, account);
    }

    /** Acquires {@code amount}, to be released with {@link #leave}. Throws a problem if the limit would be exceeded. */
    public void enter(long amount) {
        if (!tryEnter(amount)) {
            AdmissionLimit full = parent == null || parent.hasRoom(amount) ? this : parent;
            full.refusals.increment();
            throw new ProblemException(
                    full.memory != null && full.taken() + amount <= full.limit ? NO_MEMORY : full.problem);
        }
    }

    /**
     * Acquires {@code more}, or releases {@code held} and throws a problem. This is one step, so that growing requests
     * cannot all reject each other.
     */
    synchronized void growOrLeave(long held, long more) {
        try {
            enter(more);
        } catch (ProblemException full) {
            leave(held);
            throw full;
        }
    }

    /** Acquires {@code amount} unless the limit would be exceeded. */
    public boolean tryEnter(long amount) {
        if (taken.addAndGet(amount) > limit
                || (parent != null && !parent.tryEnter(amount))
                || (memory != null && !memory.tryReserve(amount))) {
            taken.addAndGet(-amount);
            return false;
        }
        return true;
    }

    /** Runs a piece of work that counts as one. Throws a problem instead if the limit would be exceeded. */
    public void admit(Runnable work) {
        enter(1);
        try {
            work.run();
        } finally {
            leave(1);
        }
    }

    /** Acquires {@code amount} even beyond the limit, for memory that is already in use. */
    public void force(long amount) {
        taken.addAndGet(amount);
        if (parent != null) {
            parent.force(amount);
        }
        if (memory != null) {
            memory.add(amount);
        }
    }

    /** A snapshot; the answer may already be outdated. */
    public boolean hasRoom(long amount) {
        return taken.get() + amount <= limit
                && (parent == null || parent.hasRoom(amount))
                && (memory == null || amount <= memory.available());
    }

    public void leave(long amount) {
        force(-amount);
    }

    /** The amount in use, for metrics. */
    public long taken() {
        return taken.get();
    }

    /** Number of rejections, for metrics. */
    LongAdder refusals() {
        return refusals;
    }

    public long limit() {
        return limit;
    }
}
