package io.jofka.node.queues.coordinator;

import io.jofka.node.common.MemoryBudget;
import io.jofka.node.queues.machine.QueueLimits;
import java.util.concurrent.atomic.AtomicLong;

/** The memory that the open records of all queues on this node may use. Thread-safe. */
final class NodeLimits implements QueueLimits {
    /** A queue gets at most 1/32 of the remaining reserve, so that full queues leave memory for the others. */
    private static final int RESERVE_SHARE = 32;

    private final int maxOpenRecords;
    private final MemoryBudget.Account memory;
    /** The bytes of what the queues remember of finished records. */
    private final AtomicLong finished = new AtomicLong();

    NodeLimits(int maxOpenRecords, MemoryBudget.Account memory) {
        this.memory = memory;
        this.maxOpenRecords = maxOpenRecords;
    }

    @Override
    public int maxOpenRecords() {
        return maxOpenRecords;
    }

    @Override
    public boolean hasMemory(long ownBytes, long addedBytes) {
        long available = memory.available() - addedBytes;
        long reserveBytes = memory.maxBytes() / 8;
        return available > 0 || ownBytes + addedBytes < (available + reserveBytes) / RESERVE_SHARE;
    }

    @Override
    public boolean hasSpareMemory() {
        return finished.get() < memory.maxBytes() / 4;
    }

    @Override
    public void use(long openBytes, long finishedBytes) {
        memory.add(openBytes + finishedBytes);
        if (finishedBytes != 0) {
            finished.addAndGet(finishedBytes);
        }
    }
}
