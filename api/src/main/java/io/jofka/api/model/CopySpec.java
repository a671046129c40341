package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where records are copied to.
 *
 * @param records the records to copy, in this order; null for those that pass the filters of the request
 * @param keepPartitions whether copies go to the partitions of their originals; by default only within one topic
 */
public record CopySpec(
        String target,
        @Nullable List<PartitionRecord> records,
        @Nullable Boolean keepPartitions) {}
