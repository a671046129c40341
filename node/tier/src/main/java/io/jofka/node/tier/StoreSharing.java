package io.jofka.node.tier;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.tier.store.ObjectStore;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What another feature, that of backups, adds to the store of tiered storage.
 *
 * @param store serves the reads and the deletions of tiered objects
 * @param problem is reported as one of the store
 * @param generations those of other clusters whose folders belong in the store
 * @param startJobs runs once the cluster has a store
 */
public record StoreSharing(
        ObjectStore store,
        Supplier<Optional<String>> problem,
        Function<ClusterImage, Set<String>> generations,
        Runnable startJobs) {}
