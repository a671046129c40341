package io.jofka.node.metadata;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.metadata.MetadataCommand.RaiseMetadataLevel;
import io.jofka.node.metadata.MetadataRecord.Feature;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The level of the metadata determines what nodes may write, and so which versions can be in the cluster. It never falls. */
public final class MetadataLevel {
    /** The level of a new cluster. A node raises a lower one before it serves. */
    public static final int MINIMUM = 12;

    /** The highest level that this version supports. */
    public static final int SUPPORTED = 12;

    private MetadataLevel() {}

    /** Why the level cannot be raised yet: nodes that could no longer read the metadata. */
    static Optional<String> upgradeBlocker(ClusterImage image, int level) {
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
    static List<MetadataRecord> upgradeRecords(MetadataImage image, int level) {
        return image.metadataLevel() >= level ? List.of() : List.of(new Feature(Feature.METADATA, level));
    }

    /** Registrations do not block the minimum: after a stopped upgrade, they still name the versions from before it. */
    public static Decision<Outcome<Integer>> raise(MetadataImage image, RaiseMetadataLevel command) {
        if (command.level() > SUPPORTED) {
            return rejected("The highest metadata level that the controller supports is " + SUPPORTED);
        }
        return upgradeBlocker(image, command.level())
                .filter(_ -> command.level() > MINIMUM)
                .map(MetadataLevel::rejected)
                .orElseGet(() -> new Decision<>(
                        upgradeRecords(image, command.level()),
                        new Ok<>(Math.max(command.level(), image.metadataLevel()))));
    }

    private static Decision<Outcome<Integer>> rejected(String reason) {
        return Decision.rejected(Fault.FEATURE_OFF, reason);
    }
}
