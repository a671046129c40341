package io.jofka.node.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.groups.coordinator.ClusterGroupTopics;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionAction;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionMachine;
import io.jofka.node.transactions.machine.TransactionRecord;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.ListIds;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import io.jofka.node.transactions.machine.TransactionResponse.Open;
import io.jofka.node.transactions.machine.TransactionSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Transactions of one node without partitions: markers are written immediately. */
final class FakeTransactions implements TransactionalProducers {
    private static final ClockReading NOW = ClockReading.of(1_000_000);

    private final TransactionMachine<CompletableFuture<Outcome<?>>> machine =
            new TransactionMachine<>(TransactionSettings.DEFAULTS, 0);
    /** If set, the answer to the next request. */
    final AtomicReference<@Nullable Outcome<?>> next = new AtomicReference<>();

    private final FakeCluster cluster;
    private long nextId = 500;

    FakeTransactions(FakeCluster cluster) {
        this.cluster = cluster;
    }

    private void take(Effects<CompletableFuture<Outcome<?>>, TransactionRecord> effects) {
        effects.replies().forEach(reply -> reply.ticket().complete(reply.outcome()));
        effects.actions().forEach(order -> {
            TransactionRequest<?> result = switch ((TransactionAction) order) {
                case TransactionAction.WriteMarkers write ->
                    new TransactionRequest.MarkersWritten(write.transactionalId(), write.number());
                case TransactionAction.ObtainProducerIds _ -> new TransactionRequest.ProducerIds(List.of(nextId++));
            };
            var _ = send(result);
        });
    }

    private CompletableFuture<Outcome<?>> send(TransactionRequest<?> request) {
        CompletableFuture<Outcome<?>> response = new CompletableFuture<>();
        ClusterTopics topics = new ClusterGroupTopics(
                cluster.current(), CoordinatorConfig.defaults().configs());
        take(machine.decide(response, request, NOW, topics));
        return response;
    }

    @Override
    @SuppressWarnings("unchecked")
    public synchronized <A extends TransactionResponse> CompletableFuture<Outcome<A>> ask(
            TransactionRequest<A> request, int timeoutMs) {
        Outcome<?> planned = next.getAndSet(null);
        if (planned != null) {
            return CompletableFuture.completedFuture((Outcome<A>) planned);
        }
        return send(request).thenApply(outcome -> (Outcome<A>) outcome);
    }

    @Override
    public CompletableFuture<Response> admit(String group, Producer producer) {
        ProducerEpoch owner = new ProducerEpoch(producer.producerId(), producer.epoch());
        return ask(new Add(producer.transactionalId(), owner, PartitionSet.NONE, List.of(group)), 1_000)
                .thenApply(outcome -> switch (outcome) {
                    case Outcome.Ok<Open>(Open(long number)) -> new Response.Admitted(number);
                    case Outcome.Rejected<Open>(Fault fault, String detail, String _) ->
                        new Response.Rejected(fault, detail);
                });
    }

    @Override
    public CompletableFuture<Outcome<Listing>> listHere(TransactionFilter filter, int timeoutMs) {
        return ask(new ListIds(), timeoutMs);
    }

    @Override
    public CompletableFuture<ShardLocation> coordinator(String transactionalId, int timeoutMs) {
        return CompletableFuture.completedFuture(new ShardLocation.At(FakeCluster.NODE));
    }

    @Override
    public CompletableFuture<ProduceOutcome> endHanging(TopicPartition partition, Marker marker, int timeoutMs) {
        return CompletableFuture.completedFuture(new ProduceOutcome.Appended(-1, -1, -1, -1, true));
    }
}
