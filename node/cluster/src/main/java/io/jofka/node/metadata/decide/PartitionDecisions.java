package io.jofka.node.metadata.decide;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides how many partitions a topic gets and where their replicas are placed. Pure. */
record PartitionDecisions(MetadataLimits limits, EffectiveConfigs defaults) {
    /**
     * Returns the replicas of each partition. The {@code decided} partitions of the same command are not in the image
     * yet.
     */
    Outcome<List<List<Integer>>> assignNewTopic(
            MetadataImage image, ReplicaPlacement placement, NewTopic topic, int decided) {
        if (!topic.assignment().isEmpty()) {
            return manualAssignment(image, placement, topic, decided);
        }
        int partitions =
                topic.partitions() == -1 ? defaultOf(image, NodeConfigKeys.NUM_PARTITIONS) : topic.partitions();
        int replicas = topic.replicationFactor() == -1
                ? defaultOf(image, NodeConfigKeys.DEFAULT_REPLICATION_FACTOR)
                : topic.replicationFactor();
        Optional<Outcome<List<List<Integer>>>> bad = countProblem(image, partitions, partitions, decided, "/partitions")
                .or(() -> replicasProblem(placement, replicas));
        if (bad.isPresent()) {
            return bad.get();
        }
        return new Ok<>(place(placement, 0, partitions, replicas));
    }

    /** Returns the replicas of the added partitions, in order. */
    Outcome<List<List<Integer>>> assignAddedPartitions(
            MetadataImage image, ReplicaPlacement placement, TopicImage topic, PartitionIncrease growth, int decided) {
        int current = topic.partitions().size();
        int more = growth.totalPartitions() - current;
        if (more <= 0) {
            return Outcome.rejected(
                    Fault.INVALID_PARTITIONS,
                    "Topic '" + topic.name() + "' already has " + current + " partitions; " + growth.totalPartitions()
                            + " were requested",
                    "/partitions");
        }
        if (topic.internal()) {
            return Outcome.rejected(
                    Fault.INVALID_TOPIC,
                    "Topic '" + topic.name() + "' is internal: its " + current
                            + " partitions determine where nodes find their data and cannot be changed",
                    "/partitions");
        }
        PartitionImage first = topic.partitions().getFirst();
        int replicas = first.replicas().size() - first.removing().size();
        Optional<Outcome<List<List<Integer>>>> bad =
                countProblem(image, growth.totalPartitions(), more, decided, "/partitions");
        if (bad.isPresent()) {
            return bad.get();
        }
        if (growth.assignment().isEmpty()) {
            return replicasProblem(placement, replicas)
                    .orElseGet(() -> new Ok<>(place(placement, current, more, replicas)));
        }
        if (growth.assignment().size() != more) {
            return badAssignment(
                    more + " partitions are added, but " + growth.assignment().size() + " are assigned");
        }
        return validateAssignment(image, placement, growth.assignment(), replicas);
    }

    /** Upper bound for the size of the partitions' records. */
    int recordBytes(List<List<Integer>> assignment) {
        return assignment.isEmpty()
                ? 0
                : assignment.size() * (48 + 12 * assignment.getFirst().size());
    }

    private Outcome<List<List<Integer>>> manualAssignment(
            MetadataImage image, ReplicaPlacement placement, NewTopic topic, int decided) {
        Map<Integer, List<Integer>> assignment = topic.assignment();
        int partitions = assignment.size();
        if (topic.partitions() != -1 && topic.partitions() != partitions) {
            return Outcome.rejected(
                    Fault.INVALID_PARAMETER,
                    topic.partitions() + " partitions were requested, but " + partitions + " are assigned",
                    "/partitions");
        }
        Optional<Outcome<List<List<Integer>>>> bad =
                countProblem(image, partitions, partitions, decided, "/assignment");
        if (bad.isPresent()) {
            return bad.get();
        }
        List<List<Integer>> ordered = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            List<Integer> replicas = assignment.get(partition);
            if (replicas == null) {
                return badAssignment("partitions must be numbered from 0 without gaps; " + partition + " is missing");
            }
            ordered.add(List.copyOf(replicas));
        }
        int replicas = ordered.getFirst().size();
        if (topic.replicationFactor() != -1 && topic.replicationFactor() != replicas) {
            return Outcome.rejected(
                    Fault.INVALID_PARAMETER,
                    topic.replicationFactor() + " replicas were requested, but " + replicas + " are assigned",
                    "/replicationFactor");
        }
        return validateAssignment(image, placement, ordered, replicas);
    }

    private Outcome<List<List<Integer>>> validateAssignment(
            MetadataImage image, ReplicaPlacement placement, List<List<Integer>> assignment, int replicas) {
        for (List<Integer> nodes : assignment) {
            if (nodes.isEmpty() || nodes.size() > limits.maxReplicationFactor()) {
                return badAssignment(
                        "a partition needs 1 to " + limits.maxReplicationFactor() + " replicas, not " + nodes.size());
            }
            if (nodes.size() != replicas) {
                return badAssignment("all partitions of a topic must have the same number of replicas, not " + replicas
                        + " and " + nodes.size());
            }
            if (new HashSet<>(nodes).size() != nodes.size()) {
                return badAssignment("a partition has the same node twice: " + nodes);
            }
            for (int node : nodes) {
                if (image.node(node).filter(NodeImage::broker).isEmpty()) {
                    return badAssignment("node " + node + " does not exist or is not a broker");
                }
            }
            if (nodes.stream().noneMatch(node -> usable(image, node))) {
                return badAssignment("none of the nodes " + nodes + " is online");
            }
        }
        assignment.forEach(placement::add);
        return new Ok<>(assignment.stream().map(List::copyOf).toList());
    }

    private Optional<Outcome<List<List<Integer>>>> countProblem(
            MetadataImage image, int total, int more, int decided, String pointer) {
        if (total < 1 || total > limits.maxPartitionsPerTopic()) {
            return Optional.of(Outcome.rejected(
                    Fault.INVALID_PARTITIONS,
                    "A topic must have 1 to " + limits.maxPartitionsPerTopic() + " partitions, not " + total,
                    pointer));
        }
        if ((long) image.partitionCount() + decided + more > limits.maxPartitions()) {
            return Optional.of(Outcome.rejected(
                    Fault.POLICY_VIOLATION,
                    "The cluster has " + (image.partitionCount() + decided) + " of at most " + limits.maxPartitions()
                            + " partitions",
                    pointer));
        }
        return Optional.empty();
    }

    private Optional<Outcome<List<List<Integer>>>> replicasProblem(ReplicaPlacement placement, int replicas) {
        if (replicas < 1 || replicas > limits.maxReplicationFactor()) {
            return Optional.of(Outcome.rejected(
                    Fault.INVALID_REPLICATION_FACTOR,
                    "A partition must have 1 to " + limits.maxReplicationFactor() + " replicas, not " + replicas,
                    "/replicationFactor"));
        }
        if (replicas > placement.brokers() || !placement.hasUsableBroker()) {
            return Optional.of(Outcome.rejected(
                    Fault.INVALID_REPLICATION_FACTOR,
                    placement.hasUsableBroker()
                            ? replicas + " replicas require as many brokers; the cluster has " + placement.brokers()
                            : "No broker is online",
                    "/replicationFactor"));
        }
        return Optional.empty();
    }

    private static List<List<Integer>> place(ReplicaPlacement placement, int first, int count, int replicas) {
        List<List<Integer>> assignment = new ArrayList<>(count);
        for (int partition = first; partition < first + count; partition++) {
            assignment.add(placement.place(partition, replicas));
        }
        return assignment;
    }

    private int defaultOf(MetadataImage image, String key) {
        ConfigKey row = NodeConfigKeys.table().key(key).orElseThrow();
        return Integer.parseInt(defaults.nodeValue(image, row).strip());
    }

    static boolean usable(MetadataImage image, int node) {
        return image.node(node)
                .filter(known -> known.broker() && !known.fenced())
                .isPresent();
    }

    private static Outcome<List<List<Integer>>> badAssignment(String detail) {
        return Outcome.rejected(
                Fault.INVALID_REPLICA_ASSIGNMENT, "The assignment is not valid: " + detail, "/assignment");
    }
}
