package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * The state of a backup or restore that a node runs with a folder of the client. It has ended when it has a result.
 *
 * @param call what the client must do with its folder next; null while the node needs nothing
 * @param saved the result of a backup
 * @param restored the result of a restore
 */
public record BackupTransfer(
        String id,
        @Nullable BackupTransferCall call,
        @Nullable BackupContent saved,
        @Nullable RestoreReport restored) {}
