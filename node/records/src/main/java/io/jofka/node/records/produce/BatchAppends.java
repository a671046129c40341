package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.common.Timeouts;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.data.exchange.DataMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Appends the batches of a request to the log, all partitions in parallel, and waits for the outcomes. Thread-safe. */
public record BatchAppends(ProduceService log, DataMetrics metrics) {
    /**
     * Time to wait after the deadline, which the produce service enforces itself, before a missing outcome counts as
     * unknown. The last attempt may wait two seconds for a schema, and then knows its outcome.
     */
    private static final int GRACE_MS = 4_000;

    /** Returns the outcomes in the order of {@link BatchCollector#batches}. */
    List<ProduceOutcome> append(TopicTarget target, BatchCollector records, ProduceOptions options) {
        List<CompletableFuture<ProduceOutcome>> waiting = startAll(target, records, options);
        List<ProduceOutcome> outcomes = new ArrayList<>(waiting.size());
        for (CompletableFuture<ProduceOutcome> outcome : waiting) {
            outcomes.add(await(outcome, options));
        }
        return outcomes;
    }

    /** Blocks if a partition has several appends: each starts when the one before it is stored, which keeps their order. */
    List<CompletableFuture<ProduceOutcome>> startAll(
            TopicTarget target, BatchCollector records, ProduceOptions options) {
        List<CompletableFuture<ProduceOutcome>> started =
                new ArrayList<>(records.batches().size());
        for (PartitionBatchBuilder batches : records.batches()) {
            ProduceOutcome before = batches.previous() < 0 ? null : await(started.get(batches.previous()), options);
            if (batches.count() == 0) {
                started.add(CompletableFuture.completedFuture(new ProduceOutcome.Unknown(Fault.INTERNAL, "no record")));
            } else if (before == null || before instanceof ProduceOutcome.Appended) {
                started.add(start(target, batches, options));
            } else {
                started.add(CompletableFuture.completedFuture(new ProduceOutcome.Rejected(
                        before instanceof ProduceOutcome.Rejected rejected
                                ? rejected.fault()
                                : Fault.LEADER_NOT_AVAILABLE,
                        "The record was not sent, because earlier records of its partition have failed.")));
            }
        }
        return started;
    }

    CompletableFuture<ProduceOutcome> start(TopicTarget target, PartitionBatchBuilder batches, ProduceOptions options) {
        return start(target, batches.partition(), batches.build(), options);
    }

    CompletableFuture<ProduceOutcome> start(
            TopicTarget target, int partition, java.nio.ByteBuffer batches, ProduceOptions options) {
        CallerAccess.current().recordUsage(QuotaKey.PRODUCER_BYTE_RATE, batches.remaining());
        return startWithoutQuota(target, partition, batches, options);
    }

    /** Starts an append again that was rejected. It counts once for the quota of the caller. */
    CompletableFuture<ProduceOutcome> startWithoutQuota(
            TopicTarget target, int partition, java.nio.ByteBuffer batches, ProduceOptions options) {
        int bytes = batches.remaining();
        CompletableFuture<ProduceOutcome> started =
                log.produce(new TopicPartition(target.topic().id(), partition), batches, options);
        CompletableFuture<Void> _ = started.thenAccept(outcome -> recordMetrics(outcome, bytes));
        return started;
    }

    private void recordMetrics(ProduceOutcome outcome, int bytes) {
        if (outcome instanceof ProduceOutcome.Appended appended && !appended.duplicate()) {
            metrics.appended(appended.lastOffset() - appended.baseOffset() + 1, bytes);
        }
    }

    /** Waits for the outcome; {@code Unknown} if it does not arrive in time. Blocks; call on a virtual thread. */
    static ProduceOutcome await(CompletableFuture<ProduceOutcome> outcome, ProduceOptions options) {
        try {
            return Timeouts.get(outcome, (long) options.timeoutMs() + GRACE_MS);
        } catch (TimeoutException late) {
            return new ProduceOutcome.Unknown(
                    Fault.OUTCOME_UNKNOWN, "No acknowledgement was received within " + options.timeoutMs() + " ms.");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return new ProduceOutcome.Unknown(
                    Fault.OUTCOME_UNKNOWN, "The node is shutting down; the outcome is unknown.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a produce request must return an outcome", bug.getCause());
        }
    }
}
