package io.jofka.node.broker;

import io.jofka.node.broker.ReplicaDescriptions.LogEnd;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.ClusterAdmin.ElectionRequest;
import io.jofka.node.controller.ClusterAdmin.PartitionRef;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;

/**
 * Elections that a client requests. Before an unclean election all online replicas report their log ends, and the one
 * with the most complete log is proposed to the controller: by the leader epoch of its last record, then by its end, as
 * voters of Raft compare logs (Raft 5.4.1). Thread-safe; never blocks.
 */
public record LeaderElections(ClusterAdmin cluster, MetadataImages images, ReplicaDescriptions replicas) {
    /**
     * The elected leader or, on a dry run, the one that would be elected.
     *
     * @param unclean whether the leader may lack acknowledged records
     * @param candidates the online replicas and their log ends; only for unclean elections
     */
    public record Elected(int leader, boolean unclean, List<Candidate> candidates) {}

    /** @param end empty if the node did not answer */
    public record Candidate(int node, Optional<LogEnd> end) {}

    /** The election request for one partition, and what is needed to interpret its result. */
    private record Prepared(
            ElectionRequest request, boolean leaderless, List<Integer> clean, List<Candidate> candidates) {}

    /** Returns one outcome per request, in order; the future never fails. A request that names a node is not changed. */
    public CompletableFuture<AdminResult<Elected>> elect(
            Election kind, List<ElectionRequest> requests, boolean validateOnly, int timeoutMs) {
        List<CompletableFuture<Prepared>> preparing =
                requests.stream().map(request -> prepare(kind, request)).toList();
        return CompletableFuture.allOf(preparing.toArray(CompletableFuture[]::new))
                .thenCompose(_ -> {
                    List<Prepared> prepared =
                            preparing.stream().map(CompletableFuture::join).toList();
                    List<ElectionRequest> cast =
                            prepared.stream().map(Prepared::request).toList();
                    return cluster.electLeaders(kind, cast, validateOnly, timeoutMs)
                            .thenApply(response -> elected(prepared, response));
                });
    }

    private CompletableFuture<Prepared> prepare(Election kind, ElectionRequest request) {
        ClusterImage image = images.current();
        Optional<TopicImage> topic = image.topic(request.partitionRef().topic());
        Optional<PartitionImage> partition =
                topic.flatMap(t -> t.partition(request.partitionRef().partition()));
        if (kind != Election.UNCLEAN || topic.isEmpty() || partition.isEmpty()) {
            return CompletableFuture.completedFuture(new Prepared(request, false, List.of(), List.of()));
        }
        PartitionImage found = partition.get();
        List<Integer> clean = new ArrayList<>(found.isr());
        clean.addAll(found.eligible());
        TopicPartition id = new TopicPartition(topic.get().id(), found.partition());
        List<CompletableFuture<Candidate>> asked = found.replicas().stream()
                .filter(node -> isLiveBroker(image, node))
                .map(node -> replicas.logEnd(node, id).thenApply(end -> new Candidate(node, end)))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenApply(_ -> {
            List<Candidate> candidates =
                    asked.stream().map(CompletableFuture::join).toList();
            ElectionRequest best =
                    request.node() >= 0 ? request : new ElectionRequest(request.partitionRef(), best(candidates));
            return new Prepared(best, found.leader() < 0, clean, candidates);
        });
    }

    private static boolean isLiveBroker(ClusterImage image, int node) {
        return image.node(node).filter(n -> n.broker() && !n.fenced()).isPresent();
    }

    /**
     * The candidate with the most complete log, the preferred one among equals; -1 if none answered: the controller
     * then takes the first replica that is online.
     */
    static int best(List<Candidate> candidates) {
        Comparator<Candidate> byLog = Comparator.<Candidate>comparingInt(
                        c -> c.end().map(LogEnd::lastEpoch).orElse(-1))
                .thenComparingLong(c -> c.end().map(LogEnd::endOffset).orElse(-1L));
        return candidates.stream()
                .filter(candidate -> candidate.end().isPresent())
                .reduce(BinaryOperator.maxBy(byLog))
                .map(Candidate::node)
                .orElse(-1);
    }

    private static AdminResult<Elected> elected(List<Prepared> prepared, AdminResult<Integer> response) {
        List<Outcome<Elected>> outcomes = new ArrayList<>(prepared.size());
        for (int i = 0; i < prepared.size(); i++) {
            Prepared one = prepared.get(i);
            outcomes.add(response.outcomes()
                    .get(i)
                    .map(leader ->
                            new Elected(leader, one.leaderless() && !one.clean().contains(leader), one.candidates())));
        }
        return new AdminResult<>(response.index(), outcomes);
    }

    /** The partitions that an election of this kind would change, for callers that name none. */
    public List<PartitionRef> partitionsNeedingElection(Election kind) {
        ClusterImage image = images.current();
        List<PartitionRef> partitions = new ArrayList<>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                boolean wants = switch (kind) {
                    case PREFERRED, DESIGNATED ->
                        partition.leader() >= 0
                                && partition.leader() != partition.replicas().getFirst();
                    case UNCLEAN -> partition.leader() < 0;
                };
                if (wants) {
                    partitions.add(new PartitionRef(topic.name(), partition.partition()));
                }
            }
        }
        return partitions;
    }
}
