package io.jofka.node.groups.kafka;

import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.MetadataLevel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Streams groups are announced when all nodes know them. The first member raises the metadata level: from then on,
 * earlier versions must not join, since they could not read the groups.
 */
record StreamsFeature(MetadataImages images, ClusterAdmin cluster) {

    /** Returns why there cannot be streams groups now; empty: there can. */
    CompletableFuture<Optional<String>> ensureEnabled(int timeoutMs) {
        Optional<String> obstacle = MetadataLevel.upgradeBlocker(images.current(), MetadataLevel.STREAMS_GROUPS);
        if (obstacle.isPresent() || images.current().metadataLevel() >= MetadataLevel.STREAMS_GROUPS) {
            return CompletableFuture.completedFuture(obstacle);
        }
        return cluster.raiseLevel(MetadataLevel.STREAMS_GROUPS, timeoutMs)
                .thenApply(response -> response.outcomes().getFirst() instanceof Outcome.Rejected<Integer> rejected
                        ? Optional.of(rejected.detail())
                        : Optional.empty());
    }
}
