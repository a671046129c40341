package io.jofka.node.metadata.decide;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand.DecommissionNode;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.NameCluster;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataCommand.TakeProducerIds;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.MetadataRecord.Feature;
import io.jofka.node.metadata.MetadataRecord.NodeChange;
import io.jofka.node.metadata.MetadataRecord.ProducerIdBlock;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Decides commands about nodes, producer ids and the cluster itself. Pure. */
record NodeDecisions(MetadataLimits limits) {
    Decision<Outcome<OptionalInt>> register(MetadataImage image, RegisterNode command) {
        NodeImage node = command.node();
        if (node.id() < 0) {
            return Decision.rejected(Fault.INVALID_PARAMETER, "A node id must not be negative");
        }
        if (node.metadataLevel() < image.metadataLevel()) {
            return Decision.rejected(
                    Fault.FEATURE_OFF,
                    "The cluster uses metadata level " + image.metadataLevel() + ", which node " + node.id()
                            + " does not support: upgrade it");
        }
        Optional<NodeImage> known = image.node(node.id());
        NodeImage kept = known.map(k -> node.with(node.fenced(), k.draining(), k.decommissioning()))
                .orElseGet(() -> node.with(node.fenced(), false, false));
        if (known.isPresent() && known.get().equals(kept)) {
            return new Decision<>(List.of(), new Ok<>(OptionalInt.of(node.id())));
        }
        boolean restarted = known.isPresent() && !known.get().incarnation().equals(node.incarnation());
        if (restarted && !command.previousIncarnation().equals(known.map(NodeImage::incarnation))) {
            // a delayed registration of an earlier incarnation would make the running one look dead
            return Decision.rejected(
                    Fault.PRECONDITION_FAILED, "A newer incarnation of node " + node.id() + " is registered");
        }
        List<MetadataRecord> changes =
                restarted ? handleRestart(image, known.get(), kept, false, limits.maxChanges() + 1) : List.of();
        List<MetadataRecord> records = new ArrayList<>();
        boolean inParts = changes.size() > limits.maxChanges();
        if (inParts) {
            // change the partitions while the previous incarnation is fenced, and register the new one with the last
            // part
            if (!known.get().fenced()) {
                records.add(new NodeChange(
                        node.id(), true, known.get().draining(), known.get().decommissioning()));
            }
            records.addAll(handleRestart(image, known.get(), kept, true, limits.maxChanges()));
        } else {
            records.add(new MetadataRecord.NodeRegistered(kept));
            records.addAll(changes);
        }
        return new Decision<>(records, new Ok<>(OptionalInt.of(node.id())), inParts);
    }

    /** Changes to the replicas of a restarted node, up to {@code max}. */
    private static List<MetadataRecord> handleRestart(
            MetadataImage image, NodeImage last, NodeImage next, boolean inParts, int max) {

        boolean otherDisk = !last.logDirectories().isEmpty()
                && !new HashSet<>(last.logDirectories()).equals(new HashSet<>(next.logDirectories()));
        LeaderSelection leadership =
                new LeaderSelection(image, Map.of(next.id(), next.with(true, next.draining(), next.decommissioning())));
        return leadership.changePartitionsOn(
                next.id(),
                max,
                (topic, draft) -> handleRestart(leadership, topic, draft, next.id(), otherDisk, inParts));
    }

    /**
     * Changes one replica of a restarted node. If another replica is in sync or eligible, that one leads. Otherwise the
     * node continues in a new epoch: records that the previous incarnation had not flushed may be lost, and offsets
     * written twice must be distinguishable (KIP-101). That also holds for the last eligible replica if none is in
     * sync. If the node has another disk, no replica is known to have the records, and an operator must decide.
     *
     * <p>With {@code durability=forced}, all acknowledged records are on disk, so the replica stays in sync: after a
     * crash of all nodes, the others may be dead without being known to be, and removing the replica that returns would
     * leave one that does not. In other topics, a power failure may have lost the end of the log.
     *
     * @param inParts whether one decision cannot hold all changes: each must then be visible in the partition, so that
     *     it is not made again. A replica that is alone in sync then does not lead until its node is online, which
     *     starts a new epoch as well
     */
    private static void handleRestart(
            LeaderSelection leadership,
            TopicImage topic,
            PartitionDraft draft,
            int node,
            boolean otherDisk,
            boolean inParts) {
        List<Integer> self = List.of(node);
        if (otherDisk) {
            draft.isr = PartitionDraft.without(draft.isr, self);
            draft.eligible = PartitionDraft.without(draft.eligible, self);
            leadership.electLeader(topic, draft);
        } else if (draft.isr.equals(self)) {
            boolean led = draft.leader == node;
            leadership.electLeader(topic, draft);
            if (led && draft.leader < 0 && !inParts) {
                draft.leader = node;
                draft.sameLeaderNewEpoch();
            }
        } else if (leadership.forced(topic)) {
            leadership.electLeader(topic, draft);
        } else {
            draft.isr = PartitionDraft.without(draft.isr, self);
            leadership.repair(topic, draft);
        }
        boolean lastElectable = draft.isr.isEmpty() && draft.eligible.equals(self);
        if (!leadership.forced(topic) && !lastElectable) {
            draft.eligible = PartitionDraft.without(draft.eligible, self);
        }
    }

    Decision<Outcome<OptionalInt>> fence(MetadataImage image, FenceNode command) {
        Optional<NodeImage> node = image.node(command.id());
        if (node.isEmpty()) {
            return unknown(command.id());
        }
        if (!node.get().incarnation().equals(command.incarnation())) {
            return Decision.rejected(Fault.PRECONDITION_FAILED, "Node " + command.id() + " has been restarted");
        }
        NodeImage known = node.get();
        return change(image, known, known.with(command.fenced(), known.draining(), known.decommissioning()));
    }

    Decision<Outcome<OptionalInt>> drain(MetadataImage image, DrainNode command) {
        return image.node(command.id())
                .map(node -> change(
                        image,
                        node,
                        node.with(node.fenced(), command.draining(), command.draining() && node.decommissioning())))
                .orElseGet(() -> unknown(command.id()));
    }

    /** Rejected if no other node can take over one of the node's partitions. */
    Decision<Outcome<OptionalInt>> decommission(MetadataImage image, DecommissionNode command) {
        Optional<NodeImage> node = image.node(command.id());
        if (node.isEmpty()) {
            return unknown(command.id());
        }
        if (node.get().decommissioning()) {
            return change(image, node.get(), node.get());
        }
        boolean others = image.nodes().stream().anyMatch(n -> n.id() != command.id() && n.isUsable());
        ReassignmentPlanner.DecommissionPlan leaving =
                ReassignmentPlanner.planDecommission(image, command.id(), 0, Set.of());
        if (!others || leaving.stuck() > 0) {
            String partitions = leaving.firstStuck()
                    .map(first -> leaving.stuck() + " partitions, such as " + first)
                    .orElse("the cluster");
            return Decision.rejected(
                    Fault.PRECONDITION_FAILED,
                    "No other node can replace node " + command.id() + " in " + partitions
                            + ": add a node or lower the replication factor first");
        }
        return change(image, node.get(), node.get().with(node.get().fenced(), true, true));
    }

    private Decision<Outcome<OptionalInt>> change(MetadataImage image, NodeImage node, NodeImage next) {
        List<MetadataRecord> records = new ArrayList<>();
        if (!node.equals(next)) {
            records.add(new NodeChange(node.id(), next.fenced(), next.draining(), next.decommissioning()));
        }
        List<MetadataRecord> changes =
                new LeaderSelection(image, Map.of(node.id(), next)).repairPartitionsOn(node.id(), limits.maxChanges());
        records.addAll(changes);
        boolean unfinished = changes.size() == limits.maxChanges();
        return new Decision<>(records, new Ok<>(OptionalInt.of(node.id())), unfinished);
    }

    Decision<Outcome<OptionalInt>> unregister(MetadataImage image, UnregisterNode command) {
        Optional<NodeImage> node = image.node(command.id());
        if (node.isEmpty()) {
            return unknown(command.id());
        }
        int replicas = image.load(command.id()).replicas();
        if (replicas > 0) {
            return Decision.rejected(
                    Fault.PRECONDITION_FAILED,
                    "Node " + command.id() + " has " + replicas + " replicas: move them to other nodes first");
        }
        if (!node.get().fenced()) {
            return Decision.rejected(Fault.PRECONDITION_FAILED, "Node " + command.id() + " is running: stop it first");
        }
        return new Decision<>(
                List.of(new MetadataRecord.RemoveNode(command.id())), new Ok<>(OptionalInt.of(command.id())));
    }

    Decision<Outcome<Long>> takeProducerIds(MetadataImage image, TakeProducerIds command) {
        long first = image.nextProducerId();
        if (command.size() < 1 || first > Long.MAX_VALUE - command.size()) {
            return Decision.rejected(
                    Fault.INVALID_PARAMETER, "No block of " + command.size() + " producer ids is available");
        }
        long next = first + command.size();
        return new Decision<>(List.of(new ProducerIdBlock(command.node(), first, next)), new Ok<>(first));
    }

    Decision<Outcome<String>> nameCluster(MetadataImage image, NameCluster command) {
        if (image.clusterId().equals(command.clusterId())) {
            return new Decision<>(List.of(), new Ok<>(image.clusterId()));
        }
        if (!image.clusterId().isEmpty()) {
            return Decision.rejected(
                    Fault.PRECONDITION_FAILED,
                    "The metadata belongs to cluster " + image.clusterId() + ", not to " + command.clusterId());
        }
        return new Decision<>(
                List.of(
                        new MetadataRecord.Cluster(command.clusterId()),
                        new Feature(Feature.METADATA, MetadataLevel.MINIMUM),
                        BalanceDecisions.ofNewCluster()),
                new Ok<>(command.clusterId()));
    }

    private static Decision<Outcome<OptionalInt>> unknown(int id) {
        return Decision.rejected(Fault.UNKNOWN_NODE, "Node " + id + " is not registered");
    }
}
