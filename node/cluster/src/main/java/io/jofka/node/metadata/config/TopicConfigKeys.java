package io.jofka.node.metadata.config;

import static io.jofka.node.metadata.config.KeyRow.flag;
import static io.jofka.node.metadata.config.KeyRow.intAtLeast;
import static io.jofka.node.metadata.config.KeyRow.longAtLeast;
import static io.jofka.node.metadata.config.KeyRow.row;

import io.jofka.node.metadata.config.ConfigCheck.DoubleRange;
import io.jofka.node.metadata.config.ConfigCheck.IntegerRange;
import io.jofka.node.metadata.config.ConfigCheck.IntegerRangeOrMinusOne;
import io.jofka.node.metadata.config.ConfigCheck.ListOf;
import io.jofka.node.metadata.config.ConfigCheck.OneOf;
import io.jofka.node.metadata.config.ConfigCheck.ReplicaList;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Configuration keys of topics: the names, defaults and ranges of Kafka 4.4, {@code durability} and {@code schema.*}. */
public final class TopicConfigKeys {
    private static final String NEVER = Long.toString(Long.MAX_VALUE);
    private static final IntegerRange ANY_TIME = new IntegerRange(0, Long.MAX_VALUE);

    static final IntegerRange ANY_NUMBER = new IntegerRange(Long.MIN_VALUE, Long.MAX_VALUE);

    private static final IntegerRange LOCAL = new IntegerRange(-2, Long.MAX_VALUE);

    private static final OneOf SCHEMA_CHECKS = new OneOf(List.of("off", "id", "full"));

    public static final ConfigKey SCHEMA_KEY =
            row("schema.key", ValueType.STRING, "off", SCHEMA_CHECKS).honoured("Like schema.value, for keys.");
    public static final ConfigKey SCHEMA_VALUE = row("schema.value", ValueType.STRING, "off", SCHEMA_CHECKS)
            .honoured(
                    "Which values the topic accepts: 'off' all, 'id' those with the id of a schema in the topic's subject,"
                            + " 'full' those that are also valid for that schema.");
    public static final ConfigCheck SCHEMA_VERSIONS = new ConfigCheck.Matching(
            Pattern.compile("auto|latest|[1-9][0-9]{0,8}"), "auto, latest or a version number");
    public static final ConfigKey SCHEMA_KEY_VERSION = row(
                    "schema.key.version", ValueType.STRING, "auto", SCHEMA_VERSIONS)
            .honoured(
                    "Like schema.value.version, for keys. With 'auto', a key keeps its version, and so its partition.");
    public static final ConfigKey SCHEMA_VALUE_VERSION = row(
                    "schema.value.version", ValueType.STRING, "auto", SCHEMA_VERSIONS)
            .honoured(
                    "The version that encodes plain JSON values. 'auto' selects the newest one that accepts a value without changing its meaning.");
    public static final ConfigKey SCHEMA_SUBJECTS = row(
                    "schema.subjects", ValueType.STRING, "topic", new OneOf(List.of("topic", "record", "topic-record")))
            .honoured(
                    "How the topic's subjects are named: 'topic' for TOPIC-key and TOPIC-value, 'record' for the full name"
                            + " of the record type, 'topic-record' for TOPIC-NAME.");

    private static final ConfigTable TABLE = new ConfigTable(List.of(
            row("cleanup.policy", ValueType.LIST, "delete", new ListOf(List.of("compact", "delete")))
                    .defaultFrom("log.cleanup.policy")
                    .honoured(
                            "How old segments are cleaned up: 'delete' deletes them by age and size, 'compact' keeps the latest"
                                    + " record of each key. Both can be set; an empty list keeps everything."),
            row(
                            "compression.type",
                            ValueType.STRING,
                            "producer",
                            new OneOf(List.of("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer")))
                    .defaultFrom("compression.type")
                    .honoured("Compression codec of stored batches; 'producer' keeps the codec of the producer."),
            row("compression.gzip.level", ValueType.INT, "-1", new IntegerRangeOrMinusOne(1, 9))
                    .defaultFrom("compression.gzip.level")
                    .honoured("Compression level if compression.type is gzip; -1 for the codec's default."),
            row("compression.lz4.level", ValueType.INT, "9", new IntegerRange(1, 17))
                    .defaultFrom("compression.lz4.level")
                    .honoured("Compression level if compression.type is lz4."),
            row("compression.zstd.level", ValueType.INT, "3", new IntegerRange(-131072, 22))
                    .defaultFrom("compression.zstd.level")
                    .honoured("Compression level if compression.type is zstd."),
            row("delete.retention.ms", ValueType.LONG, "86400000", ANY_TIME)
                    .defaultFrom("log.cleaner.delete.retention.ms")
                    .honoured("Time for which a compacted topic keeps tombstones."),
            row("durability", ValueType.STRING, "forced", new OneOf(List.of("forced", "replicated")))
                    .defaultFrom("log.durability")
                    .honoured(
                            "When a write with acks=all is acknowledged: 'forced' after every in-sync replica has flushed it"
                                    + " to disk, 'replicated' after it is in the page cache of each (Kafka's level)."),
            flag("errors.deadletterqueue.group.enable", "false")
                    .honoured("Whether queues may use the topic as their dead-letter topic."),
            row("file.delete.delay.ms", ValueType.LONG, "60000", ANY_TIME)
                    .defaultFrom("log.segment.delete.delay.ms")
                    .accepted("the files of a deleted segment are removed immediately; reads in progress continue"),
            longAtLeast("flush.messages", NEVER, 1)
                    .defaultFrom("log.flush.interval.messages")
                    .accepted("durability determines when data is flushed"),
            row("flush.ms", ValueType.LONG, NEVER, ANY_TIME)
                    .defaultFrom("log.flush.interval.ms")
                    .accepted("durability determines when data is flushed"),
            row("follower.replication.throttled.replicas", ValueType.LIST, "", new ReplicaList())
                    .accepted("the throttle applies to all replicas that are being moved"),
            intAtLeast("index.interval.bytes", "4096", 0)
                    .defaultFrom("log.index.interval.bytes")
                    .honoured("Bytes between two entries of the offset index."),
            row("leader.replication.throttled.replicas", ValueType.LIST, "", new ReplicaList())
                    .accepted("the throttle applies to all replicas that are being moved"),
            row("local.retention.bytes", ValueType.LONG, "-2", LOCAL)
                    .defaultFrom("log.local.retention.bytes")
                    .honoured(
                            "Bytes of a tiered partition that stay on disk after their upload; -2 means retention.bytes."),
            row("local.retention.ms", ValueType.LONG, "-2", LOCAL)
                    .defaultFrom("log.local.retention.ms")
                    .honoured(
                            "How long records of a tiered topic stay on disk, if they are uploaded; -2 means retention.ms."),
            longAtLeast("max.compaction.lag.ms", NEVER, 1)
                    .defaultFrom("log.cleaner.max.compaction.lag.ms")
                    .honoured("Maximum time before a record of a compacted topic is compacted."),
            row("max.decompressed.message.bytes", ValueType.INT, "2147483639", new IntegerRange(1, 2147483639))
                    .defaultFrom("max.decompressed.message.bytes")
                    .accepted("all topics have the same limit on the decompressed size of a batch"),
            intAtLeast("max.message.bytes", "1048588", 0)
                    .defaultFrom("message.max.bytes")
                    .honoured("Maximum size of a record batch in bytes, after compression."),
            flag("message.downconversion.enable", "true")
                    .defaultFrom("log.message.downconversion.enable")
                    .accepted("old record formats are not supported"),
            row("message.timestamp.after.max.ms", ValueType.LONG, "3600000", ANY_TIME)
                    .defaultFrom("log.message.timestamp.after.max.ms")
                    .honoured("How far in the future the create time of a record may be."),
            row("message.timestamp.before.max.ms", ValueType.LONG, NEVER, ANY_TIME)
                    .defaultFrom("log.message.timestamp.before.max.ms")
                    .honoured("How far in the past the create time of a record may be."),
            row(
                            "message.timestamp.type",
                            ValueType.STRING,
                            "CreateTime",
                            new OneOf(List.of("CreateTime", "LogAppendTime")))
                    .defaultFrom("log.message.timestamp.type")
                    .honoured("Whether the timestamp of a record is set by the producer or is the time of the append."),
            row("min.cleanable.dirty.ratio", ValueType.DOUBLE, "0.5", new DoubleRange(0, 1))
                    .defaultFrom("log.cleaner.min.cleanable.ratio")
                    .honoured("Minimum ratio of uncompacted bytes at which a log is compacted."),
            row("min.compaction.lag.ms", ValueType.LONG, "0", ANY_TIME)
                    .defaultFrom("log.cleaner.min.compaction.lag.ms")
                    .honoured("Minimum time before a record is compacted."),
            intAtLeast("min.insync.replicas", "1", 1)
                    .defaultFrom("min.insync.replicas")
                    .honoured(
                            "Minimum number of in-sync replicas, including the leader, for a write with acks=all. Unless this is set, a topic with three or more replicas gets 2."),
            flag("preallocate", "false").defaultFrom("log.preallocate").accepted("segments grow as they are written"),
            longAtLeast("remote.copy.lag.bytes", "-1", -1)
                    .defaultFrom("log.remote.copy.lag.bytes")
                    .honoured(
                            "Uploads wait until this many newer bytes exist, or for remote.copy.lag.ms; -1 means the local retention."),
            longAtLeast("remote.copy.lag.ms", "0", -1)
                    .defaultFrom("log.remote.copy.lag.ms")
                    .honoured(
                            "Uploads wait until records are this old, or for remote.copy.lag.bytes; -1 means the local retention."),
            flag("remote.log.copy.disable", "false")
                    .honoured(
                            "Stops uploads; remote records stay readable. The local retention must equal the total one."),
            flag("remote.log.delete.on.disable", "false")
                    .honoured("Allows turning remote.storage.enable off, which deletes the remote records."),
            flag("remote.storage.enable", "false")
                    .honoured("Uploads records to the store of jofka.tier.url. Not for compacted topics."),
            row("retention.bytes", ValueType.LONG, "-1", ANY_NUMBER)
                    .defaultFrom("log.retention.bytes")
                    .honoured(
                            "Size of a partition in bytes above which its oldest segments are deleted; negative for no limit."),
            longAtLeast("retention.ms", "604800000", -1)
                    .defaultFrom("log.retention.ms")
                    .honoured("Time for which records stay after they were written; -1 for no limit."),
            SCHEMA_KEY,
            SCHEMA_KEY_VERSION,
            SCHEMA_SUBJECTS,
            SCHEMA_VALUE,
            SCHEMA_VALUE_VERSION,
            intAtLeast("segment.bytes", "1073741824", 1 << 20)
                    .defaultFrom("log.segment.bytes")
                    .honoured("Size in bytes at which a new segment is started."),
            intAtLeast("segment.index.bytes", "10485760", 4)
                    .defaultFrom("log.index.size.max.bytes")
                    .accepted("indexes are not preallocated and grow with their segment"),
            row("segment.jitter.ms", ValueType.LONG, "0", ANY_TIME)
                    .defaultFrom("log.roll.jitter.ms")
                    .accepted("segments roll when they are written to, not all at the same time"),
            longAtLeast("segment.ms", "604800000", 1)
                    .defaultFrom("log.roll.ms")
                    .honoured(
                            "Age at which a new segment is started, even if the current one is not full. Retention lowers it to a quarter of retention.ms."),
            flag("unclean.leader.election.enable", "false")
                    .defaultFrom("unclean.leader.election.enable")
                    .accepted("a replica that may lack records becomes leader only on explicit request")));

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
}
