package io.jofka.messaging;

import io.jofka.sdk.TopicPartition;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The messages that a channel has delivered, and the offsets that it may commit: in each partition, that of the first
 * message without an acknowledgement. Has neither threads nor clocks. Not thread-safe.
 */
final class AckTracker {
    private final Map<TopicPartition, ArrayDeque<Delivery>> partitions = new HashMap<>();
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private int size;

    /** One message. Once its partition is removed, nothing that happens to it has an effect. */
    static final class Delivery {
        final TopicPartition partition;
        final long offset;
        final long deliveredNanos;
        private boolean isAcknowledged;
        private boolean isSettled;

        private Delivery(TopicPartition partition, long offset, long deliveredNanos) {
            this.partition = partition;
            this.offset = offset;
            this.deliveredNanos = deliveredNanos;
        }

        @Override
        public String toString() {
            return "offset " + offset + " of " + partition;
        }
    }

    /** Notes a record that was read. Committing the first one keeps a new group from starting later after a restart. */
    void read(TopicPartition partition, long offset) {
        offsets.putIfAbsent(partition, offset);
    }

    /** Notes that the next record of a partition is delivered. */
    Delivery deliver(TopicPartition partition, long offset, long nowNanos) {
        Delivery delivery = new Delivery(partition, offset, nowNanos);
        partitions.computeIfAbsent(partition, first -> new ArrayDeque<>()).addLast(delivery);
        size++;
        return delivery;
    }

    /** Notes the outcome of a message. One that is not acknowledged holds back the offset of its partition for good. */
    void settle(Delivery delivery, boolean isAcknowledged) {
        delivery.isSettled = true;
        delivery.isAcknowledged = isAcknowledged;
        ArrayDeque<Delivery> open = partitions.get(delivery.partition);
        while (open != null && !open.isEmpty() && open.getFirst().isAcknowledged) {
            offsets.put(delivery.partition, open.removeFirst().offset + 1);
            size--;
        }
    }

    /** The number of messages that were delivered and cannot be committed yet. */
    int size() {
        return size;
    }

    /** Whether a message of these partitions has no outcome yet. */
    boolean awaitsOutcome(Collection<TopicPartition> among) {
        return partitions.entrySet().stream()
                .filter(open -> among.contains(open.getKey()))
                .flatMap(open -> open.getValue().stream())
                .anyMatch(delivery -> !delivery.isSettled);
    }

    /** A message that holds back an offset, and was delivered before this time. */
    Optional<Delivery> unacknowledgedBefore(long nanos) {
        return partitions.values().stream()
                .flatMap(open -> open.stream().limit(1))
                .filter(delivery -> delivery.deliveredNanos - nanos < 0)
                .findFirst();
    }

    Map<TopicPartition, Long> committable() {
        return new HashMap<>(offsets);
    }

    void remove(Collection<TopicPartition> released) {
        for (TopicPartition partition : released) {
            offsets.remove(partition);
            ArrayDeque<Delivery> open = partitions.remove(partition);
            size -= open == null ? 0 : open.size();
        }
    }
}
