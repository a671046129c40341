package io.jofka.api.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A queue with the number of its records in each state.
 *
 * @param dying records that wait for their copy in the dead-letter topic
 * @param expired records that were deleted, or whose topic was removed, before they were done
 * @param oldestSeconds how long the next record has been ready
 * @param blocked why the queue cannot go on; null if it can
 * @param members consumers of the Kafka protocol
 * @param partitions null in lists
 * @param estimated true if {@code ready} or {@code removed} includes offsets that were not read, which may be delayed records or none
 * @param removed in the response to a reset: the unfinished and dead records that it has skipped, if any
 * @param units of the configurations that have one, as in {@link ConfigEntry}; null in lists
 */
public record QueueInfo(
        String name,
        List<String> topics,
        long ready,
        long waitingForKey,
        long locked,
        long delayed,
        long dying,
        long dead,
        long expired,
        long oldestSeconds,
        @Nullable String blocked,
        boolean paused,
        int members,
        int coordinator,
        Map<String, String> configs,
        @Nullable List<QueuePartition> partitions,
        @Nullable Push push,
        @Nullable Boolean estimated,
        @Nullable Long removed,
        @Nullable Map<String, String> units) {}
