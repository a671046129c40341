package io.jofka.node.metadata;

import io.jofka.node.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the partitions that a command may take from a healthy leader. Pure. */
public final class PlannedLeaderChanges {
    private PlannedLeaderChanges() {}

    /** Returns them by their current leader. */
    public static Map<Integer, List<TopicPartition>> of(ClusterImage image, MetadataCommand<?> command) {
        Stream<TopicPartition> partitions = switch (command) {
            case MetadataCommand.ElectLeaders elect ->
                elect.partitions().stream()
                        .filter(id -> image.partition(id)
                                .filter(now -> isReplaced(now, elect.kind()))
                                .isPresent());
            case MetadataCommand.DrainNode drain when drain.draining() -> transferableFrom(image, drain.id());
            case MetadataCommand.DecommissionNode decommission -> transferableFrom(image, decommission.id());
            case MetadataCommand.MoveReplicas moves ->
                moves.moves().stream()
                        .filter(move -> image.partition(move.partition())
                                .filter(now -> removesLeader(now, move))
                                .isPresent())
                        .map(MetadataCommand.Move::partition);
            case MetadataCommand.AlterIsr alter ->
                alter.changes().stream()
                        .filter(change -> image.partition(idOf(change))
                                .filter(now -> completesRemovalOfLeader(now, change.isr()))
                                .isPresent())
                        .map(PlannedLeaderChanges::idOf);
            default -> Stream.empty();
        };
        Map<Integer, List<TopicPartition>> byLeader = new TreeMap<>();
        partitions.forEach(id -> image.partition(id)
                .map(PartitionImage::leader)
                .filter(leader -> leader >= 0)
                .ifPresent(leader ->
                        byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).add(id)));
        return byLeader;
    }

    /** The partitions that the node leads and that have another in-sync replica. */
    public static Stream<TopicPartition> transferableFrom(ClusterImage image, int node) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition ->
                                partition.leader() == node && partition.isr().size() > 1)
                        .map(partition -> new TopicPartition(topic.id(), partition.partition())));
    }

    private static boolean isReplaced(PartitionImage partition, MetadataCommand.ElectLeaders.Election kind) {
        return switch (kind) {
            case PREFERRED ->
                partition.leader() != partition.replicas().getFirst()
                        && partition.isr().contains(partition.replicas().getFirst());
            case DESIGNATED -> true;
            case UNCLEAN -> false;
        };
    }

    private static boolean removesLeader(PartitionImage partition, MetadataCommand.Move move) {
        return move.target()
                .map(target -> !target.contains(partition.leader()))
                .orElse(partition.adding().contains(partition.leader()));
    }

    private static TopicPartition idOf(MetadataCommand.IsrChange change) {
        return new TopicPartition(change.topicId(), change.partition());
    }

    private static boolean completesRemovalOfLeader(PartitionImage partition, List<Integer> isr) {
        return partition.removing().contains(partition.leader())
                && isr.contains(partition.leader())
                && isr.containsAll(partition.adding());
    }
}
