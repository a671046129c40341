package io.jofka.node.transactions.rest;

import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.groups.coordinator.ClusterGroupTopics;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.coordinator.ClusterTransactions;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionAction;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionMachine;
import io.jofka.node.transactions.machine.TransactionRecord;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.ListIds;
import io.jofka.node.transactions.machine.TransactionRequest.MarkersWritten;
import io.jofka.node.transactions.machine.TransactionRequest.ProducerIds;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import io.jofka.node.transactions.machine.TransactionResponse.Open;
import io.jofka.node.transactions.machine.TransactionSettings;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** The coordinator of all transactions: the real machine on a log that commits at once, and markers that arrive at once. */
public final class MemoryTransactions implements ClusterTransactions {
    private final MetadataImages images;
    private TransactionMachine<CompletableFuture<Outcome<?>>> machine =
            new TransactionMachine<>(TransactionSettings.DEFAULTS, 0);
    private long nextProducerId = 5_000;

    public MemoryTransactions(MetadataImages images) {
        this.images = images;
        synchronized (this) {
            give(machine.start(now(), topics()));
        }
    }

    /** Forgets all transactional ids, as after a long time without transactions. */
    public synchronized void forget() {
        machine = new TransactionMachine<>(TransactionSettings.DEFAULTS, 0);
        give(machine.start(now(), topics()));
    }

    private static ClockReading now() {
        return ClockReading.of(System.currentTimeMillis());
    }

    private ClusterTopics topics() {
        return new ClusterGroupTopics(
                images.current(), CoordinatorConfig.defaults().configs());
    }

    private void give(Effects<CompletableFuture<Outcome<?>>, TransactionRecord> effects) {
        effects.replies().forEach(reply -> reply.ticket().complete(reply.outcome()));
        effects.actions().forEach(order -> {
            switch ((TransactionAction) order) {
                case TransactionAction.WriteMarkers write -> {
                    var _ = decide(new MarkersWritten(write.transactionalId(), write.number()));
                }
                case TransactionAction.ObtainProducerIds(int count) -> {
                    nextProducerId += count;
                    var _ = decide(new ProducerIds(LongStream.range(nextProducerId - count, nextProducerId)
                            .boxed()
                            .toList()));
                }
            }
        });
    }

    private CompletableFuture<Outcome<?>> decide(TransactionRequest<?> request) {
        CompletableFuture<Outcome<?>> response = new CompletableFuture<>();
        give(machine.decide(response, request, now(), topics()));
        return response;
    }

    @Override
    @SuppressWarnings("unchecked") // the machine gives the answer that the request names
    public synchronized <A extends TransactionResponse> CompletableFuture<Outcome<A>> ask(
            TransactionRequest<A> request, int timeoutMs) {
        return decide(request).thenApply(outcome -> (Outcome<A>) outcome);
    }

    @Override
    public CompletableFuture<Outcome<Listing>> list(TransactionFilter filter, int timeoutMs) {
        return ask(new ListIds(), timeoutMs)
                .thenApply(outcome -> outcome instanceof Outcome.Ok<Listing>(Listing all)
                        ? new Outcome.Ok<>(new Listing(
                                all.heads().stream().filter(filter::matches).toList()))
                        : outcome);
    }

    @Override
    public CompletableFuture<Response> admit(String group, Producer producer) {
        return admit(PartitionSet.NONE, List.of(group), producer);
    }

    /** Adds a partition to the open transaction, as its leader would. */
    public CompletableFuture<Response> admit(TopicPartition partition, Producer producer) {
        return admit(PartitionSet.of(List.of(partition)), List.of(), producer);
    }

    private CompletableFuture<Response> admit(PartitionSet partitions, List<String> groups, Producer producer) {
        ProducerEpoch owner = new ProducerEpoch(producer.producerId(), producer.epoch());
        return ask(new Add(producer.transactionalId(), owner, partitions, groups), 1)
                .thenApply(outcome -> switch (outcome) {
                    case Outcome.Ok<Open>(Open(long number)) -> new Response.Admitted(number);
                    case Outcome.Rejected<Open> rejected -> new Response.Rejected(rejected.fault(), rejected.detail());
                });
    }

    @Override
    public OptionalInt coordinator(String transactionalId) {
        return OptionalInt.of(1);
    }
}
