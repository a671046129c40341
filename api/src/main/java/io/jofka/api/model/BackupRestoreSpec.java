package io.jofka.api.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What to restore. Without topics, queues, groups and access, it is the whole cluster, which must be new. In names, * stands for any
 * text.
 *
 * @param topics these, with their groups, queues and schemas
 * @param newName for a single topic, which then gets no groups and queues
 * @param configs replace those of the topics
 * @param withoutGroups leave out queues and the offsets of groups
 * @param offsetGap offsets to leave unused after the restored records
 * @param acceptLoss restore although the backup is damaged
 * @param laterRecords with a new name: instead of the saved records, those that tiering has uploaded after the backup
 * @param queues these, on the topics that the cluster has
 * @param groups the offsets of these, in the topics that the cluster has
 * @param access add the users, ACLs and quotas that the cluster lacks
 * @param prefix for the names of the topics and of their subjects, groups and queues
 * @param replicas the replication factor of new topics
 * @param withoutSchemas leave the schema registry as it is
 * @param resumeQueues let the queues run that the restore creates, unless they have a webhook
 */
public record BackupRestoreSpec(
        @Nullable BackupChoice backup,
        @Nullable List<String> topics,
        @Nullable String newName,
        @Nullable Map<String, String> configs,
        @Nullable Boolean withoutGroups,
        @Nullable Long offsetGap,
        @Nullable Boolean acceptLoss,
        @Nullable Boolean laterRecords,
        @Nullable List<String> queues,
        @Nullable List<String> groups,
        @Nullable Boolean access,
        @Nullable String prefix,
        @Nullable Integer replicas,
        @Nullable Boolean withoutSchemas,
        @Nullable Boolean resumeQueues) {}
