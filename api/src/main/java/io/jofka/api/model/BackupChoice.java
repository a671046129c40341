package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * Selects a backup.
 *
 * @param url jofka.tier.url, which is the default, or jofka.restore.url
 * @param generation the cluster, if the store has several
 * @param at the newest backup up to this time in RFC 3339
 */
public record BackupChoice(
        @Nullable String url,
        @Nullable String generation,
        @Nullable String at) {}
