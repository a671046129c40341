package io.jofka.node.records.search;

import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.Admission;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.transport.ConnectionGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * What one search uses of the node: processor time, memory and its caller's quota. Virtual threads are not preempted, so a
 * search scans only while it has a slot, and passes that on after each slice of time. Not thread-safe.
 */
final class SearchBudget implements AutoCloseable {
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A tail or long poll counts as a search once it has scanned this much without reaching the end. */
    private static final int UNCOUNTED_BYTES = 4 << 20;

    private final ScanSlots slots;
    private final Admission admission;
    private final Clock clock;
    private final ServerRequest request;
    private final CallerAccess caller = CallerAccess.current();
    private Runnable onCheck = () -> {};
    private boolean isAdmitted;
    private boolean hasSlot;
    private long sliceStartNanos;
    private long sliceNanos;
    private long busyNanos;
    private long checkedNanos;
    private long bytesSinceIdle;
    private long memoryBytes;

    SearchBudget(SearchContext node, ServerRequest request) {
        this.slots = node.slots();
        this.admission = node.data().admission();
        this.clock = node.data().clock();
        this.request = request;
        this.checkedNanos = clock.nanos();
    }

    /** Throws a problem if too many searches are running. */
    void admit() {
        if (!isAdmitted) {
            admission.searches().acquire(1);
            isAdmitted = true;
        }
    }

    /** Stops counting as a running search. */
    void markIdle() {
        releaseSlot();
        bytesSinceIdle = 0;
        if (isAdmitted) {
            admission.searches().release(1);
            isAdmitted = false;
        }
    }

    /** Sets what {@link #checkCancelled} runs, without a slot. */
    void onCheck(Runnable action) {
        onCheck = action;
    }

    /** Call before and while scanning. Returns with a slot, or throws like {@link #checkCancelled}. */
    void acquireSlot() {
        if (hasSlot) {
            if (clock.nanos() - sliceStartNanos < sliceNanos) {
                return;
            }
            slots.letOthersRun();
        }
        checkCancelled();
        sliceNanos = slots.acquire();
        hasSlot = true;
        sliceStartNanos = clock.nanos();
    }

    /** Releases the slot. Call before waiting or writing. */
    void releaseSlot() {
        if (hasSlot) {
            busyNanos = busyNanos();
            hasSlot = false;
            slots.release();
        }
    }

    /** Releases the slot, and throws if the caller has left or lost its right, or if the node stops. */
    void checkCancelled() {
        releaseSlot();
        caller.requireValid();
        if (Thread.currentThread().isInterrupted()) {
            throw new ProblemException(Problem.of(Fault.SHUTTING_DOWN));
        }
        if (clock.nanos() - checkedNanos >= CHECK_NANOS) {
            checkedNanos = clock.nanos();
            if (ConnectionGuard.hasClientLeft(request)) {
                throw new UncheckedIOException(new IOException("The client has closed the connection"));
            }
            onCheck.run();
        }
    }

    /** For how long this search has had a slot. */
    long busyNanos() {
        return hasSlot ? busyNanos + clock.nanos() - sliceStartNanos : busyNanos;
    }

    /** Waits until the caller may read more. */
    void awaitQuota() {
        if (bytesSinceIdle > UNCOUNTED_BYTES) {
            admit();
        }
        for (long left = quotaDelayNanos(); left > 0; left = quotaDelayNanos()) {
            checkCancelled();
            LockSupport.parkNanos(Math.min(left, CHECK_NANOS));
        }
    }

    /** Whether the deadline has passed, or will pass while the caller is throttled. */
    boolean isPast(long deadlineNanos) {
        return clock.nanos() + quotaDelayNanos() - deadlineNanos >= 0;
    }

    private long quotaDelayNanos() {
        return caller.delayNanos(QuotaKey.CONSUMER_BYTE_RATE);
    }

    int withinQuota(int bytes) {
        return (int) Math.clamp(caller.burst(QuotaKey.CONSUMER_BYTE_RATE), 1, bytes);
    }

    void recordBytesRead(int bytes) {
        bytesSinceIdle += bytes;
        caller.recordUsage(QuotaKey.CONSUMER_BYTE_RATE, bytes);
    }

    /** Counts memory, or throws a problem. A search that runs alone gets what its batches need. */
    void reserve(long bytes) {
        AdmissionLimit memory = admission.searchBytes();
        if (memory.used() == memoryBytes) {
            memory.forceAcquire(bytes);
        } else {
            memory.acquire(bytes);
        }
        memoryBytes += bytes;
    }

    void release(long bytes) {
        memoryBytes -= bytes;
        admission.searchBytes().release(bytes);
    }

    @Override
    public void close() {
        markIdle();
        release(memoryBytes);
    }
}
