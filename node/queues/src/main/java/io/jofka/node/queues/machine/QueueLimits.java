package io.jofka.node.queues.machine;

/** Limits the open records of one queue, and the memory of those of all queues on a node. */
public interface QueueLimits {
    int maxOpenRecords();

    /**
     * Whether a queue would have memory left after it has added so many bytes.
     *
     * @param ownBytes what the open records of the queue take; one with few has a reserve
     */
    boolean hasMemory(long ownBytes, long addedBytes);

    /** Whether queues may remember more finished records. Open records do not take this share from them. */
    boolean hasSpareMemory();

    /** Both are negative if memory was freed. */
    void use(long openBytes, long finishedBytes);
}
