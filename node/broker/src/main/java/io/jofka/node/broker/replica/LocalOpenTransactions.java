package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.OpenTransactions;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.broker.replica.PartitionLookup.Found;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.partition.ProducerEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds open transactions in the producer state of the partitions that this node leads. */
record LocalOpenTransactions(PartitionLookup partitions, Supplier<List<LeaderReplica>> leaders, Clock clock)
        implements OpenTransactions {
    @Override
    public CompletableFuture<List<OpenTransaction>> idleFor(long ms) {
        return all(LocalOpenTransactions::mayHaveOpenTransactions, (_, _) -> true)
                .thenApply(
                        open -> open.stream().filter(one -> one.idleMs() >= ms).toList());
    }

    @Override
    public CompletableFuture<List<OpenTransaction>> inherited() {
        return all(
                leader -> mayHaveOpenTransactions(leader)
                        && leader.offsets().lastStableOffset()
                                < leader.inherited().end(),
                (leader, producer) ->
                        producer.openTransactionStart() < leader.inherited().end());
    }

    private CompletableFuture<List<OpenTransaction>> all(
            Predicate<LeaderReplica> where, BiPredicate<LeaderReplica, ProducerEntry> which) {
        List<CompletableFuture<List<OpenTransaction>>> asked = leaders.get().stream()
                .filter(where)
                .map(leader -> open(
                        leader,
                        owner -> owner.machine().producers().entries().stream()
                                .filter(producer -> which.test(leader, producer))))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(_ -> asked.stream()
                        .flatMap(found -> found.resultNow().stream())
                        .toList());
    }

    /** Only an open transaction keeps the last stable offset below the high watermark for long. Those of a copy belong to its source. */
    private static boolean mayHaveOpenTransactions(LeaderReplica leader) {
        PartitionOffsets offsets = leader.offsets();
        return offsets.lastStableOffset() < offsets.highWatermark() && !CopyEpochs.isCopy(offsets.leaderEpoch());
    }

    @Override
    public CompletableFuture<Optional<OpenTransaction>> find(TopicPartition partition, long producerId) {
        return partitions.find(partition) instanceof Found.Here here
                ? open(
                                here.leader(),
                                owner -> Stream.ofNullable(
                                        owner.machine().producers().entry(producerId)))
                        .thenApply(found -> found.stream().findFirst())
                : CompletableFuture.completedFuture(Optional.empty());
    }

    private CompletableFuture<List<OpenTransaction>> open(
            LeaderReplica leader, Function<LeaderExecutor, Stream<ProducerEntry>> producers) {
        return leader.query(owner -> producers
                        .apply(owner)
                        .filter(one -> one.openTransactionStart() >= 0)
                        .map(one -> new OpenTransaction(
                                leader.partition(),
                                one.producerId(),
                                one.epoch(),
                                one.openTransactionStart(),
                                one.lastOffset(),
                                one.coordinatorEpoch(),
                                clock.wallMs() - one.lastSeenMs()))
                        .toList())
                .exceptionally(_ -> List.of());
    }

    @Override
    public CompletableFuture<ProduceOutcome> end(OpenTransaction seen, Marker marker, int timeoutMs) {
        return partitions.find(seen.partition()) instanceof Found.Here here
                ? LocalTransactionMarkers.write(here.leader(), marker, seen.lastOffset(), timeoutMs, clock)
                : CompletableFuture.completedFuture(new ProduceOutcome.Rejected(
                        Fault.NOT_LEADER, "This node does not lead the partition any more."));
    }
}
