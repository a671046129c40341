package io.jofka.api.model;

/**
 * The stored records that a change of configurations lets the cluster delete. The numbers are upper bounds.
 *
 * @param topics number of topics whose retention becomes shorter, or that become compacted
 * @param records all records of those topics
 * @param expiredRecords records beyond the new limits of age or size
 * @param compactedRecords records of which compaction will keep only the newest for each key
 * @param unavailablePartitions partitions that the numbers do not include
 */
public record RetentionEffect(
        int topics, long records, long expiredRecords, long compactedRecords, int unavailablePartitions) {
    public static final RetentionEffect NONE = new RetentionEffect(0, 0, 0, 0, 0);
}
