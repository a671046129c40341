package io.jofka.node.transactions.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.broker.replica.Broker;
import io.jofka.node.common.Clock;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.coordinator.ShardRouter;
import io.jofka.node.coordinator.ShardedTopic;
import io.jofka.node.groups.Groups;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionAnswer;
import io.jofka.node.transactions.machine.TransactionAnswer.Found;
import io.jofka.node.transactions.machine.TransactionAnswer.Listing;
import io.jofka.node.transactions.machine.TransactionAnswer.Open;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRecord;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.FindOpen;
import io.jofka.node.transactions.machine.TransactionRequest.ListIds;
import io.jofka.node.transactions.machine.TransactionRequest.Verify;
import io.jofka.node.transactions.machine.TransactionSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * This node's part in transactions: coordinates those of its shards, and lets the partitions that it leads ask the
 * coordinators on all nodes. Thread-safe.
 */
public final class TransactionCoordination implements TransactionalProducers, AutoCloseable {
    private static final int ADMIT_MS = 2_000;
    /** After these, a producer does not repeat its request. */
    private static final Set<Fault> FINAL = EnumSet.of(
            Fault.FENCED_TRANSACTIONAL_ID,
            Fault.INVALID_PRODUCER_ID_MAPPING,
            Fault.INVALID_TXN_STATE,
            Fault.TRANSACTION_ABORTABLE,
            Fault.TRANSACTIONAL_ID_NOT_FOUND);

    private final int self;
    private final Clock clock;
    private final MetadataImages images;
    private final TransactionCalls calls;
    private final ShardedTopic<TransactionRequest<?>, TransactionRecord> shards;
    private final ShardRouter<TransactionRequest<?>> router;
    private final TransactionMetrics metrics;
    private final HangingTransactions hanging;
    private final MarkerHolds holds;
    private final List<PeriodicCheck> checks;
    private final Executor threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("jofka-transactions-", 0).factory());

    public TransactionCoordination(FeatureContext context, Groups groups, TransactionSettings settings) {
        NodeContext node = context.platform().node();
        Broker broker = context.broker();
        this.self = node.nodeId();
        this.clock = node.clock();
        this.images = context.platform().images();
        this.calls = new TransactionCalls(context.platform().net());
        this.metrics = new TransactionMetrics(node.metrics(), node.clock());
        TransactionMarkers leaders = broker.markers();
        MarkerWriter markers = new MarkerWriter(
                (partition, leaderEpoch, marker, timeoutMs) -> {
                    int leader = images.current()
                            .partition(partition)
                            .map(PartitionImage::leader)
                            .orElse(-1);
                    return leader == self
                            ? leaders.write(partition, leaderEpoch, marker, timeoutMs)
                            : calls.mark(leader, partition, leaderEpoch, marker, timeoutMs);
                },
                groups.coordinators(),
                images,
                metrics,
                MarkerWriter.Pause.on(threads));
        MarkerGate gate = new MarkerGate(markers, markers.pause());
        TransactionKind kind =
                new TransactionKind(settings, groups.config().maxWaiting(), gate, broker.producerIds(), node.clock());
        this.shards = context.shardedTopic(kind, groups.config().shards());
        this.router = shards.router((leader, _, request, timeoutMs) -> leader == self
                ? ask(request, timeoutMs).thenApply(outcome -> outcome)
                : calls.ask(leader, request, timeoutMs));
        TransactionSearch search = new TransactionSearch(self, shards.topic(), images, calls, this::findHere);
        this.hanging = new HangingTransactions(
                broker.openTransactions(),
                search::find,
                topicId -> images.current().topic(topicId).map(TopicImage::name).orElse(topicId.toString()),
                node.events(),
                settings.maxTimeoutMs() + TimeUnit.MINUTES.toMillis(1));
        LostMarkers lostMarkers = new LostMarkers(broker.openTransactions(), search::find, node.events());
        this.checks = List.of(
                new PeriodicCheck(
                        HangingTransactions.PERIOD_S,
                        threads,
                        () -> CompletableFuture.runAsync(gate::forgetMoved, threads)),
                new PeriodicCheck(HangingTransactions.PERIOD_S, threads, hanging::look),
                new PeriodicCheck(LostMarkers.PERIOD_S, threads, lostMarkers::look));
        this.holds = new MarkerHolds(context.platform(), gate, ofCluster());
        metrics.watch(shards.here()::stats, hanging::count);
        calls.serve(this::admitHere, this::admitHere, leaders, this, search::findHere);
        broker.admitting((partition, producer) -> metrics.timed(metrics.admission, admit(partition, producer)));
    }

    public MarkerHolds holds() {
        return holds;
    }

    /** Starts to coordinate the shards that this node leads. */
    public void start() {
        router.start();
        checks.forEach(PeriodicCheck::start);
    }

    @Override
    @SuppressWarnings("unchecked") // a machine returns the answer type of the request
    public <A extends TransactionAnswer> CompletableFuture<Outcome<A>> ask(
            TransactionRequest<A> request, int timeoutMs) {
        Optional<ShardedTopic.Shard> shard = shards.shard(request.transactionalId());
        if (shard.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new Outcome.Refused<>(Fault.NOT_COORDINATOR, "This node does not coordinate the transaction."));
        }
        CompletableFuture<Outcome<A>> answer = shards.here()
                .ask(shard.get().id(), request, timeoutMs)
                .thenApply(outcome -> certain((Outcome<A>) outcome, images.contact()));
        return request instanceof TransactionRequest.End ? metrics.timed(metrics.decision, answer) : answer;
    }

    /**
     * Nothing is appended for a rejection, so a former coordinator that is cut off could still give one: to the newest
     * owner, whom it does not know, and who would stop for good.
     */
    static <A> Outcome<A> certain(Outcome<A> outcome, MetadataImages.ControllerContact contact) {
        return contact != MetadataImages.ControllerContact.CURRENT
                        && outcome instanceof Outcome.Refused<A> refused
                        && FINAL.contains(refused.fault())
                ? new Outcome.Refused<>(
                        Fault.COORDINATOR_NOT_AVAILABLE, "Another node may coordinate the transaction now.")
                : outcome;
    }

    @Override
    public CompletableFuture<Outcome<Listing>> listHere(TransactionFilter filter, int timeoutMs) {
        return TransactionListings.merged(shards.here().askAll(new ListIds(), timeoutMs), filter);
    }

    /** All transactional ids of the cluster, for edges whose clients connect to any node. */
    public ClusterTransactions ofCluster() {
        return new RoutedTransactions(self, shards, router, this, calls, clock);
    }

    @SuppressWarnings("unchecked") // a machine returns the answer type of the request
    private CompletableFuture<Outcome<Found>> findHere(TopicPartition shard, FindOpen request, int timeoutMs) {
        return shards.here().ask(shard, request, timeoutMs).thenApply(outcome -> (Outcome<Found>) outcome);
    }

    @Override
    public CompletableFuture<ProduceOutcome> endHanging(TopicPartition partition, Marker marker, int timeoutMs) {
        return hanging.end(partition, marker, timeoutMs);
    }

    @Override
    public CompletableFuture<ShardLocation> coordinator(String transactionalId, int timeoutMs) {
        return shards.locate(transactionalId, timeoutMs);
    }

    private static CompletableFuture<TransactionAdmission.Answer> unknown() {
        return CompletableFuture.completedFuture(new TransactionAdmission.Answer.Refused(
                Fault.COORDINATOR_NOT_AVAILABLE, "The transaction has no coordinator at the moment."));
    }

    @Override
    public CompletableFuture<TransactionAdmission.Answer> admit(String group, TransactionAdmission.Producer producer) {
        int coordinator = shards.coordinator(producer.transactionalId());
        return coordinator < 0
                ? unknown()
                : coordinator == self ? admitHere(group, producer) : calls.admitGroup(coordinator, group, producer);
    }

    /** Asks the coordinator, wherever it is, for a partition that this node leads. */
    private CompletableFuture<TransactionAdmission.Answer> admit(
            TopicPartition partition, TransactionAdmission.Producer producer) {
        int coordinator = shards.coordinator(producer.transactionalId());
        return coordinator < 0
                ? unknown()
                : coordinator == self ? admitHere(partition, producer) : calls.admit(coordinator, partition, producer);
    }

    private CompletableFuture<TransactionAdmission.Answer> admitHere(
            TopicPartition partition, TransactionAdmission.Producer producer) {
        return admitHere(PartitionSet.of(List.of(partition)), List.of(), producer);
    }

    private CompletableFuture<TransactionAdmission.Answer> admitHere(
            String group, TransactionAdmission.Producer producer) {
        return admitHere(PartitionSet.NONE, List.of(group), producer);
    }

    private CompletableFuture<TransactionAdmission.Answer> admitHere(
            PartitionSet partitions, List<String> groups, TransactionAdmission.Producer producer) {
        ProducerEpoch owner = new ProducerEpoch(producer.producerId(), producer.epoch());
        TransactionRequest<Open> request = producer.adds()
                ? new Add(producer.transactionalId(), owner, partitions, groups)
                : new Verify(producer.transactionalId(), owner, partitions, groups);
        return ask(request, ADMIT_MS).thenApply(outcome -> switch (outcome) {
            case Outcome.Ok<Open>(Open(long number)) -> new TransactionAdmission.Answer.Admitted(number);
            case Outcome.Refused<Open>(Fault fault, String detail, String _) ->
                // whatever happened, the request can be repeated
                new TransactionAdmission.Answer.Refused(
                        fault == Fault.OUTCOME_UNKNOWN ? Fault.COORDINATOR_NOT_AVAILABLE : fault, detail);
        });
    }

    @Override
    public void close() {
        checks.forEach(PeriodicCheck::close);
        shards.close();
    }
}
