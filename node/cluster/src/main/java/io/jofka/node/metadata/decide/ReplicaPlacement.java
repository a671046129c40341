package io.jofka.node.metadata.decide;

import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.NodeLoad;
import io.jofka.node.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Places the replicas of new partitions by load and rack. The first replica, which leads, goes to the node with the
 * fewest leaders. Each further one goes to a rack that has none of this partition yet, and there to the node with the
 * fewest replicas. Nodes that are down or drained come last.
 * Ties are broken round-robin, starting with the partition's number, so that the same two nodes do not
 * always share partitions. The same image and request give the same result. Confined to one decision.
 */
public final class ReplicaPlacement {
    private final List<NodeImage> nodes;
    private final Map<Integer, NodeLoad> loads = new HashMap<>();

    /** Counts the partitions in the image; call {@link #add} for new ones that are not in it yet. */
    public ReplicaPlacement(MetadataImage image) {
        nodes = image.nodes().stream().filter(NodeImage::takesReplicas).toList();
        nodes.forEach(node -> loads.put(node.id(), image.load(node.id())));
    }

    /** Brokers that can get replicas, also while they are down or drained. */
    public int brokers() {
        return nodes.size();
    }

    public boolean hasUsableBroker() {
        return nodes.stream().anyMatch(NodeImage::isUsable);
    }

    /** Node ids in order of preference. {@code replicas} is at most {@link #brokers}. */
    public List<Integer> place(int partition, int replicas) {
        List<Integer> chosen = new ArrayList<>(replicas);
        Set<String> racks = new HashSet<>();
        while (chosen.size() < replicas) {
            boolean first = chosen.isEmpty();
            NodeImage next = nodes.stream()
                    .filter(node -> !chosen.contains(node.id()))
                    .min(Comparator.<NodeImage, Boolean>comparing(node -> !node.isUsable())
                            .thenComparingInt(node -> usedRack(racks, node))
                            .thenComparingInt(node -> first ? load(node).leaders() : 0)
                            .thenComparingInt(node -> load(node).replicas())
                            .thenComparingInt(node -> Math.floorMod(nodes.indexOf(node) - partition, nodes.size())))
                    .orElseThrow();
            chosen.add(next.id());
            racks.add(next.rack());
        }
        add(chosen);
        return List.copyOf(chosen);
    }

    /** Creates a partition: replicas on live nodes are in sync, and the first of them leads. */
    public static PartitionImage newPartition(MetadataImage image, int number, List<Integer> replicas) {
        List<Integer> usable = replicas.stream()
                .filter(id -> PartitionDecisions.usable(image, id))
                .toList();
        return new PartitionImage(number, replicas, usable, List.of(), usable.getFirst(), 0, 0);
    }

    /** Counts a new partition. */
    void add(List<Integer> replicas) {
        for (int i = 0; i < replicas.size(); i++) {
            int leads = i == 0 ? 1 : 0;
            loads.computeIfPresent(replicas.get(i), (_, load) -> load.plus(leads, 1));
        }
    }

    private static int usedRack(Set<String> racks, NodeImage node) {
        return !node.rack().isEmpty() && racks.contains(node.rack()) ? 1 : 0;
    }

    private NodeLoad load(NodeImage node) {
        return loads.getOrDefault(node.id(), NodeLoad.NONE);
    }
}
