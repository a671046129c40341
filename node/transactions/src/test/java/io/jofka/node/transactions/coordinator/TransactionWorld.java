package io.jofka.node.transactions.coordinator;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.coordinator.SimulatedShard;
import io.jofka.node.groups.coordinator.ClusterGroupTopics;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.coordinator.GroupKind;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionRecord;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.Verify;
import io.jofka.node.transactions.machine.TransactionResponse.Open;
import io.jofka.node.transactions.machine.TransactionSettings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The coordinator of transactions, that of a group, partitions, and a network that delays, repeats and loses messages. */
final class TransactionWorld implements MetadataImages {
    static final String GROUP = "g";
    static final int PARTITIONS = 4;

    private static final UUID TOPIC = new UUID(1, 1);
    private static final int TIMEOUT_MS = 400;

    final VirtualTime time = new VirtualTime();
    final Random random;
    /** What the coordinator of transactions has answered. */
    final List<Outcome<?>> outcomes = new ArrayList<>();

    final List<SimulatedPartition> partitions = new ArrayList<>();
    final SimulatedShard<TransactionRequest<?>, TransactionRecord> transactions;
    final SimulatedShard<GroupRequest<?>, GroupRecord> groups;
    /** Whether messages are lost and leaders move. */
    boolean faulty = true;

    private long lastProducerId = 100;

    TransactionWorld(long seed) {
        this.random = new Random(seed);
        for (int i = 0; i < PARTITIONS; i++) {
            partitions.add(new SimulatedPartition(time, random));
        }
        ClusterTopics topics =
                new ClusterGroupTopics(current(), CoordinatorConfig.defaults().configs());
        this.groups = new SimulatedShard<>(new GroupKind(CoordinatorConfig.defaults()), topics, time, random);
        MarkerWriter markers = new MarkerWriter(
                (partition, leaderEpoch, marker, _) -> mark(partition, leaderEpoch, marker),
                new EndOfGroups(),
                this,
                new TransactionMetrics(new SimpleMeterRegistry(), time.clock),
                time::after);
        this.transactions = new SimulatedShard<>(
                new TransactionKind(
                        TransactionSettings.DEFAULTS,
                        1_000,
                        markers,
                        () -> CompletableFuture.completedFuture(new Outcome.Ok<>(lastProducerId++)),
                        time.clock),
                topics,
                time,
                random);
    }

    static TopicPartition partition(int number) {
        return new TopicPartition(TOPIC, number);
    }

    private boolean chance(int percent) {
        return faulty && random.nextInt(100) < percent;
    }

    /** Calls another node; the caller gives up after some time, but the request may still arrive. */
    <A> CompletableFuture<A> call(Supplier<CompletableFuture<A>> request, A lost) {
        CompletableFuture<A> response = new CompletableFuture<>();
        time.after(TIMEOUT_MS, () -> response.complete(lost));
        boolean arrives = !chance(3);
        long delayMs = chance(3) ? TIMEOUT_MS + random.nextInt(8_000) : 1 + random.nextInt(8);
        boolean answered = !chance(3);
        if (arrives) {
            time.after(delayMs, () -> {
                var _ = request.get().thenAccept(result -> {
                    if (answered) {
                        time.after(1 + random.nextInt(8), () -> response.complete(result));
                    }
                });
            });
        }
        return response;
    }

    CompletableFuture<Outcome<?>> coordinator(TransactionRequest<?> request) {
        return call(
                () -> transactions.ask(request, chance(20)).whenComplete((outcome, _) -> outcomes.add(outcome)),
                new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, "no answer"));
    }

    private CompletableFuture<Response> admit(TransactionRequest<?> request) {
        return coordinator(request).thenApply(outcome -> switch (outcome) {
            case Outcome.Ok<?>(Open(long number)) -> new Response.Admitted(number);
            case Outcome.Rejected<?>(Fault fault, String detail, String _) ->
                new Response.Rejected(fault == Fault.OUTCOME_UNKNOWN ? Fault.COORDINATOR_NOT_AVAILABLE : fault, detail);
            case Outcome.Ok<?> other -> throw new AssertionError(other);
        });
    }

    CompletableFuture<ProduceOutcome> produce(
            String id, int partition, ProducerEpoch producer, int sequence, String text, boolean adds) {
        PartitionSet one = PartitionSet.of(List.of(partition(partition)));
        BatchHeader batch = header(0x10, producer, sequence);
        return call(
                () -> partitions
                        .get(partition)
                        .produce(
                                batch,
                                text,
                                () -> admit(
                                        adds
                                                ? new Add(id, producer, one, List.of())
                                                : new Verify(id, producer, one, List.of()))),
                new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "no answer"));
    }

    private static BatchHeader header(int attributes, ProducerEpoch producer, int sequence) {
        return new BatchHeader(
                0, 100, -1, (short) attributes, 0, 1_000, 2_000, producer.id(), producer.epoch(), sequence, 1);
    }

    private CompletableFuture<ProduceOutcome> mark(TopicPartition partition, int leaderEpoch, Marker marker) {
        SimulatedPartition to = partitions.get(partition.partition());
        ControlRecord content = new ControlRecord(
                marker.commit() ? ControlRecord.Outcome.COMMIT : ControlRecord.Outcome.ABORT,
                marker.coordinatorEpoch());
        BatchHeader batch = header(0x30, new ProducerEpoch(marker.producerId(), marker.producerEpoch()), -1);
        return call(
                () -> to.epoch() == leaderEpoch
                        ? to.mark(batch, content, marker.number())
                        : CompletableFuture.completedFuture(
                                new ProduceOutcome.Rejected(Fault.NOT_LEADER, "another epoch")),
                new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "no answer"));
    }

    /** As the Kafka face does it: first the coordinator of the transaction, then that of the group. */
    CompletableFuture<Outcome<?>> commitOffset(String id, ProducerEpoch producer, CommitOffsets commit, boolean adds) {
        OptionalInt epoch = OptionalInt.of(groups.epoch());
        List<String> group = List.of(GROUP);
        TransactionRequest<Open> request = adds
                ? new Add(id, producer, PartitionSet.NONE, group)
                : new Verify(id, producer, PartitionSet.NONE, group);
        return admit(request).thenCompose(response -> switch (response) {
            case Response.Admitted(long number) -> group(new CommitInTransaction(commit, producer.id(), number, epoch));
            case Response.Rejected(Fault fault, String detail) ->
                CompletableFuture.completedFuture(new Outcome.Rejected<>(fault, detail));
        });
    }

    CompletableFuture<Outcome<?>> group(GroupRequest<?> request) {
        return call(
                () -> groups.ask(request, chance(20)),
                new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, "no answer"));
    }

    /** What the coordinator of transactions needs of groups. */
    private final class EndOfGroups implements ConsumerGroups {
        @Override
        @SuppressWarnings("unchecked")
        public <A extends GroupResponse> CompletableFuture<Outcome<A>> ask(GroupRequest<A> request, int timeoutMs) {
            return group(request).thenApply(outcome -> (Outcome<A>) outcome);
        }

        @Override
        public CompletableFuture<Outcome<GroupResponse.Listing>> list(GroupRequest.ListGroups request, int timeoutMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Outcome<GroupResponse.Listing>> listHere(
                GroupRequest.ListGroups request, int timeoutMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public OptionalInt coordinatorEpoch(String group) {
            return OptionalInt.of(groups.epoch());
        }

        @Override
        public CompletableFuture<ShardLocation> coordinator(String group, int timeoutMs) {
            throw new UnsupportedOperationException();
        }
    }

    private record Snapshot(long index, Collection<TopicImage> topics) implements BareImage {}

    @Override
    public ClusterImage current() {
        List<PartitionImage> all = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) {
            int epoch = partitions.get(i).epoch();
            all.add(new PartitionImage(i, List.of(1, 2), List.of(1, 2), List.of(), 1, epoch, epoch));
        }
        return new Snapshot(1, List.of(new TopicImage("orders", TOPIC, false, all, Map.of(), 0, 0)));
    }

    @Override
    public boolean await(long index, int timeoutMs) {
        return true;
    }

    @Override
    public void onChange(Listener listener) {
        throw new UnsupportedOperationException();
    }
}
