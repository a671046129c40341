package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Span;
import io.jofka.node.queues.proto.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Locks records for one request: those that were taken before, then new ones. Partitions take turns. */
final class Acquisition {
    static final int MAX_MERGED_BYTES = 64 << 10;

    private final QueueState queue;
    private final Exchange request;
    private final @Nullable Set<Partition> wanted;
    private final long nowMs;
    private final InFlightRange.Lock lock;
    private final List<InFlightRange> locked = new ArrayList<>();
    private int recordsLeft;
    private long bytesLeft;

    private Acquisition(QueueState queue, Exchange request, long nowMs) {
        this.queue = queue;
        this.request = request;
        this.wanted = request.getPartitionsCount() == 0 ? null : new HashSet<>(request.getPartitionsList());
        this.nowMs = nowMs;
        this.lock = new InFlightRange.Lock(request.getLockId(), request.getHolder(), request.getNode());
        this.recordsLeft = request.getMaxRecords();
        this.bytesLeft = request.getMaxBytes();
    }

    /** Returns what it has locked, which may be nothing. */
    static List<InFlightRange> of(QueueState queue, Exchange request, long nowMs) {
        Acquisition acquisition = new Acquisition(queue, request, nowMs);
        if (!queue.settings().paused() && queue.open.hasExpedited()) {
            acquisition.forEachRoundRobin(partition -> acquisition.lockOpen(partition, true));
        }
        // expedited records go alone, so that the records of a response stay in the order of their offsets
        if (!queue.settings().paused() && acquisition.locked.isEmpty()) {
            if (acquisition.lock.isOfPush() && queue.endpoint.prefersNew()) {
                acquisition.forEachRoundRobin(acquisition::lockNew);
            }
            acquisition.forEachRoundRobin(partition -> acquisition.lockOpen(partition, false));
            acquisition.forEachRoundRobin(acquisition::lockNew);
        }
        if (!acquisition.locked.isEmpty()) {
            PartitionState served = acquisition.locked.getFirst().partition;
            queue.roundRobin.remove(served);
            queue.roundRobin.addLast(served);
        }
        return acquisition.locked;
    }

    /** Whether a request for all partitions would get a record, apart from the limits of rate and concurrency. */
    static boolean isPossible(QueueState queue) {
        for (PartitionState partition : queue.roundRobin) {
            if (partition.locked < queue.settings().maxLocks()
                    && (!partition.available.isEmpty() || (!partition.spans.isEmpty() && queue.hasCapacity()))) {
                return !queue.settings().paused();
            }
        }
        return false;
    }

    /** Moves the next records to the open set while they are delayed, blocked by their key or needed by a redrive, so that later ones can be delivered. */
    static void openDeferredRecords(QueueState queue, PartitionState partition, long nowMs) {
        for (Span span = partition.spans.peekFirst(); span != null; span = partition.spans.peekFirst()) {
            boolean delayed = span.getDueMs() > nowMs;
            boolean waits = delayed || (span.getKeyHash() != 0 && partition.firstWithKey(span.getKeyHash()) != null);
            if (!(waits || partition.firstOf(span) < partition.openUntil) || !queue.hasCapacity()) {
                return;
            }
            InFlightRange run = partition.take(partition.remainingIn(span));
            run.state = delayed ? State.DELAYED : State.READY;
            run.timeMs = delayed ? span.getDueMs() : run.timeMs;
            InFlightRange before = waits || partition.open.isEmpty() ? null : partition.open.last();
            if (before != null
                    && before.state == State.READY
                    && before.lock.id() == 0
                    && before.bytes < MAX_MERGED_BYTES
                    && continues(before, run)) {
                merge(queue, before, run);
            } else {
                queue.open.add(run);
            }
            queue.markDirty(partition);
        }
    }

    private static void merge(QueueState queue, InFlightRange before, InFlightRange next) {
        queue.open.change(before, () -> {
            before.count += next.count;
            before.bytes += next.bytes;
        });
    }

    private void forEachRoundRobin(Consumer<PartitionState> step) {
        for (PartitionState partition : queue.roundRobin) {
            if (isFull()) {
                return;
            } else if (wanted == null || wanted.contains(partition.message)) {
                step.accept(partition);
            }
        }
    }

    private boolean isFull() {
        return recordsLeft <= 0 || (bytesLeft <= 0 && !locked.isEmpty());
    }

    private int locksLeft(PartitionState partition) {
        return Math.min(queue.deliveriesLeft(request, nowMs), queue.settings().maxLocks() - partition.locked);
    }

    private void lockOpen(PartitionState partition, boolean onlyExpedited) {
        while (!isFull() && locksLeft(partition) > 0 && !partition.available.isEmpty()) {
            InFlightRange next = partition.available.first();
            // alone, so that a record that crashes its worker takes no others with it
            boolean isLastAttempt = next.deliveries > 0
                    && next.deliveries + 1 >= queue.settings().maxDeliveries();
            if ((isLastAttempt && !locked.isEmpty()) || (onlyExpedited && !next.isExpedited)) {
                return;
            }
            int count = isLastAttempt ? 1 : Math.min(recordsLeft, locksLeft(partition));
            InFlightRange run = queue.open.splitOut(next, next.first, next.first + count - 1);
            queue.open.change(run, () -> lock(run));
            locked.add(run);
            recordsLeft = isLastAttempt ? 0 : recordsLeft;
        }
    }

    private void lockNew(PartitionState partition) {
        openDeferredRecords(queue, partition, nowMs);
        while (!isFull() && locksLeft(partition) > 0 && !partition.spans.isEmpty() && queue.hasCapacity()) {
            Span span = partition.spans.getFirst();
            int left = partition.remainingIn(span);
            int count = Math.min(request.getWholeBatches() ? left : Math.min(left, recordsLeft), locksLeft(partition));
            InFlightRange run = partition.take(count);
            lock(run);
            InFlightRange before = locked.isEmpty() ? null : locked.getLast();
            if (before != null && continues(before, run)) {
                merge(queue, before, run);
            } else {
                queue.open.add(run);
                locked.add(run);
            }
            queue.markDirty(partition);
            openDeferredRecords(queue, partition, nowMs);
        }
    }

    static boolean continues(InFlightRange before, InFlightRange run) {
        return before.partition == run.partition
                && before.end() == run.first
                && before.deliveries == run.deliveries
                && before.reason.isEmpty()
                && !before.isExpedited
                && before.resentMs == run.resentMs
                && before.isRepeat == run.isRepeat
                && before.keyHash == 0
                && run.keyHash == 0;
    }

    private void lock(InFlightRange run) {
        run.state = State.LOCKED;
        run.lock = lock;
        // a push that only applies its filter gives the record back
        run.isExpedited &= request.getIgnoresLimits();
        run.deliveries++;
        run.timeMs = nowMs
                + (request.getLockMs() > 0
                        ? request.getLockMs()
                        : queue.settings().lockMs());
        queue.rate.take(request.getIgnoresLimits() ? 0 : run.count);
        recordsLeft -= run.count;
        bytesLeft -= run.bytes;
    }
}
