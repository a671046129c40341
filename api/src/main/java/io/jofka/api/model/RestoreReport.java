package io.jofka.api.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a restore brings back, and what is lost.
 *
 * @param findings the damage as errors, and the notes, with their codes
 * @param content under the names that it gets
 */
public record RestoreReport(
        String generation,
        Instant metadataSavedAt,
        @Nullable Instant offsetsSavedAt,
        int users,
        int groups,
        List<RestoredPartition> partitions,
        List<String> damage,
        List<String> notes,
        List<Finding> findings,
        BackupContent content) {}
