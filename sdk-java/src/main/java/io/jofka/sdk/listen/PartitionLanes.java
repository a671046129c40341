package io.jofka.sdk.listen;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.PartitionName;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records of each partition that a listener has polled and not yet handled. A pure state machine: the time is a parameter.
 * Not thread-safe.
 *
 * <p>Invariants: a partition has at most one turn at a time, even across losing it and getting it back. Turns follow the order
 * of the records. {@link #firstUnhandled} never passes a record that was not counted as handled.
 */
public final class PartitionLanes {
    /** Memory that a record takes in addition to its key, value and headers. */
    private static final int OVERHEAD_BYTES = 200;

    private final long laneBytes;
    private final long maxBytes;
    private final Map<PartitionName, Lane> lanes = new LinkedHashMap<>();
    /** Lanes that have records and no turn, in the order in which they get one. */
    private final Deque<Lane> queued = new ArrayDeque<>();

    /** Partitions with a turn, including those that were given up meanwhile. */
    private final Set<PartitionName> running = new HashSet<>();

    private long bytes;

    /** Records of one poll. They count against the limits until all of them are handled. */
    private record Slice(List<FetchedRecord> records, long bytes) {}

    private static final class Lane {
        private final PartitionName partition;
        private final Deque<Slice> slices = new ArrayDeque<>();
        private long bytes;
        private @Nullable Turn turn;
        private int failures;
        private int pauses;
        private long retryNanos;
        private boolean isBackingOff;
        private boolean isStopped;
        /** Where the consumer has to continue because records were dropped; -1 if none were. */
        private long rewindTo = -1;

        Lane(PartitionName partition) {
            this.partition = partition;
        }
    }

    /** What the consumer has to do before its next poll. */
    public record Flow(Map<PartitionName, Long> seeks, Set<PartitionName> paused) {}

    /** A partition is paused while it holds more than {@code laneBytes}, and all are while they hold more than {@code maxBytes}. */
    public PartitionLanes(long laneBytes, long maxBytes) {
        this.laneBytes = laneBytes;
        this.maxBytes = maxBytes;
    }

    public void assign(Set<PartitionName> partitions) {
        partitions.forEach(partition -> lanes.computeIfAbsent(partition, Lane::new));
    }

    public Set<PartitionName> partitions() {
        return Set.copyOf(lanes.keySet());
    }

    /** Takes the records of a poll, in which those of a partition follow each other. */
    public void add(List<FetchedRecord> records) {
        int from = 0;
        long size = 0;
        for (int i = 0; i < records.size(); i++) {
            size += size(records.get(i).record());
            PartitionName partition = records.get(from).partition();
            if (i + 1 == records.size() || !records.get(i + 1).partition().equals(partition)) {
                // a copy, so that a slow partition does not keep the records of the others in memory
                add(lane(partition), new Slice(List.copyOf(records.subList(from, i + 1)), size));
                from = i + 1;
                size = 0;
            }
        }
    }

    private void add(Lane lane, Slice slice) {
        if (lane.rewindTo < 0) {
            if (lane.slices.isEmpty() && !lane.isStopped) {
                queued.add(lane);
            }
            lane.slices.add(slice);
            charge(lane, slice.bytes());
        }
    }

    private Lane lane(PartitionName partition) {
        Lane lane = lanes.get(partition);
        if (lane == null) {
            throw new IllegalStateException("The listener does not have " + partition + ".");
        }
        return lane;
    }

    private static long size(LogRecord record) {
        long size = OVERHEAD_BYTES + size(record.key()) + size(record.value());
        for (RecordHeader header : record.headers()) {
            size += OVERHEAD_BYTES + header.name().length() + size(header.value());
        }
        return size;
    }

    private static long size(@Nullable ByteBuffer part) {
        return part == null ? 0 : part.remaining();
    }

    private void charge(Lane lane, long amount) {
        lane.bytes += amount;
        bytes += amount;
    }

    /** Starts the turn of the partition that has waited longest; null if none is ready. */
    public @Nullable Turn next(long nowNanos) {
        for (var waiting = queued.iterator(); waiting.hasNext(); ) {
            Lane lane = waiting.next();
            if (waitNanos(lane, nowNanos) == 0) {
                waiting.remove();
                lane.isBackingOff = false;
                Turn turn = new Turn(lane.slices.getFirst().records(), lane.failures, lane.pauses);
                lane.turn = turn;
                running.add(lane.partition);
                return turn;
            }
        }
        return null;
    }

    /** The time until {@link #next} has a turn, if nothing else happens; {@link Long#MAX_VALUE} for never. */
    public long waitNanos(long nowNanos) {
        return queued.stream()
                .mapToLong(lane -> waitNanos(lane, nowNanos))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private long waitNanos(Lane lane, long nowNanos) {
        if (running.contains(lane.partition)) {
            return Long.MAX_VALUE;
        }
        return lane.isBackingOff ? Math.max(0, lane.retryNanos - nowNanos) : 0;
    }

    /** Ends a turn. Its records that are not handled come first in the next one. */
    public void end(Turn turn) {
        Lane lane = finish(turn);
        if (lane != null && !lane.slices.isEmpty() && !lane.isStopped) {
            queued.add(lane);
        }
    }

    /**
     * Ends a turn whose current record is tried again at {@code retryNanos}. The records behind it are dropped and read again, so
     * that they take no room from other partitions meanwhile.
     */
    public void retry(Turn turn, boolean usesAttempt, long retryNanos) {
        Lane lane = finish(turn);
        if (lane == null || lane.isStopped) {
            return;
        }
        FetchedRecord failed = lane.slices.getFirst().records().getFirst();
        FetchedRecord kept =
                new FetchedRecord(failed.partition(), failed.record().copy());
        charge(lane, size(kept.record()) - lane.bytes);
        lane.slices.clear();
        lane.slices.add(new Slice(List.of(kept), lane.bytes));
        lane.rewindTo = kept.record().offset() + 1;
        lane.failures += usesAttempt ? 1 : 0;
        lane.pauses++;
        lane.isBackingOff = true;
        lane.retryNanos = retryNanos;
        queued.add(lane);
    }

    /** Returns the lane of the turn, or null if the partition was given up meanwhile. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Lane finish(Turn turn) {
        running.remove(turn.partition());
        Lane lane = lanes.get(turn.partition());
        if (lane == null || lane.turn != turn) {
            return null;
        }
        lane.turn = null;
        lane.failures = turn.failures();
        lane.pauses = turn.pauses();
        Slice slice = lane.slices.removeFirst();
        int size = slice.records().size();
        if (turn.handled() < size) {
            lane.slices.addFirst(new Slice(slice.records().subList(turn.handled(), size), slice.bytes()));
        } else {
            charge(lane, -slice.bytes());
        }
        return lane;
    }

    /** The first offset that was polled and is not handled; empty if there is none. */
    public OptionalLong firstUnhandled(PartitionName partition) {
        Lane lane = lanes.get(partition);
        if (lane == null) {
            return OptionalLong.empty();
        }
        int skipped = lane.turn == null ? 0 : lane.turn.handled();
        for (Slice slice : lane.slices) {
            if (skipped < slice.records().size()) {
                return OptionalLong.of(slice.records().get(skipped).record().offset());
            }
            skipped = 0;
        }
        return lane.rewindTo < 0 ? OptionalLong.empty() : OptionalLong.of(lane.rewindTo);
    }

    /** The caller must apply the result before it polls again or uses the consumer's positions. */
    public Flow takeFlow() {
        Flow flow = new Flow(new HashMap<>(), new HashSet<>());
        for (Lane lane : lanes.values()) {
            if (lane.rewindTo >= 0) {
                flow.seeks().put(lane.partition, lane.rewindTo);
                lane.rewindTo = -1;
            }
            if (bytes > maxBytes || lane.bytes > laneBytes || lane.pauses > 0 || lane.isStopped) {
                flow.paused().add(lane.partition);
            }
        }
        return flow;
    }

    /** Starts no further record of these partitions. */
    public void stop(Set<PartitionName> partitions) {
        for (Lane lane : lanes.values()) {
            lane.isStopped |= partitions.contains(lane.partition);
            if (lane.isStopped && lane.turn != null) {
                lane.turn.stop();
            }
        }
        queued.removeIf(lane -> lane.isStopped);
    }

    /** Gives up stopped partitions. Their turns no longer count. */
    public void remove(Set<PartitionName> partitions) {
        for (PartitionName partition : partitions) {
            Lane lane = lanes.remove(partition);
            bytes -= lane == null ? 0 : lane.bytes;
        }
    }
}
