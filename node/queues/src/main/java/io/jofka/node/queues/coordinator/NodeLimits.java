package io.jofka.node.queues.coordinator;

import io.jofka.node.queues.machine.QueueLimits;
import java.util.concurrent.atomic.AtomicLong;

/** The memory that the open records of all queues on this node may use. Thread-safe. */
final class NodeLimits implements QueueLimits {
    private final int maxOpenRecords;
    private final long maxBytes = Runtime.getRuntime().maxMemory() * 2 / 5;
    private final AtomicLong usedBytes = new AtomicLong();

    NodeLimits(int maxOpenRecords) {
        this.maxOpenRecords = maxOpenRecords;
    }

    @Override
    public int maxOpenRecords() {
        return maxOpenRecords;
    }

    @Override
    public boolean hasMemory() {
        return usedBytes.get() < maxBytes;
    }

    @Override
    public void use(long bytes) {
        usedBytes.addAndGet(bytes);
    }
}
