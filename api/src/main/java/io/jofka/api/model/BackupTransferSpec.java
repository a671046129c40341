package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/** Either a backup into a folder of the client, or a restore from one. */
public record BackupTransferSpec(
        @Nullable FolderBackupSpec backup, @Nullable BackupRestoreSpec restore) {}
