package io.jofka.node.queues.coordinator;

import io.jofka.node.queues.machine.QueueLimits;
import java.util.concurrent.atomic.AtomicLong;

/** The memory that the open records of all queues on this node may use. Thread-safe. */
final class NodeLimits implements QueueLimits {
    /** A queue gets at most this share of what is left of the reserve, so full queues leave some for the others. */
    private static final int RESERVE_SHARE = 32;

    private final int maxOpenRecords;
    private final long maxBytes = Runtime.getRuntime().maxMemory() * 2 / 5;
    private final long reserveBytes = maxBytes / 8;
    private final AtomicLong usedBytes = new AtomicLong();

    NodeLimits(int maxOpenRecords) {
        this.maxOpenRecords = maxOpenRecords;
    }

    @Override
    public int maxOpenRecords() {
        return maxOpenRecords;
    }

    @Override
    public boolean hasMemory(long ownBytes) {
        long used = usedBytes.get();
        return used < maxBytes || ownBytes < (maxBytes + reserveBytes - used) / RESERVE_SHARE;
    }

    @Override
    public boolean hasSpareMemory() {
        return usedBytes.get() < maxBytes / 4;
    }

    @Override
    public void use(long bytes) {
        usedBytes.addAndGet(bytes);
    }
}
