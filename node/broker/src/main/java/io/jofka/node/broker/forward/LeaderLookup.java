package io.jofka.node.broker.forward;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Timeouts;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.PartitionImage;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Finds the leader of a partition in this node's image, and waits while leaders change. Thread-safe. */
record LeaderLookup(int self, MetadataImages images, Clock clock) {
    /** Faults after which nothing was done, and a retry may succeed with a newer image or a little later. */
    private static final Set<Fault> TRANSIENT = EnumSet.of(
            Fault.NOT_LEADER,
            Fault.LEADER_NOT_AVAILABLE,
            Fault.STARTING,
            Fault.RECORDS_DAMAGED,
            Fault.SHUTTING_DOWN,
            Fault.UNKNOWN_LEADER_EPOCH);

    /** A leader that was paused and replaced learns of it within this time. */
    static final int STALE_LEADER_MS = 2_000;

    static final int PAUSE_MS = 20;
    private static final int CHECK_MS = 100;

    /** The leader's node id. Without a leader or partition this node's own id: its services then report the error. */
    int of(TopicPartition partition) {
        return images.current()
                .partition(partition)
                .map(PartitionImage::leader)
                .filter(leader -> leader >= 0)
                .orElse(self);
    }

    /** Whether another replica can take over from a leader whose storage has failed. */
    boolean canFailOver(TopicPartition partition) {
        return images.current()
                .partition(partition)
                .filter(found -> found.isr().size() > 1)
                .isPresent();
    }

    /** Message of the cause of a failed call. */
    static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        return String.valueOf(cause == null ? failure.getMessage() : cause.getMessage());
    }

    boolean isSelf(int node) {
        return node == self;
    }

    static boolean isTransient(Fault fault) {
        return TRANSIENT.contains(fault);
    }

    long deadline(long ms) {
        return clock.nanos() + TimeUnit.MILLISECONDS.toNanos(ms);
    }

    /** Milliseconds left, 0 or more. */
    int remainingMs(long deadlineNanos) {
        return Math.clamp(TimeUnit.NANOSECONDS.toMillis(deadlineNanos - clock.nanos()), 0, Integer.MAX_VALUE);
    }

    /** Whether the deadline lies ahead and a newer image can still arrive. */
    boolean hasTime(long deadlineNanos) {
        return remainingMs(deadlineNanos) > 0 && !isIsolated();
    }

    private boolean isIsolated() {
        return images.contact() == MetadataImages.ControllerContact.LOST;
    }

    /**
     * Waits briefly for the next image. Returns false if the deadline has passed, the caller was interrupted, or no
     * image can arrive because this node is isolated.
     */
    boolean pause(long deadlineNanos) {
        return pause(deadlineNanos, PAUSE_MS);
    }

    /** Runs the retry on another thread after a {@link #pause(long)}. */
    void pause(long deadlineNanos, Runnable retry, Executor threads) {
        threads.execute(() -> {
            pause(deadlineNanos);
            retry.run();
        });
    }

    /** @param maxMs maximum wait */
    boolean pause(long deadlineNanos, int maxMs) {
        if (!hasTime(deadlineNanos)) {
            return false;
        }
        try {
            images.await(images.current().index() + 1, Math.min(maxMs, remainingMs(deadlineNanos)));
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Waits for the answer of a leader.
     *
     * @param graceMs how long to wait once the node no longer leads or this node is isolated
     * @throws TimeoutException if that time is over
     */
    <T> T await(CompletableFuture<T> response, TopicPartition partition, int leader, int graceMs)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (of(partition) == leader && !isIsolated()) {
            try {
                return Timeouts.get(response, CHECK_MS);
            } catch (TimeoutException e) {
                // checks again which node leads
            }
        }
        return Timeouts.get(response, graceMs);
    }
}
