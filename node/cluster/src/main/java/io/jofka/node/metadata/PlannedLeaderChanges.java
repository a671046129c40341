package io.jofka.node.metadata;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataRecord.PartitionChange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the running leaders that a decision replaces by other replicas. Pure. */
public final class PlannedLeaderChanges {
    /** One node's lead of a partition. */
    public record Leadership(TopicPartition partition, int leader, int epoch) {}

    private PlannedLeaderChanges() {}

    /** @param records all that the command leads to, on this image */
    public static Set<Leadership> of(ClusterImage image, MetadataCommand<?> command, List<MetadataRecord> records) {
        Set<Leadership> replaced = new LinkedHashSet<>();
        for (MetadataRecord record : records) {
            if (record instanceof PartitionChange change && change.leader().orElse(-1) >= 0) {
                TopicPartition id = new TopicPartition(change.topicId(), change.partition());
                image.partition(id)
                        .filter(before -> before.leader() != change.leader().getAsInt())
                        .filter(before -> isRunning(image, before.leader()) && !hasFailed(before, command, change))
                        .ifPresent(before -> replaced.add(new Leadership(id, before.leader(), before.leaderEpoch())));
            }
        }
        return replaced;
    }

    private static boolean isRunning(ClusterImage image, int node) {
        return image.node(node).filter(known -> !known.fenced()).isPresent();
    }

    /** Whether the command reports a restart, or the resignation of a leader that cannot write. */
    private static boolean hasFailed(PartitionImage before, MetadataCommand<?> command, PartitionChange change) {
        return command instanceof MetadataCommand.RegisterNode
                || (command instanceof MetadataCommand.AlterIsr
                        && !change.isr().orElse(before.isr()).contains(before.leader())
                        && change.replicas().orElse(before.replicas()).contains(before.leader()));
    }
}
