package io.jofka.node.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.TopicImage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Topic administration on a {@link FakeCluster}, at once. */
public final class FakeAdmin implements TopicAdmin, ClusterAdmin, ProducerIds, ReplicaDescriptions {
    /** A node that is stopped and empty. */
    public static final int GONE = 8;

    private final FakeCluster cluster;
    public final List<ConfigChange> altered = new CopyOnWriteArrayList<>();
    final List<ProducerEntry> producers = new CopyOnWriteArrayList<>();
    public final List<Move> moved = new CopyOnWriteArrayList<>();
    private final AtomicLong nextProducerId = new AtomicLong(1000);

    FakeAdmin(FakeCluster cluster) {
        this.cluster = cluster;
    }

    private static <I, T> CompletableFuture<AdminResult<T>> each(List<I> items, Function<I, Outcome<T>> step) {
        return CompletableFuture.completedFuture(
                new AdminResult<>(1, items.stream().map(step).toList()));
    }

    private static <T> Outcome<T> rejected(Fault fault) {
        return new Outcome.Rejected<>(fault, "refused by the test: " + fault, "/name");
    }

    @Override
    public CompletableFuture<AdminResult<CreatedTopic>> createTopics(
            List<TopicSpec> topics, boolean validateOnly, int timeoutMs) {
        return each(topics, spec -> {
            if (cluster.current().topic(spec.name()).isPresent()) {
                return rejected(Fault.TOPIC_ALREADY_EXISTS);
            }
            if (spec.configs().containsKey("no.such.config")) {
                return rejected(Fault.INVALID_CONFIG);
            }
            int partitions = spec.partitions() > 0 ? spec.partitions() : 1;
            if (partitions > 1000) {
                return rejected(Fault.POLICY_VIOLATION);
            }
            TopicImage made = cluster.add(spec.name(), partitions, spec.configs());
            if (validateOnly) {
                cluster.remove(spec.name());
            }
            return new Outcome.Ok<>(new CreatedTopic(spec.name(), made.id(), partitions, 1, spec.configs()));
        });
    }

    @Override
    public CompletableFuture<AdminResult<RemovedTopic>> deleteTopics(
            List<TopicKey> topics, boolean validateOnly, int timeoutMs) {
        return each(topics, ref -> {
            Optional<TopicImage> known = ref.name()
                    .flatMap(name -> cluster.current().topic(name))
                    .or(() -> ref.id().flatMap(id -> cluster.current().topic(id)));
            if (known.isEmpty()) {
                return rejected(ref.name().isPresent() ? Fault.UNKNOWN_TOPIC_OR_PARTITION : Fault.UNKNOWN_TOPIC_ID);
            }
            cluster.remove(known.get().name());
            return new Outcome.Ok<>(
                    new RemovedTopic(known.get().name(), known.get().id()));
        });
    }

    @Override
    public CompletableFuture<AdminResult<ExpandedTopic>> createPartitions(
            List<PartitionIncrease> growths, boolean validateOnly, int timeoutMs) {
        return each(growths, growth -> {
            Optional<TopicImage> known = cluster.current().topic(growth.topic());
            if (known.isEmpty()) {
                return rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION);
            }
            if (growth.totalPartitions() <= known.get().partitions().size() || growth.totalPartitions() > 1000) {
                return rejected(Fault.INVALID_PARTITIONS);
            }
            cluster.add(growth.topic(), growth.totalPartitions(), known.get().configs());
            return new Outcome.Ok<>(new ExpandedTopic(growth.topic(), growth.totalPartitions()));
        });
    }

    @Override
    public CompletableFuture<AdminResult<AlteredResource>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        altered.addAll(changes);
        return each(
                changes,
                change -> change.ops().stream().anyMatch(op -> op.key().equals("no.such.config"))
                        ? rejected(Fault.INVALID_CONFIG)
                        : new Outcome.Ok<>(new AlteredResource(change.name())));
    }

    @Override
    public CompletableFuture<Outcome<Long>> next() {
        return CompletableFuture.completedFuture(new Outcome.Ok<>(nextProducerId.getAndIncrement()));
    }

    @Override
    public Optional<Replica> replica(TopicPartition partition) {
        return replicas().stream()
                .filter(replica -> replica.partition().equals(partition))
                .findFirst();
    }

    @Override
    public List<Replica> replicas() {
        return cluster.current().topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new Replica(
                                new TopicPartition(topic.id(), partition.partition()),
                                new PartitionOffsets(0, 5, 5, 5, 0),
                                5,
                                321,
                                List.of(),
                                "")))
                .toList();
    }

    @Override
    public List<LogDirectory> directories() {
        return List.of(new LogDirectory(Path.of("data"), true, "", 1000, 500));
    }

    @Override
    public List<ProducerEntry> producers(TopicPartition partition) {
        return producers;
    }

    @Override
    public List<Optional<LeaderDescription>> describeLeaders(List<TopicPartition> partitions) {
        return partitions.stream().map(p -> Optional.<LeaderDescription>empty()).toList();
    }

    @Override
    public CompletableFuture<Optional<LogEnd>> logEnd(int node, TopicPartition partition) {
        return CompletableFuture.completedFuture(Optional.of(new LogEnd(0, 5, 0, 5)));
    }

    private boolean exists(PartitionRef place) {
        return cluster.current()
                .topic(place.topic())
                .filter(t -> place.partition() >= 0
                        && place.partition() < t.partitions().size())
                .isPresent();
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> electLeaders(
            Election kind, List<ElectionRequest> ballots, boolean validateOnly, int timeoutMs) {
        return each(
                ballots,
                ballot -> rejected(
                        exists(ballot.partitionRef()) ? Fault.ELECTION_NOT_NEEDED : Fault.UNKNOWN_TOPIC_OR_PARTITION));
    }

    @Override
    public CompletableFuture<AdminResult<List<Integer>>> moveReplicas(
            List<Move> moves, boolean validateOnly, int timeoutMs) {
        return each(moves, move -> {
            if (!exists(move.partitionRef())) {
                return rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION);
            }
            if (move.target().isEmpty()) {
                return rejected(Fault.NO_REASSIGNMENT_IN_PROGRESS);
            }
            moved.add(move);
            return new Outcome.Ok<>(move.target().get());
        });
    }

    @Override
    public CompletableFuture<AdminResult<List<Integer>>> movePlanned(
            MetadataCommand.MoveReplicas command, int timeoutMs) {
        throw new UnsupportedOperationException("nothing is balanced");
    }

    @Override
    public CompletableFuture<AdminResult<String>> pin(
            String topic, OptionalInt partition, boolean pinned, int timeoutMs) {
        throw new UnsupportedOperationException("nothing is balanced");
    }

    @Override
    public CompletableFuture<AdminResult<String>> setBalanceMode(String mode, int timeoutMs) {
        throw new UnsupportedOperationException("nothing is balanced");
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> drain(
            int node, boolean draining, boolean validateOnly, int timeoutMs) {
        return each(List.of(node), Outcome.Ok::new);
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> raiseLevel(int level, int timeoutMs) {
        return each(List.of(level), Outcome.Ok::new);
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> unregister(int node, int timeoutMs) {
        return each(List.of(node), id -> switch (id) {
            case FakeCluster.NODE -> rejected(Fault.PRECONDITION_FAILED);
            case GONE -> new Outcome.Ok<>(id);
            default -> rejected(Fault.UNKNOWN_NODE);
        });
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> decommission(int node, boolean validateOnly, int timeoutMs) {
        return each(List.of(node), Outcome.Ok::new);
    }
}
