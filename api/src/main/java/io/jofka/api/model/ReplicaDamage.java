package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The damage that has been found in one replica.
 *
 * @param error why nothing is known about the replica
 * @param scrubbedMs when the scrubber last finished the replica, or when it was created
 */
public record ReplicaDamage(
        int node,
        List<DamagedOffsets> damaged,
        boolean scrubbing,
        @Nullable Long scrubbedMs,
        @Nullable String error) {}
