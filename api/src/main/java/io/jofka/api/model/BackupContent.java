package io.jofka.api.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a backup has, or a restore brings back. A folder has it as {@code backup.json}; in those of earlier versions, the members
 * that may be null are.
 *
 * @param format of the folder; 6 is that of a store
 * @param createdAt it has everything that was acknowledged before this time
 * @param damage what it lacks
 * @param notes what it leaves out on purpose
 * @param findings the damage as errors, and the notes, with their codes
 */
public record BackupContent(
        int format,
        Instant createdAt,
        List<BackupTopic> topics,
        List<BackupGroup> groups,
        @Nullable List<BackupGroup> queues,
        @Nullable Integer schemaVersions,
        @Nullable Integer users,
        @Nullable Integer acls,
        @Nullable Integer quotas,
        @Nullable List<String> damage,
        @Nullable List<String> notes,
        @Nullable List<Finding> findings) {
    /** The format that this version writes. */
    public static final int FORMAT = 7;
}
