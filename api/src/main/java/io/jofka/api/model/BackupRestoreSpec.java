package io.jofka.api.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What to restore from a store.
 *
 * @param topics only these, into a cluster that may be in use; * stands for any text
 * @param newName for a single topic, which then gets no groups and queues
 * @param configs retention settings that replace those of the topics
 * @param withoutGroups leave out queues and the offsets of groups
 * @param offsetGap offsets to leave unused after the restored records
 * @param acceptLoss restore although objects are missing or damaged
 * @param laterRecords with a new name: instead of the saved records, those that tiering has uploaded after the backup
 */
public record BackupRestoreSpec(
        @Nullable BackupChoice backup,
        @Nullable List<String> topics,
        @Nullable String newName,
        @Nullable Map<String, String> configs,
        @Nullable Boolean withoutGroups,
        @Nullable Long offsetGap,
        @Nullable Boolean acceptLoss,
        @Nullable Boolean laterRecords) {}
