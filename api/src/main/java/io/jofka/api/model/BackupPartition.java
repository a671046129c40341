package io.jofka.api.model;

/**
 * A partition in a backup, with the offsets from {@code startOffset} to before {@code endOffset}.
 *
 * @param records in tiered objects, the markers of transactions and aborted records count too
 */
public record BackupPartition(long startOffset, long endOffset, long records) {}
