package io.jofka.node.metadata.config;

import io.jofka.node.metadata.config.ConfigCheck.Flag;
import io.jofka.node.metadata.config.ConfigCheck.ListOf;
import io.jofka.node.metadata.config.ConfigCheck.OneOf;
import io.jofka.node.metadata.config.ConfigCheck.Real;
import io.jofka.node.metadata.config.ConfigCheck.ReplicaList;
import io.jofka.node.metadata.config.ConfigCheck.Whole;
import io.jofka.node.metadata.config.ConfigCheck.WholeOrMinusOne;
import io.jofka.node.metadata.config.ConfigKey.Effect;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Configuration keys of topics: the names, defaults and ranges of Kafka 4.4, and {@code durability}. */
public final class TopicConfigKeys {
    private static final String NEVER = Long.toString(Long.MAX_VALUE);
    private static final Whole ANY_TIME = new Whole(0, Long.MAX_VALUE);

    static final Whole ANY_NUMBER = new Whole(Long.MIN_VALUE, Long.MAX_VALUE);

    private static final Whole LOCAL = new Whole(-2, Long.MAX_VALUE);
    private static final String NO_TIERS =
            "No effect: tiered storage is not supported; all segments stay on the disks of the nodes.";

    private static final ConfigTable TABLE = new ConfigTable(List.of(
            honoured(
                    "cleanup.policy",
                    ValueType.LIST,
                    "delete",
                    new ListOf(List.of("compact", "delete")),
                    "log.cleanup.policy",
                    "How old segments are cleaned up: 'delete' deletes them by age and size, 'compact' keeps the latest"
                            + " record of each key. Both can be set; an empty list keeps everything."),
            honoured(
                    "compression.type",
                    ValueType.STRING,
                    "producer",
                    new OneOf(List.of("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer")),
                    "compression.type",
                    "Compression codec of stored batches; 'producer' keeps the codec of the producer."),
            honoured(
                    "compression.gzip.level",
                    ValueType.INT,
                    "-1",
                    new WholeOrMinusOne(1, 9),
                    "compression.gzip.level",
                    "Compression level if compression.type is gzip; -1 for the codec's default."),
            honoured(
                    "compression.lz4.level",
                    ValueType.INT,
                    "9",
                    new Whole(1, 17),
                    "compression.lz4.level",
                    "Compression level if compression.type is lz4."),
            honoured(
                    "compression.zstd.level",
                    ValueType.INT,
                    "3",
                    new Whole(-131072, 22),
                    "compression.zstd.level",
                    "Compression level if compression.type is zstd."),
            honoured(
                    "delete.retention.ms",
                    ValueType.LONG,
                    "86400000",
                    ANY_TIME,
                    "log.cleaner.delete.retention.ms",
                    "Time for which a compacted topic keeps tombstones."),
            honoured(
                    "durability",
                    ValueType.STRING,
                    "forced",
                    new OneOf(List.of("forced", "replicated")),
                    "log.durability",
                    "When a write with acks=all is acknowledged: 'forced' after every in-sync replica has flushed it"
                            + " to disk, 'replicated' after it is in the page cache of each (Kafka's level)."),
            accepted(
                    "errors.deadletterqueue.group.enable",
                    ValueType.BOOLEAN,
                    "false",
                    new Flag(),
                    "",
                    "No effect: share groups, which write undeliverable records to the topic, are not supported."),
            accepted(
                    "file.delete.delay.ms",
                    ValueType.LONG,
                    "60000",
                    ANY_TIME,
                    "log.segment.delete.delay.ms",
                    "No effect: the files of a deleted segment are removed immediately; reads in progress continue."),
            accepted(
                    "flush.messages",
                    ValueType.LONG,
                    NEVER,
                    new Whole(1, Long.MAX_VALUE),
                    "log.flush.interval.messages",
                    "No effect: durability determines when data is flushed."),
            accepted(
                    "flush.ms",
                    ValueType.LONG,
                    NEVER,
                    ANY_TIME,
                    "log.flush.interval.ms",
                    "No effect: durability determines when data is flushed."),
            accepted(
                    "follower.replication.throttled.replicas",
                    ValueType.LIST,
                    "",
                    new ReplicaList(),
                    "",
                    "No effect: the throttle applies to all replicas that are being moved."),
            honoured(
                    "index.interval.bytes",
                    ValueType.INT,
                    "4096",
                    new Whole(0, Integer.MAX_VALUE),
                    "log.index.interval.bytes",
                    "Bytes between two entries of the offset index."),
            accepted(
                    "leader.replication.throttled.replicas",
                    ValueType.LIST,
                    "",
                    new ReplicaList(),
                    "",
                    "No effect: the throttle applies to all replicas that are being moved."),
            accepted("local.retention.bytes", ValueType.LONG, "-2", LOCAL, "log.local.retention.bytes", NO_TIERS),
            accepted("local.retention.ms", ValueType.LONG, "-2", LOCAL, "log.local.retention.ms", NO_TIERS),
            honoured(
                    "max.compaction.lag.ms",
                    ValueType.LONG,
                    NEVER,
                    new Whole(1, Long.MAX_VALUE),
                    "log.cleaner.max.compaction.lag.ms",
                    "Maximum time before a record of a compacted topic is compacted."),
            accepted(
                    "max.decompressed.message.bytes",
                    ValueType.INT,
                    "2147483639",
                    new Whole(1, 2147483639),
                    "max.decompressed.message.bytes",
                    "No effect: all topics have the same limit on the decompressed size of a batch."),
            honoured(
                    "max.message.bytes",
                    ValueType.INT,
                    "1048588",
                    new Whole(0, Integer.MAX_VALUE),
                    "message.max.bytes",
                    "Maximum size of a record batch in bytes, after compression."),
            accepted(
                    "message.downconversion.enable",
                    ValueType.BOOLEAN,
                    "true",
                    new Flag(),
                    "log.message.downconversion.enable",
                    "No effect: old record formats are not supported."),
            honoured(
                    "message.timestamp.after.max.ms",
                    ValueType.LONG,
                    "3600000",
                    ANY_TIME,
                    "log.message.timestamp.after.max.ms",
                    "How far in the future the create time of a record may be."),
            honoured(
                    "message.timestamp.before.max.ms",
                    ValueType.LONG,
                    NEVER,
                    ANY_TIME,
                    "log.message.timestamp.before.max.ms",
                    "How far in the past the create time of a record may be."),
            honoured(
                    "message.timestamp.type",
                    ValueType.STRING,
                    "CreateTime",
                    new OneOf(List.of("CreateTime", "LogAppendTime")),
                    "log.message.timestamp.type",
                    "Whether the timestamp of a record is set by the producer or is the time of the append."),
            honoured(
                    "min.cleanable.dirty.ratio",
                    ValueType.DOUBLE,
                    "0.5",
                    new Real(0, 1),
                    "log.cleaner.min.cleanable.ratio",
                    "Minimum ratio of uncompacted bytes at which a log is compacted."),
            honoured(
                    "min.compaction.lag.ms",
                    ValueType.LONG,
                    "0",
                    ANY_TIME,
                    "log.cleaner.min.compaction.lag.ms",
                    "Minimum time before a record is compacted."),
            honoured(
                    "min.insync.replicas",
                    ValueType.INT,
                    "1",
                    new Whole(1, Integer.MAX_VALUE),
                    "min.insync.replicas",
                    "Minimum number of in-sync replicas, including the leader, for a write with acks=all."),
            accepted(
                    "preallocate",
                    ValueType.BOOLEAN,
                    "false",
                    new Flag(),
                    "log.preallocate",
                    "No effect: segments grow as they are written."),
            accepted(
                    "remote.copy.lag.bytes",
                    ValueType.LONG,
                    "-1",
                    new Whole(-1, Long.MAX_VALUE),
                    "log.remote.copy.lag.bytes",
                    NO_TIERS),
            accepted(
                    "remote.copy.lag.ms",
                    ValueType.LONG,
                    "0",
                    new Whole(-1, Long.MAX_VALUE),
                    "log.remote.copy.lag.ms",
                    NO_TIERS),
            accepted("remote.log.copy.disable", ValueType.BOOLEAN, "false", new Flag(), "", NO_TIERS),
            accepted("remote.log.delete.on.disable", ValueType.BOOLEAN, "false", new Flag(), "", NO_TIERS),
            accepted(
                    "remote.storage.enable",
                    ValueType.BOOLEAN,
                    "false",
                    new Flag(),
                    "",
                    NO_TIERS + " Kafka clients cannot turn it on."),
            honoured(
                    "retention.bytes",
                    ValueType.LONG,
                    "-1",
                    ANY_NUMBER,
                    "log.retention.bytes",
                    "Size of a partition in bytes above which its oldest segments are deleted; negative for no limit."),
            honoured(
                    "retention.ms",
                    ValueType.LONG,
                    "604800000",
                    new Whole(-1, Long.MAX_VALUE),
                    "log.retention.ms",
                    "Age after which segments are deleted; -1 for no limit."),
            honoured(
                    "segment.bytes",
                    ValueType.INT,
                    "1073741824",
                    new Whole(1 << 20, Integer.MAX_VALUE),
                    "log.segment.bytes",
                    "Size in bytes at which a new segment is started."),
            accepted(
                    "segment.index.bytes",
                    ValueType.INT,
                    "10485760",
                    new Whole(4, Integer.MAX_VALUE),
                    "log.index.size.max.bytes",
                    "No effect: indexes are not preallocated and grow with their segment."),
            accepted(
                    "segment.jitter.ms",
                    ValueType.LONG,
                    "0",
                    ANY_TIME,
                    "log.roll.jitter.ms",
                    "No effect: segments roll when they are written to, not all at the same time."),
            honoured(
                    "segment.ms",
                    ValueType.LONG,
                    "604800000",
                    new Whole(1, Long.MAX_VALUE),
                    "log.roll.ms",
                    "Age at which a new segment is started, even if the current one is not full."),
            accepted(
                    "unclean.leader.election.enable",
                    ValueType.BOOLEAN,
                    "false",
                    new Flag(),
                    "unclean.leader.election.enable",
                    "No effect: a replica that may lack records becomes leader only on explicit request.")));

    private TopicConfigKeys() {}

    public static ConfigTable table() {
        return TABLE;
    }

    /** Why settings that are valid individually contradict each other; empty if they do not. */
    public static Optional<String> conflict(Map<String, String> configs) {
        String min = configs.get("min.compaction.lag.ms");
        String max = configs.get("max.compaction.lag.ms");
        if (min != null && max != null && Long.parseLong(min.strip()) > Long.parseLong(max.strip())) {
            return Optional.of("min.compaction.lag.ms must not be above max.compaction.lag.ms");
        }
        return Optional.empty();
    }

    private static ConfigKey honoured(
            String name, ValueType type, String value, ConfigCheck check, String nodeKey, String doc) {
        return new ConfigKey(name, type, value, check, nodeKey, Effect.HONOURED, doc);
    }

    private static ConfigKey accepted(
            String name, ValueType type, String value, ConfigCheck check, String nodeKey, String doc) {
        return new ConfigKey(name, type, value, check, nodeKey, Effect.ACCEPTED, doc);
    }
}
