package io.jofka.node.transactions.coordinator;

import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.message.GroupRequest.EndTransaction;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.transactions.machine.TransactionAction.WriteMarkers;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes the markers of decided transactions to the leaders of their partitions, tells the coordinators of their groups,
 * and repeats that until all know the outcome or this node no longer coordinates the transaction. Thread-safe; never blocks.
 *
 * @param partitions writes markers to the leader of any partition
 */
record MarkerWriter(
        TransactionMarkers partitions,
        ConsumerGroups groups,
        MetadataImages images,
        TransactionMetrics metrics,
        MarkerWriter.DelayedRunner pause)
        implements TransactionKind.Markers {
    private static final int INITIAL_BACKOFF_MS = 20;
    private static final int MAX_BACKOFF_MS = 1_000;
    private static final int TIMEOUT_MS = 5_000;
    /**
     * Attempts after which a partition that is not in the metadata counts as deleted; before, this node may not know it
     * yet.
     */
    private static final int ATTEMPTS_WITHOUT_PARTITION = 8;

    /** Runs something on another thread after a pause. */
    @FunctionalInterface
    interface DelayedRunner {
        void thenRun(int ms, Runnable next);

        static DelayedRunner on(Executor threads) {
            return (ms, next) -> (ms == 0
                            ? threads
                            : CompletableFuture.delayedExecutor(ms, TimeUnit.MILLISECONDS, threads))
                    .execute(next);
        }
    }

    /** One transaction, until the last partition and group know its outcome. */
    private record PendingMarkers(
            WriteMarkers decided, Marker marker, ShardLog<?> log, AtomicInteger missing, Runnable done) {
        void written() {
            if (missing.decrementAndGet() == 0) {
                done.run();
            }
        }
    }

    /** @param log of the shard that decided the transaction */
    @Override
    public void write(WriteMarkers decided, ShardLog<?> log, Runnable done) {
        Runnable known = metrics.recordDecision(decided);
        Marker marker = new Marker(
                decided.producer().id(), decided.producer().epoch(), decided.number(), decided.commit(), log.epoch());
        // one more, so that a transaction without partitions ends too
        PendingMarkers ending = new PendingMarkers(
                decided,
                marker,
                log,
                new AtomicInteger(decided.partitions().size() + decided.groups().size() + 1),
                () -> {
                    known.run();
                    done.run();
                });
        decided.partitions().forEach(partition -> pause.thenRun(0, () -> write(ending, partition, 0)));
        decided.groups().forEach(group -> pause.thenRun(0, () -> end(ending, group, 0)));
        ending.written();
    }

    private void end(PendingMarkers ending, String group, int attempt) {
        if (ending.log().isOver()) {
            return;
        }
        WriteMarkers decided = ending.decided();
        EndTransaction end = new EndTransaction(group, decided.producer().id(), decided.number(), decided.commit());
        // retry after any failure, including an unreadable response
        var _ = groups.ask(end, TIMEOUT_MS).whenComplete((outcome, _) -> {
            if (outcome instanceof Outcome.Ok<?>) {
                ending.written();
            } else {
                retryWithBackoff(attempt, () -> end(ending, group, attempt + 1));
            }
        });
    }

    private void write(PendingMarkers ending, TopicPartition partition, int attempt) {
        if (ending.log().isOver()) {
            return;
        }
        Optional<PartitionImage> target = images.current().partition(partition);
        if (target.isEmpty()) {
            if (attempt >= ATTEMPTS_WITHOUT_PARTITION && images.contact() == MetadataImages.ControllerContact.CURRENT) {
                ending.written();
            } else {
                retryMarker(ending, partition, attempt);
            }
            return;
        }
        var _ = partitions
                .write(partition, target.get().leaderEpoch(), ending.marker(), TIMEOUT_MS)
                .whenComplete((outcome, _) -> {
                    if (outcome instanceof ProduceOutcome.Appended) {
                        metrics.markers.increment();
                        ending.written();
                    } else {
                        retryMarker(ending, partition, attempt);
                    }
                });
    }

    private void retryMarker(PendingMarkers ending, TopicPartition partition, int attempt) {
        metrics.repeatedMarkers.increment();
        retryWithBackoff(attempt, () -> write(ending, partition, attempt + 1));
    }

    private void retryWithBackoff(int attempt, Runnable next) {
        pause.thenRun(Math.min(MAX_BACKOFF_MS, INITIAL_BACKOFF_MS << Math.min(attempt, 10)), next);
    }
}
