package io.jofka.api.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a restore from the object store brings back, and what is lost. */
public record RestoreReport(
        String generation,
        Instant metadataSavedAt,
        @Nullable Instant offsetsSavedAt,
        int users,
        int groups,
        List<RestoredPartition> partitions,
        List<String> damage,
        List<String> notes) {}
