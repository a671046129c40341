package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The last records that have left a queue in another way than by an accept of their first delivery. They are stored in a ring of slots. */
final class CompletionHistory {
    static final int SLOTS = 1_000;
    private static final int HEAP_BYTES = 250;

    /** Unfinished and expired records of the topics that the queue no longer has. */
    long expiredInRemovedTopics;

    /** When a worker last got a record under a slow {@link RateLimit}; 0 if never. */
    long lastDeliveryMs;

    private final QueueState queue;
    private final Map<Integer, Ending> bySlot = new HashMap<>();
    private final Set<Integer> changed = new TreeSet<>();
    private long nextNumber;
    private long heapBytes;

    CompletionHistory(QueueState queue) {
        this.queue = queue;
    }

    static StoredKey key(long queue, int slot) {
        return StoredKey.newBuilder()
                .setQueue(queue)
                .setPosition(Partition.newBuilder().setPartition(slot))
                .build();
    }

    static boolean owns(StoredKey key) {
        return key.hasPosition()
                && key.getPosition().getTopicHigh() == 0
                && key.getPosition().getTopicLow() == 0;
    }

    void replay(int slot, @Nullable StoredValue value) {
        if (slot == 0) {
            expiredInRemovedTopics = value == null ? 0 : value.getPosition().getExpired();
            lastDeliveryMs = value == null ? 0 : value.getPosition().getLastDeliveryMs();
        } else {
            put(slot, value == null ? null : value.getPosition().getEnding());
        }
    }

    private void put(int slot, @Nullable Ending ending) {
        heapBytes += size(ending) - size(ending == null ? bySlot.remove(slot) : bySlot.put(slot, ending));
        nextNumber = ending == null ? nextNumber : Math.max(nextNumber, ending.getNumber() + 1);
    }

    private static int size(@Nullable Ending ending) {
        return ending == null
                ? 0
                : HEAP_BYTES + 2 * ending.getRange().getReason().length();
    }

    long heapBytes() {
        return heapBytes;
    }

    void add(InFlightRange run, Ending.Cause cause, long nowMs, boolean hasMemory) {
        int slot = 1 + (int) (nextNumber % SLOTS);
        Ending oldest = bySlot.get(slot);
        Range range = run.range().toBuilder().setTimeMs(nowMs).build();
        if (oldest == null && !hasMemory) {
            forget(range);
            return;
        }
        if (oldest != null) {
            forget(oldest.getRange());
        }
        put(
                slot,
                Ending.newBuilder()
                        .setRange(range)
                        .setCause(cause)
                        .setNumber(nextNumber)
                        .build());
        changed.add(slot);
    }

    /** Moves the history start past the range: earlier records without an entry then have an unknown outcome. */
    void forget(Range range) {
        PartitionState partition = queue.partitions.get(Ids.of(range.getPartition()));
        if (partition != null && partition.historyStart < range.getFirst() + range.getCount()) {
            partition.historyStart = range.getFirst() + range.getCount();
            queue.markDirty(partition);
        }
    }

    /** Returns how a finished record ended, or empty if that is unknown. The result has no range if only its cause is known. */
    Optional<Ending> find(PartitionState partition, long offset) {
        Ending.Cause cause = queue.finished.causeAt(partition, offset);
        return bySlot.values().stream()
                .filter(one -> one.getRange().getFirst() <= offset && reaches(one, partition, offset))
                .max(Comparator.comparingLong(Ending::getNumber))
                .filter(last -> last.getCause() == cause
                        || last.getCause() == Ending.Cause.EXPIRED
                        || offset < Math.max(partition.removalsStart, partition.logStart))
                .or(() -> Optional.of(Ending.newBuilder().setCause(cause).build())
                        .filter(_ -> cause != Ending.Cause.DONE))
                .or(() -> Optional.of(Ending.newBuilder()
                                .setRange(Range.newBuilder().setDeliveries(1))
                                .build())
                        .filter(_ -> offset >= partition.historyStart));
    }

    private static boolean reaches(Ending ending, PartitionState partition, long offset) {
        return offset < ending.getRange().getFirst() + ending.getRange().getCount()
                && ending.getRange().getPartition().equals(partition.message);
    }

    /** Drops the history from the partition's position on; called after a reset or truncation. */
    void restart(PartitionState partition) {
        partition.historyStart = partition.position;
        queue.finished.restart(partition);
        for (var slot : List.copyOf(bySlot.entrySet())) {
            if (reaches(slot.getValue(), partition, partition.position)) {
                changed.add(slot.getKey());
                put(slot.getKey(), null);
            }
        }
    }

    void setExpiredInRemovedTopics(long records) {
        if (records != expiredInRemovedTopics) {
            expiredInRemovedTopics = records;
            changed.add(0);
        }
    }

    void setLastDeliveryMs(long timeMs) {
        if (timeMs != lastDeliveryMs) {
            lastDeliveryMs = timeMs;
            changed.add(0);
        }
    }

    /** Adds the records that store the changes since the last call. */
    void store(List<QueueRecord> into) {
        for (int slot : changed) {
            Position.Builder value = Position.newBuilder();
            if (slot == 0) {
                value.setExpired(expiredInRemovedTopics).setLastDeliveryMs(lastDeliveryMs);
            }
            Optional.ofNullable(bySlot.get(slot)).ifPresent(value::setEnding);
            into.add(new QueueRecord(
                    key(queue.id, slot),
                    value.hasEnding() || value.getExpired() > 0 || value.getLastDeliveryMs() > 0
                            ? StoredValue.newBuilder().setPosition(value).build()
                            : null));
        }
        changed.clear();
    }
}
