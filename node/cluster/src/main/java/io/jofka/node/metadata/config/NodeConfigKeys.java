package io.jofka.node.metadata.config;

import io.jofka.node.metadata.config.ConfigCheck.Flag;
import io.jofka.node.metadata.config.ConfigCheck.OneOf;
import io.jofka.node.metadata.config.ConfigCheck.Whole;
import io.jofka.node.metadata.config.ConfigKey.Effect;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The dynamic configuration keys of nodes and of the cluster-wide default: defaults for new topics and, under Kafka's
 * broker names, the defaults of topic and group settings.
 */
public final class NodeConfigKeys {
    public static final String NUM_PARTITIONS = "num.partitions";
    public static final String DEFAULT_REPLICATION_FACTOR = "default.replication.factor";
    /** Bytes per second that a node fetches for replicas that are being moved to it. */
    public static final String MOVE_RATE = "follower.replication.throttled.rate";

    /** Bytes per second that a node sends for replicas that are being moved to other nodes. */
    public static final String LEAVE_RATE = "leader.replication.throttled.rate";

    public static final String AUTO_CREATE_TOPICS = "auto.create.topics.enable";

    /** What happens in the whole cluster with requests that the ACLs deny. */
    public static final String SECURITY_MODE = "security.mode";

    private static final ConfigTable TABLE = new ConfigTable(rows());

    private NodeConfigKeys() {}

    public static ConfigTable table() {
        return TABLE;
    }

    /** Why a key is only accepted, as its description says; empty for other keys. */
    public static Optional<String> reasonForNoEffect(String name) {
        return TopicConfigKeys.table().keys().stream()
                .filter(key -> key.nodeKey().equals(name))
                .findFirst()
                .or(() -> TABLE.key(name))
                .filter(key -> key.effect() == Effect.ACCEPTED)
                .map(key -> key.doc().replaceAll("^No effect: |\\.$", ""));
    }

    private static List<ConfigKey> rows() {
        List<ConfigKey> rows = new ArrayList<>();
        rows.add(new ConfigKey(
                AUTO_CREATE_TOPICS,
                ValueType.BOOLEAN,
                "true",
                new Flag(),
                "",
                Effect.HONOURED,
                "Whether a metadata request for a missing topic creates it."));
        rows.add(
                new ConfigKey(
                        DEFAULT_REPLICATION_FACTOR,
                        ValueType.INT,
                        "3",
                        new Whole(1, Short.MAX_VALUE),
                        "",
                        Effect.HONOURED,
                        "Replicas per partition of a new topic if the request does not specify them. Unless this is set, such a topic also gets min.insync.replicas=2, and a cluster with fewer than three brokers uses 1."));
        rows.add(new ConfigKey(
                MOVE_RATE,
                ValueType.LONG,
                Long.toString(Long.MAX_VALUE),
                new Whole(1, Long.MAX_VALUE),
                "",
                Effect.HONOURED,
                "Maximum bytes per second that a node fetches for replicas being moved to it until they are in sync."));
        rows.add(new ConfigKey(
                LEAVE_RATE,
                ValueType.LONG,
                Long.toString(Long.MAX_VALUE),
                new Whole(1, Long.MAX_VALUE),
                "",
                Effect.HONOURED,
                "Maximum bytes per second that a leader sends for replicas being moved to other nodes until they are"
                        + " in sync."));
        rows.add(new ConfigKey(
                NUM_PARTITIONS,
                ValueType.INT,
                "1",
                new Whole(1, Integer.MAX_VALUE),
                "",
                Effect.HONOURED,
                "Partitions of a new topic if the request does not specify them."));
        rows.add(new ConfigKey(
                SECURITY_MODE,
                ValueType.STRING,
                "off",
                new OneOf(List.of("off", "observe", "enforce")),
                "",
                Effect.HONOURED,
                "Cluster-wide only: what happens with requests that the ACLs deny. observe: they are served and"
                        + " reported. enforce: they are rejected. A node's jofka.security.mode can be stricter. Only a"
                        + " super user can change it."));
        rows.addAll(withoutEffect());
        rows.addAll(defaultsOf("topic", TopicConfigKeys.table()));
        rows.addAll(defaultsOf("group", GroupConfigs.table()));
        return rows;
    }

    private static List<ConfigKey> defaultsOf(String resource, ConfigTable table) {
        return table.keys().stream()
                .filter(key -> !key.nodeKey().isEmpty())
                .map(key -> new ConfigKey(
                        key.nodeKey(),
                        key.type(),
                        key.defaultValue(),
                        key.nodeKey().equals("log.retention.ms") ? TopicConfigKeys.ANY_NUMBER : key.check(),
                        "",
                        key.effect(),
                        "Default of the " + resource + " configuration " + key.name() + "."))
                .toList();
    }

    /** Scripts for Kafka set these on a running broker, to give it more threads or to spare a disk. */
    private static List<ConfigKey> withoutEffect() {
        String threads = "No effect: threads are created on demand.";
        return List.of(
                accepted("background.threads", ValueType.INT, "10", 1, threads),
                accepted("log.cleaner.threads", ValueType.INT, "1", 0, threads),
                accepted("num.io.threads", ValueType.INT, "8", 1, threads),
                accepted("num.network.threads", ValueType.INT, "3", 1, threads),
                accepted("num.recovery.threads.per.data.dir", ValueType.INT, "2", 1, threads),
                accepted("num.replica.fetchers", ValueType.INT, "1", 1, threads),
                accepted(
                        "replica.alter.log.dirs.io.max.bytes.per.second",
                        ValueType.LONG,
                        Long.toString(Long.MAX_VALUE),
                        1,
                        "No effect: a node has only one log directory."));
    }

    private static ConfigKey accepted(String name, ValueType type, String value, long min, String doc) {
        long max = type == ValueType.INT ? Integer.MAX_VALUE : Long.MAX_VALUE;
        return new ConfigKey(name, type, value, new Whole(min, max), "", Effect.ACCEPTED, doc);
    }
}
