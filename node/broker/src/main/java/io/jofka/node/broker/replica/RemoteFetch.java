package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.RemoteReads.Batches;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.MemorySlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The remote reads of one pass over the positions of a fetch. Batches are copied out of the cache and counted until their
 * slice is closed, so slow clients make responses smaller instead of filling the heap. Owned by one thread.
 */
final class RemoteFetch {
    /** Limits concurrent loads: with more, blocks might be evicted from the cache before they are read. */
    private static final int MAX_LOADS = 64;
    /** A fetch may take this fraction of the free memory. */
    private static final int SHARES = 8;

    /** Extra memory beyond the budget, so that slow readers of large batches cannot block those of smaller ones. */
    static final int RESERVE_BYTES = 16 << 20;

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long MEMORY_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final MemoryBudget.Account memory;
    private final List<CompletableFuture<?>> loads = new ArrayList<>(0);
    private long takenBytes;
    private long maxWaitNanos = Long.MAX_VALUE;
    private int failures;

    /** @param memory shared by all fetches of the node */
    RemoteFetch(MemoryBudget.Account memory) {
        this.memory = memory;
    }

    FetchOutcome read(
            RemotePart part,
            long offset,
            long end,
            int maxBytes,
            boolean atLeastOne,
            Isolation isolation,
            PartitionOffsets offsets) {
        int bytes = Math.clamp(memory.available() / SHARES - takenBytes, 0, maxBytes);
        if (loads.size() >= MAX_LOADS || (bytes == 0 && !atLeastOne)) {
            return FetchOutcome.loading(offsets);
        }
        CompletableFuture<Batches> load = part.reads().read(part.before(end), offset, bytes, atLeastOne);
        if (load.state() != Future.State.SUCCESS) {
            return unfinished(load, offsets);
        }
        LogSlice cached = load.resultNow().slice();
        int size = cached.sizeBytes();
        if (size == 0) {
            return new FetchOutcome.Data(cached, offsets, List.of());
        } else if (!tryReserve(size)) {
            maxWaitNanos = MEMORY_RETRY_NANOS;
            return FetchOutcome.loading(offsets);
        }
        takenBytes += size;
        return new FetchOutcome.Data(
                copy(cached, memory),
                offsets,
                isolation == Isolation.READ_COMMITTED ? load.resultNow().aborted() : List.of());
    }

    private boolean tryReserve(int size) {
        synchronized (memory) {
            long free = memory.available();
            boolean fits = free > 0 || size <= (free + RESERVE_BYTES) / SHARES;
            if (fits) {
                memory.add(size);
            }
            return fits;
        }
    }

    private static LogSlice copy(LogSlice cached, MemoryBudget.Account memory) {
        AtomicLong held = new AtomicLong(cached.sizeBytes());
        return new MemorySlice(
                List.of(cached.toBuffer(ByteBuffer.allocate(cached.sizeBytes()))),
                cached.baseOffset(),
                cached.nextOffset(),
                () -> memory.release(held.getAndSet(0)));
    }

    /** The outcome of a position whose load is running or has failed. */
    FetchOutcome unfinished(CompletableFuture<?> load, PartitionOffsets offsets) {
        maxWaitNanos = Math.min(maxWaitNanos, RETRY_NANOS);
        if (load.isCompletedExceptionally()) {
            failures++;
            return new FetchOutcome.Rejected(Fault.REMOTE_UNAVAILABLE, RemotePart.detail(load), offsets);
        }
        // without the result, which would keep evicted blocks in memory
        loads.add(load.thenRun(() -> {}));
        return FetchOutcome.loading(offsets);
    }

    /** A failure ends the wait only after a while, because Kafka's consumers fetch again at once. */
    boolean endsWait(long waitedNanos) {
        return failures > 0 && waitedNanos >= RETRY_NANOS && loads.isEmpty();
    }

    void await(FetchWaiter waiter, long nanos) {
        for (CompletableFuture<?> load : loads) {
            var _ = load.whenComplete((_, _) -> waiter.wake());
        }
        waiter.await(Math.min(nanos, maxWaitNanos));
    }
}
