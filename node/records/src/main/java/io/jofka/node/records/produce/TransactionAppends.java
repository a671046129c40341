package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.common.Clock;
import io.jofka.node.controller.MetadataImages;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Appends the batches of a transaction, and waits while the previous one is ending or its coordinator moves: then nothing
 * was stored. Thread-safe.
 */
public record TransactionAppends(MetadataImages images, Clock clock, BatchAppends appends) {
    private static final int PAUSE_MS = 20;
    private static final Set<Fault> TRANSIENT = EnumSet.of(
            Fault.CONCURRENT_TRANSACTIONS,
            Fault.COORDINATOR_NOT_AVAILABLE,
            Fault.COORDINATOR_LOAD_IN_PROGRESS,
            Fault.NOT_COORDINATOR);

    public CompletableFuture<ProduceOutcome> start(
            TopicTarget target, int partition, ByteBuffer batch, ProduceOptions options) {
        return appends.start(target, partition, batch.duplicate(), options);
    }

    /** Waits for the outcome, and retries after transient coordinator errors. Blocks; call on a virtual thread. */
    public ProduceOutcome finish(
            CompletableFuture<ProduceOutcome> started,
            TopicTarget target,
            int partition,
            ByteBuffer batch,
            ProduceOptions options) {
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(options.timeoutMs());
        ProduceOutcome outcome = BatchAppends.await(started, options);
        while (outcome instanceof ProduceOutcome.Rejected rejected
                && TRANSIENT.contains(rejected.fault())
                && pause(deadlineNanos)) {
            outcome = BatchAppends.await(
                    appends.startWithoutQuota(target, partition, batch.duplicate(), options), options);
        }
        return outcome;
    }

    /** Returns false if there is no time left. */
    private boolean pause(long deadlineNanos) {
        try {
            images.await(images.current().index() + 1, PAUSE_MS);
            return clock.nanos() - deadlineNanos < 0;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
