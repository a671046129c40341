package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of committed offsets, sorted by topic and partition.
 *
 * @param pending the partitions whose offsets a transaction may still change; null if there are none
 */
public record GroupOffsetPage(
        List<GroupOffset> items,
        @Nullable String nextPageToken,
        int total,
        @Nullable List<TopicPartitions> pending) {}
