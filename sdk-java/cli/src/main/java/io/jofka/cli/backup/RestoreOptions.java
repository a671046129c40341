package io.jofka.cli.backup;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How to restore a backup.
 *
 * @param prefix for the names of topics and groups; may be empty
 * @param replicas replication factor of new topics; null for that of the backup, as far as there are enough nodes
 * @param configs replace those of the backup in new topics
 * @param withAccess whether to add the users, ACLs and quotas that the cluster lacks
 * @param offsetGap offsets to leave unused after the records; null for the default
 */
public record RestoreOptions(
        TopicSelection topics,
        String prefix,
        @Nullable Integer replicas,
        Map<String, String> configs,
        boolean withGroups,
        boolean withSchemas,
        boolean withAccess,
        boolean isDryRun,
        @Nullable Long offsetGap) {
    public static final long MAX_GAP = 1L << 40;
}
