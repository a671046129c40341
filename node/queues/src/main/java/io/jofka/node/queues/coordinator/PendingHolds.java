package io.jofka.node.queues.coordinator;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Hold;
import io.jofka.node.queues.proto.Offset;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Holds for records that are being reopened, which last until their coordinator must have reported a hold of its own. Thread-safe. */
final class PendingHolds {
    /** A hold lasts one to two periods, and so longer than a request to a coordinator. */
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(2L * QueueCoordination.RETRY_TIMEOUT_MS);

    private Map<TopicPartition, Long> current = new HashMap<>();
    private Map<TopicPartition, Long> previous = Map.of();
    private long periodStartNanos;

    PendingHolds(long nowNanos) {
        this.periodStartNanos = nowNanos;
    }

    synchronized void add(Offset first) {
        current.merge(Ids.of(first.getPartition()), first.getOffset(), Math::min);
    }

    synchronized long heldFrom(TopicPartition partition) {
        return Math.min(
                current.getOrDefault(partition, Long.MAX_VALUE), previous.getOrDefault(partition, Long.MAX_VALUE));
    }

    /** Extends the hold of a queue to these records. */
    Hold applyTo(Hold hold) {
        Hold.Builder extended = hold.toBuilder();
        extended.getFromBuilderList()
                .forEach(from -> from.setOffset(Math.min(from.getOffset(), heldFrom(Ids.of(from.getPartition())))));
        return extended.build();
    }

    synchronized void expire(long nowNanos) {
        if (nowNanos - periodStartNanos >= PERIOD_NANOS) {
            previous = current;
            current = new HashMap<>();
            periodStartNanos = nowNanos;
        }
    }
}
