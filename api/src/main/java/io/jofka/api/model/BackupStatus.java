package io.jofka.api.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of backups and restores.
 *
 * @param lastBackupAt of the last backup to the store
 * @param intervalMs 0 without scheduled backups
 * @param problem why the last backup has failed or is incomplete, or old ones are not deleted
 * @param restoringTopics topics that take no records, since their restore is unfinished
 * @param restorePercent how much of their records is restored
 * @param copyingPartitions restored partitions whose tiered records are still read from the source
 * @param overdue whether backups are scheduled, and the last complete one is too old
 */
public record BackupStatus(
        @Nullable Instant lastBackupAt,
        long intervalMs,
        @Nullable String problem,
        int restoringTopics,
        int restorePercent,
        int copyingPartitions,
        boolean overdue) {}
