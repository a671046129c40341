package io.jofka.node.broker.replica;

import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.partition.ProducerEntry;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.LogIntegrity.OpenTransactionsAt;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Repairs the damaged logs of this node from the other replicas, while they lead or follow. Attempts that fail are
 * repeated after growing pauses. One thread calls {@link #repairDamaged}; the other methods are thread-safe.
 */
final class Repairs implements LeaderOpener.Repair {
    private static final System.Logger LOG = System.getLogger(Repairs.class.getName());
    private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Pause(long nanos, long endNanos) {}

    private record Acceptance(CompletableFuture<List<DamagedRange>> done, Optional<OpenTransactionsAt> open) {}

    private final ReplicaCopies copies;
    private final Clock clock;
    private final Map<TopicPartition, Pause> pauses = new HashMap<>();
    /** Losses that an operator has accepted, until the next attempt on that log. */
    private final Map<TopicPartition, Acceptance> accepted = new ConcurrentHashMap<>();

    private final Set<TopicPartition> longerElsewhere = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    Repairs(ReplicaCopies copies, Clock clock) {
        this.copies = copies;
        this.clock = clock;
    }

    /** Makes one attempt on each log that needs it. */
    void repairDamaged(Stream<MaintainedLog> logs) {
        List<MaintainedLog> damaged =
                logs.filter(one -> one.log().integrity().needsRepair()).toList();
        pauses.keySet().retainAll(damaged.stream().map(MaintainedLog::partition).collect(Collectors.toSet()));
        for (MaintainedLog one : damaged) {
            Pause pause = pauses.get(one.partition());
            if (pause == null || clock.nanos() - pause.endNanos() >= 0 || accepted.containsKey(one.partition())) {
                one.maintain().accept(log -> {
                    if (attempt(one.partition(), log, one.isClosing())) {
                        pauses.remove(one.partition());
                    } else {
                        long nanos = pause == null ? MIN_BACKOFF_NANOS : Math.min(MAX_BACKOFF_NANOS, 2 * pause.nanos());
                        pauses.put(one.partition(), new Pause(nanos, clock.nanos() + nanos));
                    }
                });
            }
        }
    }

    @Override
    public boolean run(TopicPartition partition, Log log) {
        return attempt(partition, log, () -> false);
    }

    /**
     * Lets the next attempt on the log give up the records that it cannot get. Completes with their offsets; completing
     * it otherwise withdraws the acceptance.
     *
     * @param open what a running leader knows; empty if the log cannot be opened
     */
    CompletableFuture<List<DamagedRange>> acceptLoss(TopicPartition partition, Optional<OpenTransactionsAt> open) {
        Acceptance acceptance =
                accepted.computeIfAbsent(partition, _ -> new Acceptance(new CompletableFuture<>(), open));
        var _ = acceptance.done().whenComplete((_, _) -> accepted.remove(partition, acceptance));
        return acceptance.done();
    }

    private boolean attempt(TopicPartition partition, Log log, BooleanSupplier isClosing) {
        LogIntegrity integrity = log.integrity();
        Acceptance given = accepted.get(partition);
        CompletableFuture<List<DamagedRange>> acceptance = given == null ? null : given.done();
        Optional<DamagedRange> missingEnd = integrity.missingEnd();
        longerElsewhere.remove(partition);
        if (missingEnd.isPresent() && acceptance == null) {
            long offset = missingEnd.get().fromOffset();
            if (copies.sources(partition, false).stream()
                    .anyMatch(other -> other.copy(offset)
                            .filter(copy -> copy.availableFrom() != Long.MAX_VALUE)
                            .isPresent())) {
                longerElsewhere.add(partition);
            }
            return false;
        }
        List<DamagedRange> givenUp = new ArrayList<>();
        Exception failure = new IllegalStateException(
                "the repair was interrupted, or a running replica did not answer; try again, and stop replicas of a version without repair first");
        try {
            integrity.acceptMissingEnd().ifPresent(givenUp::add);
            givenUp.addAll(
                    0,
                    integrity.repair(
                            copies.sources(partition, acceptance == null),
                            acceptance != null,
                            given == null
                                    ? OpenTransactionsAt.START
                                    : given.open().orElseGet(() -> openTransactions(log)),
                            () -> stopped || isClosing.getAsBoolean()));
        } catch (StorageFailure e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The repair of {0} failed and will be repeated: {1}",
                    partition,
                    e.getMessage());
            failure = e;
        }
        if (acceptance != null) {
            List<DamagedRange> left = integrity.damage();
            givenUp.removeIf(range -> left.stream()
                    .anyMatch(one -> one.fromOffset() < range.toOffset() && range.fromOffset() < one.toOffset()));
            // what is given up must be named, even if more damage has turned up
            if (givenUp.isEmpty() && (integrity.needsRepair() || failure instanceof StorageFailure)) {
                acceptance.completeExceptionally(failure);
            } else {
                acceptance.complete(givenUp);
            }
        }
        return !integrity.needsRepair() && integrity.missingEnd().isEmpty();
    }

    private static OpenTransactionsAt openTransactions(Log log) {
        return log.latestSnapshot()
                .flatMap(stored -> ProducerSnapshot.decode(stored.bytes(), stored.offset(), Integer.MAX_VALUE)
                        .map(state -> openTransactions(state, stored.offset())))
                .orElse(OpenTransactionsAt.START);
    }

    static OpenTransactionsAt openTransactions(ProducerState state, long offset) {
        return new OpenTransactionsAt(
                offset,
                state.entries().stream()
                        .filter(entry -> entry.openTransactionStart() >= 0)
                        .collect(Collectors.toMap(ProducerEntry::producerId, ProducerEntry::openTransactionStart)));
    }

    /** Whether the last attempt to lead with this log found its missing end on another replica. */
    boolean isLongerElsewhere(TopicPartition partition) {
        return longerElsewhere.contains(partition);
    }

    /** Ends a running repair. */
    void stop() {
        stopped = true;
    }
}
