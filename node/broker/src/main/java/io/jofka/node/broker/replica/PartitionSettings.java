package io.jofka.node.broker.replica;

import io.jofka.api.batch.Compression;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.partition.LeaderRules;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import java.util.Optional;

/**
 * The effective configuration of a topic, in the form that each component needs. Topics with equal settings should
 * share one object.
 *
 * @param compression codec of stored batches; empty keeps the producer's
 * @param compressionLevel level of that codec, -1 for its default
 * @param remote the metadata of the partition's remote log, if its topic is tiered
 */
public record PartitionSettings(
        TopicSettings topic,
        LogConfig log,
        LeaderRules rules,
        Optional<Compression> compression,
        int compressionLevel,
        Optional<RemoteLog> remote) {
    private static final long MIN_TIERED_SEGMENT_BYTES = 16L << 20;
    private static final long MAX_TIERED_SEGMENT_BYTES = 128L << 20;

    /**
     * @param producerExpiryMs {@code producer.id.expiration.ms} of this node
     * @param forcedMarkers see {@link LeaderRules}
     * @param retentionIntervalMs retention starts no new segment more often than it runs, so that a short one makes few files
     */
    public static PartitionSettings of(
            TopicSettings topic, long producerExpiryMs, boolean forcedMarkers, long retentionIntervalMs) {
        long spanMs = Math.max(retentionIntervalMs, LogConfig.maxSpanMs(topic.delete() ? topic.retentionMs() : -1));
        LogConfig log = new LogConfig(
                topic.segmentBytes(),
                Math.min(topic.segmentMs(), spanMs),
                topic.indexIntervalBytes(),
                topic.retentionMs(),
                topic.retentionBytes(),
                topic.delete(),
                topic.compact(),
                topic.deleteRetentionMs(),
                topic.minCompactionLagMs(),
                topic.maxCompactionLagMs(),
                topic.minCleanableDirtyRatio(),
                producerExpiryMs,
                Optional.empty());
        LeaderRules rules =
                new LeaderRules(topic.forced(), topic.minInsyncReplicas(), topic.logAppendTime(), forcedMarkers);
        Optional<Compression> codec = codec(topic.compressionType());
        return new PartitionSettings(
                topic, log, rules, codec, codec.map(c -> level(c, topic)).orElse(-1), Optional.empty());
    }

    /**
     * These settings for a tiered partition. Its log gets the local retention and is never compacted, whatever the node's
     * default is. Its segments are small, since only whole ones are deleted.
     */
    PartitionSettings tiered(RemoteLog pointer) {
        long localBytes = topic.tiering().localRetentionBytes();
        long segmentBytes = localBytes < 0
                ? MAX_TIERED_SEGMENT_BYTES
                : Math.clamp(localBytes / 4, MIN_TIERED_SEGMENT_BYTES, MAX_TIERED_SEGMENT_BYTES);
        LogConfig local = new LogConfig(
                Math.min(log.segmentBytes(), segmentBytes),
                log.segmentMs(),
                log.indexIntervalBytes(),
                topic.tiering().localRetentionMs(),
                localBytes,
                true,
                false,
                log.deleteRetentionMs(),
                log.minCompactionLagMs(),
                log.maxCompactionLagMs(),
                log.minCleanableDirtyRatio(),
                log.producerExpiryMs(),
                Optional.of(new LogConfig.Remote(pointer.logStart(), pointer.remoteEnd())));
        return new PartitionSettings(topic, local, rules, compression, compressionLevel, Optional.of(pointer));
    }

    /** 0 if the partition is not tiered. */
    long remoteEnd() {
        return remote.isPresent() ? remote.get().remoteEnd() : 0;
    }

    /**
     * The start of the whole log. A local log starts beyond the remote end only if records were deleted for good, usually
     * before the topic was tiered.
     *
     * @param localStart must have been read before these settings
     */
    long logStart(long localStart) {
        return remote.isPresent() && localStart <= remoteEnd() ? remote.get().logStart() : localStart;
    }

    /** Whether a local log reaches the remote end, and has the same records as the object store where they overlap. */
    boolean continuesRemote(Log local) {
        if (remote.isEmpty() || local.logStartOffset() >= remoteEnd()) {
            return true;
        }
        if (!remote.get().hasRecords()) {
            return local.logEndOffset() >= remoteEnd();
        }
        int lastEpoch = remote.get().manifest().lastEpoch();
        Log.EpochEnd end = local.endOffsetFor(lastEpoch);
        return end.epoch() == lastEpoch && end.endOffset() >= remoteEnd();
    }

    private static Optional<Compression> codec(String name) {
        return switch (name) {
            case "producer" -> Optional.empty();
            case "uncompressed" -> Optional.of(Compression.NONE);
            default ->
                Optional.of(Compression.byConfigName(name)
                        .orElseThrow(() -> new IllegalStateException("compression.type " + name)));
        };
    }

    private static int level(Compression codec, TopicSettings topic) {
        return switch (codec) {
            case NONE, SNAPPY -> -1;
            case GZIP -> topic.gzipLevel();
            case LZ4 -> topic.lz4Level();
            case ZSTD -> topic.zstdLevel();
        };
    }
}
