package io.jofka.node.records.read;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome.Rejected;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A reader's position in one partition; advances while a page is read. Not thread-safe. */
public final class Position {
    private final String topic;
    private final TopicPartition partition;
    private long next;
    private long bound = Long.MAX_VALUE;
    private PartitionOffsets offsets = PartitionOffsets.UNKNOWN;
    private @Nullable Rejected rejected;

    public Position(String topic, TopicPartition partition, long next) {
        this.topic = topic;
        this.partition = partition;
        this.next = next;
    }

    /** All positions, rotated to start at index {@code first}, so that each is read first at times. */
    public static List<Position> rotate(List<Position> all, int first) {
        List<Position> rotated = new ArrayList<>(all.subList(first, all.size()));
        rotated.addAll(all.subList(0, first));
        return rotated;
    }

    public String topic() {
        return topic;
    }

    public TopicPartition partition() {
        return partition;
    }

    /** Offset of the next record to return. When reading backwards, the offset after it. */
    public long next() {
        return next;
    }

    public void moveTo(long offset) {
        next = offset;
    }

    /** Where a search with bounds ends: it has seen everything when {@link #next} reaches this offset. */
    public long bound() {
        return bound;
    }

    public void bound(long offset) {
        bound = offset;
    }

    /** Offsets of the partition as of the last fetch. */
    public PartitionOffsets offsets() {
        return offsets;
    }

    public void offsets(PartitionOffsets seen) {
        offsets = seen;
    }

    /** Why the last fetch of this partition was rejected, or null. */
    public @Nullable Rejected rejected() {
        return rejected;
    }

    public void rejected(@Nullable Rejected reason) {
        rejected = reason;
    }

    /** Whether the last fetch was rejected because the next record was deleted. */
    public boolean isBeforeStart() {
        return rejected != null
                && rejected.fault() == Fault.OFFSET_OUT_OF_RANGE
                && next < rejected.offsets().logStartOffset();
    }

    /** Whether all visible records have been returned. Never while the partition is unavailable: it may have more. */
    public boolean isAtEnd(Isolation isolation) {
        boolean available = rejected == null || rejected.fault() == Fault.OFFSET_OUT_OF_RANGE;
        return available && offsets.logEndOffset() >= 0 && next >= end(offsets, isolation);
    }

    /** Exclusive end of the records that a reader can see. */
    public static long end(PartitionOffsets offsets, Isolation isolation) {
        return isolation == Isolation.READ_COMMITTED ? offsets.lastStableOffset() : offsets.highWatermark();
    }
}
