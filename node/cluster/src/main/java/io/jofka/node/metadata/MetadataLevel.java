package io.jofka.node.metadata;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.metadata.MetadataCommand.RaiseMetadataLevel;
import io.jofka.node.metadata.MetadataRecord.Feature;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Raises the level of the metadata. A command whose records need a higher level raises it; until then, every node can
 * go back to the version that it had before.
 */
public final class MetadataLevel {
    /** The level that transactions need. */
    public static final int TRANSACTIONS = Feature.ACCESS_LEVEL;
    /** The level that streams groups need. */
    public static final int STREAMS_GROUPS = Feature.STREAMS_GROUPS_LEVEL;

    /** What all nodes must support before requests with idempotency keys share producer ids. */
    public static final int KEY_EPOCHS = Feature.KEY_EPOCHS_LEVEL;

    /** The level that queues need. */
    public static final int QUEUES = Feature.QUEUES_LEVEL;

    private MetadataLevel() {}

    /** The highest level that this version supports. */
    public static int supported() {
        return Feature.METADATA_LEVEL;
    }

    /** Why the level cannot be raised yet: nodes that could no longer read the metadata. */
    public static Optional<String> upgradeBlocker(ClusterImage image, int level) {
        String behind = image.nodes().stream()
                .filter(node -> node.metadataLevel() < level)
                .map(node -> String.valueOf(node.id()))
                .collect(Collectors.joining(", "));
        return image.metadataLevel() >= level || behind.isEmpty()
                ? Optional.empty()
                : Optional.of("This needs metadata level " + level + ", which these nodes do not support: " + behind
                        + ". Upgrade them, or remove them from the cluster");
    }

    /** The record that a decision with records of this level must begin with, if any. */
    public static List<MetadataRecord> upgradeRecords(MetadataImage image, int level) {
        return image.metadataLevel() >= level ? List.of() : List.of(new Feature(Feature.METADATA, level));
    }

    public static Decision<Outcome<Integer>> raise(MetadataImage image, RaiseMetadataLevel command) {
        if (command.level() > Feature.METADATA_LEVEL) {
            return rejected("The highest metadata level that the controller supports is " + Feature.METADATA_LEVEL);
        }
        return upgradeBlocker(image, command.level())
                .map(MetadataLevel::rejected)
                .orElseGet(() -> new Decision<>(
                        upgradeRecords(image, command.level()),
                        new Ok<>(Math.max(command.level(), image.metadataLevel()))));
    }

    private static Decision<Outcome<Integer>> rejected(String reason) {
        return Decision.rejected(Fault.FEATURE_OFF, reason);
    }
}
