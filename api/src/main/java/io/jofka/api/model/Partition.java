package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A partition. Offsets and size are those of the leader. If the leader does not respond, they are those of the replica
 * on the node that does, and absent if it has none. {@code adding} and {@code removing} are absent unless replicas are
 * being moved. The local start and the remote figures are absent unless the topic is tiered.
 *
 * @param skippedOffsets how many of its offsets a recovery or restore has left unused; absent if none
 */
public record Partition(
        String topic,
        int partition,
        @Nullable Integer leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Replica> replicas,
        List<Integer> isr,
        List<Integer> eligible,
        @Nullable List<Integer> adding,
        @Nullable List<Integer> removing,
        @Nullable Long logStartOffset,
        @Nullable Long lastStableOffset,
        @Nullable Long highWatermark,
        @Nullable Long logEndOffset,
        @Nullable Long sizeBytes,
        @Nullable String offlineReason,
        @Nullable Long localStartOffset,
        @Nullable Long remoteEndOffset,
        @Nullable Long remoteBytes,
        @Nullable Long skippedOffsets) {}
