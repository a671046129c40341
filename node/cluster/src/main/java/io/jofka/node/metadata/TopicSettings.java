package io.jofka.node.metadata;

import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.ConfigLists;
import io.jofka.node.metadata.config.TopicConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The effective configuration of a topic, typed. Names are those of the keys ({@link TopicConfigKeys}); times are in
 * milliseconds; a negative retention means no limit.
 *
 * @param forced whether acks=all waits until records are flushed to disk ({@code durability=forced})
 * @param logAppendTime whether the append sets the timestamps of records
 * @param compressionType a codec's name, {@code uncompressed} or {@code producer}
 */
public record TopicSettings(
        boolean delete,
        boolean compact,
        String compressionType,
        int gzipLevel,
        int lz4Level,
        int zstdLevel,
        long deleteRetentionMs,
        boolean forced,
        int indexIntervalBytes,
        long maxCompactionLagMs,
        int maxMessageBytes,
        long timestampAfterMaxMs,
        long timestampBeforeMaxMs,
        boolean logAppendTime,
        double minCleanableDirtyRatio,
        long minCompactionLagMs,
        int minInsyncReplicas,
        long retentionBytes,
        long retentionMs,
        int segmentBytes,
        long segmentMs,
        Tiering tiering) {
    /** What applies if the topic is {@link TierTables#activation tiered}. A local retention of -2 is already resolved. */
    public record Tiering(
            long localRetentionMs, long localRetentionBytes, boolean copyDisabled, long copyLagMs, long copyLagBytes) {}

    /** The built-in defaults, overridden by these settings, without any node or cluster default. */
    public static TopicSettings of(Map<String, String> configs) {
        return of(key -> configs.getOrDefault(key.name(), key.defaultValue()));
    }

    static TopicSettings of(Function<ConfigKey, String> values) {
        Values of = new Values(values);
        List<String> policy = ConfigLists.split(of.text("cleanup.policy"));
        return new TopicSettings(
                policy.contains("delete"),
                policy.contains("compact"),
                of.text("compression.type"),
                of.intValue("compression.gzip.level"),
                of.intValue("compression.lz4.level"),
                of.intValue("compression.zstd.level"),
                of.longValue("delete.retention.ms"),
                of.text("durability").equals("forced"),
                of.intValue("index.interval.bytes"),
                of.longValue("max.compaction.lag.ms"),
                of.intValue("max.message.bytes"),
                of.longValue("message.timestamp.after.max.ms"),
                of.longValue("message.timestamp.before.max.ms"),
                of.text("message.timestamp.type").equals("LogAppendTime"),
                Double.parseDouble(of.text("min.cleanable.dirty.ratio")),
                of.longValue("min.compaction.lag.ms"),
                of.intValue("min.insync.replicas"),
                of.longValue("retention.bytes"),
                of.longValue("retention.ms"),
                of.intValue("segment.bytes"),
                of.longValue("segment.ms"),
                new Tiering(
                        of.local("retention.ms"),
                        of.local("retention.bytes"),
                        Boolean.parseBoolean(of.text("remote.log.copy.disable")),
                        of.longValue("remote.copy.lag.ms"),
                        of.longValue("remote.copy.lag.bytes")));
    }

    private record Values(Function<ConfigKey, String> source) {
        String text(String name) {
            return source.apply(TopicConfigKeys.table().key(name).orElseThrow()).strip();
        }

        long local(String total) {
            long local = longValue("local." + total);
            return local == -2 ? longValue(total) : local;
        }

        int intValue(String name) {
            return Integer.parseInt(text(name));
        }

        long longValue(String name) {
            return Long.parseLong(text(name));
        }
    }
}
