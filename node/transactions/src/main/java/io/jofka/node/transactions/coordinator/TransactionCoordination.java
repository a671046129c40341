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
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRecord;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.FindOpen;
import io.jofka.node.transactions.machine.TransactionRequest.ListIds;
import io.jofka.node.transactions.machine.TransactionRequest.Verify;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Found;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import io.jofka.node.transactions.machine.TransactionResponse.Open;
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
    private static final Set<Fault> NON_RETRIABLE_FAULTS = EnumSet.of(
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
                            : calls.writeMarker(leader, partition, leaderEpoch, marker, timeoutMs);
                },
                groups.coordinators(),
                images,
                metrics,
                MarkerWriter.DelayedRunner.on(threads));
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
                new PeriodicCheck(HangingTransactions.PERIOD_S, threads, hanging::detect),
                new PeriodicCheck(LostMarkers.PERIOD_S, threads, lostMarkers::repair));
        this.holds = new MarkerHolds(context.platform(), gate, ofCluster());
        metrics.registerGauges(shards.localCoordinators()::stats, hanging::count);
        calls.serve(this::admitHere, this::admitHere, leaders, this, search::findHere);
        broker.setTransactionAdmission(
                (partition, producer) -> metrics.timed(metrics.admission, admit(partition, producer)));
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
    public <A extends TransactionResponse> CompletableFuture<Outcome<A>> ask(
            TransactionRequest<A> request, int timeoutMs) {
        Optional<ShardedTopic.Shard> shard = shards.shard(request.transactionalId());
        if (shard.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new Outcome.Rejected<>(Fault.NOT_COORDINATOR, "This node does not coordinate the transaction."));
        }
        CompletableFuture<Outcome<A>> response = shards.localCoordinators()
                .ask(shard.get().id(), request, timeoutMs)
                .thenApply(outcome -> retriableIfIsolated((Outcome<A>) outcome, images.contact()));
        return request instanceof TransactionRequest.End ? metrics.timed(metrics.decision, response) : response;
    }

    /**
     * Makes a fatal rejection retriable while this node may be isolated. Rejections need no append, so a stale
     * coordinator could reject the newest producer, which would then stop permanently.
     */
    static <A> Outcome<A> retriableIfIsolated(Outcome<A> outcome, MetadataImages.ControllerContact contact) {
        return contact != MetadataImages.ControllerContact.CURRENT
                        && outcome instanceof Outcome.Rejected<A> rejected
                        && NON_RETRIABLE_FAULTS.contains(rejected.fault())
                ? new Outcome.Rejected<>(
                        Fault.COORDINATOR_NOT_AVAILABLE, "Another node may coordinate the transaction now.")
                : outcome;
    }

    @Override
    public CompletableFuture<Outcome<Listing>> listHere(TransactionFilter filter, int timeoutMs) {
        return TransactionListings.merged(shards.localCoordinators().askAll(new ListIds(), timeoutMs), filter);
    }

    /** All transactional ids of the cluster, for edges whose clients connect to any node. */
    public ClusterTransactions ofCluster() {
        return new RoutedTransactions(self, shards, router, this, calls, clock);
    }

    @SuppressWarnings("unchecked") // a machine returns the answer type of the request
    private CompletableFuture<Outcome<Found>> findHere(TopicPartition shard, FindOpen request, int timeoutMs) {
        return shards.localCoordinators().ask(shard, request, timeoutMs).thenApply(outcome -> (Outcome<Found>) outcome);
    }

    @Override
    public CompletableFuture<ProduceOutcome> endHanging(TopicPartition partition, Marker marker, int timeoutMs) {
        return hanging.end(partition, marker, timeoutMs);
    }

    @Override
    public CompletableFuture<ShardLocation> coordinator(String transactionalId, int timeoutMs) {
        return shards.locate(transactionalId, timeoutMs);
    }

    private static CompletableFuture<TransactionAdmission.Response> noCoordinator() {
        return CompletableFuture.completedFuture(new TransactionAdmission.Response.Rejected(
                Fault.COORDINATOR_NOT_AVAILABLE, "The transaction has no coordinator at the moment."));
    }

    @Override
    public CompletableFuture<TransactionAdmission.Response> admit(
            String group, TransactionAdmission.Producer producer) {
        int coordinator = shards.coordinator(producer.transactionalId());
        return coordinator < 0
                ? noCoordinator()
                : coordinator == self ? admitHere(group, producer) : calls.admitGroup(coordinator, group, producer);
    }

    /** Asks the coordinator, wherever it is, for a partition that this node leads. */
    private CompletableFuture<TransactionAdmission.Response> admit(
            TopicPartition partition, TransactionAdmission.Producer producer) {
        int coordinator = shards.coordinator(producer.transactionalId());
        return coordinator < 0
                ? noCoordinator()
                : coordinator == self ? admitHere(partition, producer) : calls.admit(coordinator, partition, producer);
    }

    private CompletableFuture<TransactionAdmission.Response> admitHere(
            TopicPartition partition, TransactionAdmission.Producer producer) {
        return admitHere(PartitionSet.of(List.of(partition)), List.of(), producer);
    }

    private CompletableFuture<TransactionAdmission.Response> admitHere(
            String group, TransactionAdmission.Producer producer) {
        return admitHere(PartitionSet.NONE, List.of(group), producer);
    }

    private CompletableFuture<TransactionAdmission.Response> admitHere(
            PartitionSet partitions, List<String> groups, TransactionAdmission.Producer producer) {
        ProducerEpoch owner = new ProducerEpoch(producer.producerId(), producer.epoch());
        TransactionRequest<Open> request = producer.adds()
                ? new Add(producer.transactionalId(), owner, partitions, groups)
                : new Verify(producer.transactionalId(), owner, partitions, groups);
        return ask(request, ADMIT_MS).thenApply(outcome -> switch (outcome) {
            case Outcome.Ok<Open>(Open(long number)) -> new TransactionAdmission.Response.Admitted(number);
            case Outcome.Rejected<Open>(Fault fault, String detail, String _) ->
                // whatever happened, the request can be repeated
                new TransactionAdmission.Response.Rejected(
                        fault == Fault.OUTCOME_UNKNOWN ? Fault.COORDINATOR_NOT_AVAILABLE : fault, detail);
        });
    }

    @Override
    public void close() {
        checks.forEach(PeriodicCheck::close);
        shards.close();
    }
}
