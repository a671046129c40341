package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a backup into a folder has.
 *
 * @param topics only these, with the groups and queues that read them; * stands for any text
 * @param withoutAccess leave out users, ACLs and quotas
 */
public record FolderBackupSpec(
        @Nullable List<String> topics, @Nullable Boolean withoutAccess) {}
