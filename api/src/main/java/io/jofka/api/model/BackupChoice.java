package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * Selects a backup.
 *
 * @param url one of the stores of the nodes; the default is that of their backups
 * @param generation the cluster, if the store has several
 * @param at the newest backup up to this time, in RFC 3339 or as a time ago such as 1h
 */
public record BackupChoice(
        @Nullable String url,
        @Nullable String generation,
        @Nullable String at) {}
