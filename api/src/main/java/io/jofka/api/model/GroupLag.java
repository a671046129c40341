package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lag of a group: records in all partitions together, and seconds in the partition that is furthest behind. */
public record GroupLag(
        String group,
        long lagRecords,
        long lagSeconds,
        List<PartitionLag> partitions,
        @Nullable Integer unavailablePartitions) {}
