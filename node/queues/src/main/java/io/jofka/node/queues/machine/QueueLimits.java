package io.jofka.node.queues.machine;

/** Limits the open records of one queue, and the memory of those of all queues on a node. */
public interface QueueLimits {
    int maxOpenRecords();

    boolean hasMemory();

    /** @param bytes negative if memory was freed */
    void use(long bytes);
}
