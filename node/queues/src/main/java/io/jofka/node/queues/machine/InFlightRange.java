package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.OpenRun;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.State;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Consecutive open records in the same state. Only {@link OpenRecords} changes one that it has. */
final class InFlightRange {
    /**
     * Who got the records last.
     *
     * @param holder 0 unless it is a member of the Kafka protocol
     */
    record Lock(long id, long holder, int node) {
        static final Lock NONE = new Lock(0, 0, 0);

        boolean isOfPush() {
            return node == Ids.PUSH_NODE;
        }
    }

    static final Comparator<InFlightRange> BY_OFFSET = (a, b) -> Long.compare(a.first, b.first);
    static final Comparator<InFlightRange> DELIVERY_ORDER = (a, b) -> a.isExpedited == b.isExpedited
            ? Long.compare(a.first, b.first)
            : Boolean.compare(b.isExpedited, a.isExpedited);
    static final Comparator<InFlightRange> BY_KEY =
            (a, b) -> a.keyHash == b.keyHash ? Long.compare(a.first, b.first) : Long.compare(a.keyHash, b.keyHash);
    static final Comparator<InFlightRange> BY_TIME =
            (a, b) -> a.timeMs == b.timeMs ? Integer.compare(a.slot, b.slot) : Long.compare(a.timeMs, b.timeMs);

    /** Estimated heap size of a range, including its entries in three sorted sets and its lock. */
    static final int HEAP_BYTES = 136;

    final PartitionState partition;
    final long first;
    /** Not 0 only for a single record. */
    final long keyHash;

    int count;
    int bytes;
    int deliveries;
    State state = State.READY;
    /** Wall time at which the lock or delay ends; in other states, at which they began. */
    long timeMs;

    Lock lock = Lock.NONE;
    String reason = "";
    /** Whether that reason is an expired lock. */
    boolean hasLockExpired;
    /** Whether it is dead, and the dead-letter topic has its value. */
    boolean isCopied;
    /** Whether a user has asked for it to be delivered next. Its next lock ends that. */
    boolean isExpedited;
    /** See {@link Range#getResentMs}. */
    long resentMs;
    /** Whether it was done before it was resent. */
    boolean isRepeat;
    /** Its key in the log. */
    int slot;

    InFlightRange(PartitionState partition, long first, long keyHash) {
        this.partition = partition;
        this.first = first;
        this.keyHash = keyHash;
    }

    static InFlightRange of(PartitionState partition, OpenRun stored) {
        Range range = stored.getRange();
        InFlightRange run = new InFlightRange(partition, range.getFirst(), stored.getKeyHash());
        run.count = range.getCount();
        run.bytes = range.getBytes();
        run.deliveries = range.getDeliveries();
        run.state = range.getState();
        run.resentMs = range.getResentMs();
        run.isRepeat = range.getRepeat();
        run.isCopied = range.getCopied();
        run.isExpedited = stored.getExpedited();
        run.timeMs = range.getTimeMs();
        run.reason = range.getReason().isEmpty() ? "" : range.getReason();
        run.hasLockExpired = Ids.hasLockExpired(range);
        if (stored.getLockId() != 0) {
            run.lock = new Lock(stored.getLockId(), stored.getHolder(), stored.getNode());
        }
        return run;
    }

    /** The offset after its last record. */
    long end() {
        return first + count;
    }

    boolean isUnfinished() {
        return state != State.DYING && state != State.DEAD;
    }

    /** The unfinished record with its key that comes before it. */
    @Nullable
    InFlightRange earlierOfItsKey() {
        InFlightRange earlier = keyHash == 0 ? null : partition.byKey.lower(this);
        return earlier != null && earlier.keyHash == keyHash ? earlier : null;
    }

    /** Keeps its place in the order by time, for a search that continues there. */
    InFlightRange copy() {
        InFlightRange place = new InFlightRange(partition, first, keyHash);
        place.timeMs = timeMs;
        place.slot = slot;
        return place;
    }

    int heapBytes() {
        return HEAP_BYTES + 2 * reason.length();
    }

    /** Cuts off the records from this offset on, and returns them. */
    InFlightRange splitAt(long at) {
        InFlightRange rest = new InFlightRange(partition, at, keyHash);
        rest.count = (int) (end() - at);
        rest.bytes = (int) ((long) bytes * rest.count / count);
        rest.deliveries = deliveries;
        rest.state = state;
        rest.resentMs = resentMs;
        rest.isRepeat = isRepeat;
        rest.isCopied = isCopied;
        rest.isExpedited = isExpedited;
        rest.timeMs = timeMs;
        rest.lock = lock;
        rest.reason = reason;
        rest.hasLockExpired = hasLockExpired;
        count -= rest.count;
        bytes -= rest.bytes;
        return rest;
    }

    Range range() {
        return storedRange().setMaxEpoch(partition.epoch).build();
    }

    private Range.Builder storedRange() {
        Range.Builder range = Range.newBuilder()
                .setPartition(partition.message)
                .setFirst(first)
                .setCount(count)
                .setState(state)
                .setDeliveries(deliveries)
                .setTimeMs(timeMs)
                .setBytes(bytes)
                .setCopied(isCopied)
                .setRepeat(isRepeat)
                .setResentMs(resentMs)
                .setReason(reason);
        return reason.isEmpty() ? range : range.setLockExpired(hasLockExpired);
    }

    OpenRun stored() {
        return OpenRun.newBuilder()
                .setRange(storedRange())
                .setLockId(lock.id())
                .setHolder(lock.holder())
                .setNode(lock.node())
                .setKeyHash(keyHash)
                .setExpedited(isExpedited)
                .build();
    }
}
