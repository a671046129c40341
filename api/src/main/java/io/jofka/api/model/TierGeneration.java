package io.jofka.api.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The folder of a cluster in the object store. {@code cluster} and {@code topics} are absent without an intact snapshot. */
public record TierGeneration(
        String id,
        String role,
        Instant savedAt,
        @Nullable String cluster,
        @Nullable Integer topics,
        List<String> ancestors) {}
