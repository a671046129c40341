package io.jofka.node.broker.replica;

import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.replica.BatchValidation.Validated;
import io.jofka.node.common.MemoryBudget;
import java.util.function.Function;

/**
 * Keeps the batches that are being decompressed within the memory budget. Their size is unknown beforehand, so a validation that
 * exceeds its reservation is repeated with a larger one. It waits only for other validations, which need no further memory. Thread-safe.
 */
final class DecompressionMemory {
    private static final long MIN_BYTES = InflationLimits.FREE_BYTES;
    private static final int EXPECTED_RATIO = 8;
    private static final int GROWTH = 4;
    /** While a buffer grows, the old array exists too. */
    private static final int COPIES = 2;

    private final MemoryBudget.Account memory;

    DecompressionMemory(MemoryBudget budget) {
        this.memory = budget.account(MemoryBudget.Part.DECOMPRESSION);
    }

    Validated validate(int compressedBytes, InflationLimits limits, Function<InflationLimits, Validated> validation) {
        // a batch that can never fit into this heap is too large, and must not be retried
        long max = Math.min(
                Math.min(limits.maxInflatedBytes(), memory.maxBytes() / COPIES),
                Math.max(MIN_BYTES, (long) compressedBytes * limits.maxRatio()));
        for (long size = Math.max(MIN_BYTES, (long) EXPECTED_RATIO * compressedBytes); ; size *= GROWTH) {
            long wanted = Math.min(size, max);
            long granted = reserve(wanted);
            Validated result;
            try {
                result = validation.apply(new InflationLimits(granted, limits.maxRatio()));
            } finally {
                release(granted);
            }
            if (granted == max
                    || !(result instanceof Validated.Bad bad)
                    || bad.rejection().fault() != Fault.RECORD_LIST_TOO_LARGE) {
                return result;
            }
            if (granted < wanted) {
                return new Validated.Bad(
                        new ProduceOutcome.Rejected(
                                Fault.OVERLOADED,
                                "The node has no memory to decompress the batch now. Retry it, make it smaller, or give the node more heap."));
            }
        }
    }

    /** Returns less than is wanted only if no other validation runs, or if the thread is interrupted. */
    private synchronized long reserve(long wanted) {
        try {
            while (memory.used() > 0 && memory.available() < COPIES * wanted) {
                wait();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        long granted = Math.min(wanted, Math.max(MIN_BYTES, memory.available() / COPIES));
        memory.add(COPIES * granted);
        return granted;
    }

    private synchronized void release(long granted) {
        memory.release(COPIES * granted);
        notifyAll();
    }
}
