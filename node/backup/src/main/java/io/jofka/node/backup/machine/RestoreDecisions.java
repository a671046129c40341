package io.jofka.node.backup.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.MetadataRecord.Partition;
import io.jofka.node.metadata.MetadataRecord.TableChange;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.decide.ReplicaPlacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides restores: adapts a lost cluster's metadata records to this cluster and validates them. Pure. */
public final class RestoreDecisions implements FeatureRules {
    @Override
    public Optional<Decision<?>> decide(MetadataImage image, MetadataLimits limits, MetadataCommand<?> command) {
        return command instanceof MetadataCommand.Restore restore
                ? Optional.of(restore(image, limits, restore))
                : Optional.empty();
    }

    private static Decision<Outcome<Long>> restore(
            MetadataImage image, MetadataLimits limits, MetadataCommand.Restore command) {
        ReplicaPlacement placement = new ReplicaPlacement(image);
        if (image.table(TierTables.RESTORE).revision() != command.revision()) {
            return Decision.rejected(Fault.PRECONDITION_FAILED, "Another restore is in progress");
        } else if (!placement.hasUsableBroker()) {
            return Decision.rejected(Fault.PRECONDITION_FAILED, "No broker is online");
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new TableChange(TierTables.RESTORE, command.revision() + 1, Map.of()));
        for (MetadataRecord record : command.records()) {
            if (record instanceof MetadataRecord.Topic topic
                    && image.collidingName(topic.name()).isPresent()) {
                return Decision.rejected(
                        Fault.TOPIC_ALREADY_EXISTS, "Topic '" + topic.name() + "' collides with an existing one");
            }
            records.add(
                    switch (record) {
                        case Partition old ->
                            new Partition(old.topicId(), placeReplicas(image, placement, old.partition()));
                        case TableChange(String table, long revision, var rows) ->
                            new TableChange(
                                    table, Math.max(revision, image.table(table).revision() + 1), rows);
                        default -> record;
                    });
        }
        // a committed record that contradicts the image would stop every node
        try {
            ImageReplay trial = new ImageReplay(image);
            records.forEach(record -> trial.replay(record, image.index() + 1, image.term()));
            if (trial.image().partitionCount() > limits.maxPartitions()) {
                return Decision.rejected(
                        Fault.POLICY_VIOLATION, "A cluster can have at most " + limits.maxPartitions() + " partitions");
            }
        } catch (IllegalStateException e) {
            return Decision.rejected(Fault.PRECONDITION_FAILED, "A client has changed the cluster: " + e.getMessage());
        }
        return new Decision<>(records, new Outcome.Ok<>(command.revision() + 1));
    }

    private static PartitionImage placeReplicas(MetadataImage image, ReplicaPlacement placement, PartitionImage old) {
        List<Integer> replicas =
                placement.place(old.partition(), Math.clamp(old.replicas().size(), 1, placement.brokers()));
        PartitionImage fresh = ReplicaPlacement.newPartition(image, old.partition(), replicas);
        return new PartitionImage(
                old.partition(),
                replicas,
                fresh.isr(),
                List.of(),
                fresh.leader(),
                old.leaderEpoch(),
                old.leaderEpoch());
    }
}
