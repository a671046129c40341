package io.jofka.node.metadata.config;

import static io.jofka.node.metadata.config.KeyRow.flag;
import static io.jofka.node.metadata.config.KeyRow.intAtLeast;
import static io.jofka.node.metadata.config.KeyRow.longAtLeast;
import static io.jofka.node.metadata.config.KeyRow.row;

import io.jofka.node.metadata.config.ConfigCheck.IntegerRange;
import io.jofka.node.metadata.config.ConfigCheck.ListOf;
import io.jofka.node.metadata.config.ConfigCheck.OneOf;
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
    public static final String FOLLOWER_THROTTLE_RATE = "follower.replication.throttled.rate";

    /** Bytes per second that a node sends for replicas that are being moved to other nodes. */
    public static final String LEADER_THROTTLE_RATE = "leader.replication.throttled.rate";

    public static final String AUTO_CREATE_TOPICS = "auto.create.topics.enable";

    /** What happens in the whole cluster with requests that the ACLs deny. */
    public static final String SECURITY_MODE = "security.mode";

    /** The protections without which no node starts. */
    public static final String SECURITY_REQUIRED = "security.required";

    /** The keys that only a super user may change, and that have an effect only for the whole cluster. */
    public static final List<String> SECURITY = List.of(SECURITY_MODE, SECURITY_REQUIRED);

    /** Whether the logs may be newer than the metadata, after {@code jofka raft recover}. */
    public static final String RECOVERY_MODE = "recovery.mode";

    public static final ConfigKey RECOVERY_GAP = row(
                    "recovery.offset.gap", ValueType.LONG, "1000000000", new IntegerRange(0, 1_000_000_000_000L))
            .honoured(
                    "Offsets that a partition skips after an unclean election or a restore from a store, and ten times in recovery mode, so that new records do not get those of lost ones.");

    private static final ConfigTable TABLE = new ConfigTable(rows());

    private NodeConfigKeys() {}

    public static ConfigTable table() {
        return TABLE;
    }

    /** Why a key is only accepted; empty for other keys. */
    public static Optional<String> reasonForNoEffect(String name) {
        return TABLE.key(name).filter(key -> key.effect() == Effect.ACCEPTED).map(ConfigKey::reason);
    }

    private static List<ConfigKey> rows() {
        List<ConfigKey> rows = new ArrayList<>();
        rows.add(flag(AUTO_CREATE_TOPICS, "true")
                .honoured("Whether a Kafka client or a producer of the REST Proxy API creates a missing topic."));
        rows.add(
                row(DEFAULT_REPLICATION_FACTOR, ValueType.INT, "3", new IntegerRange(1, Short.MAX_VALUE))
                        .honoured(
                                "Replicas per partition of a new topic if the request does not specify them. Unless this is set, a cluster with fewer than three brokers uses 1."));
        rows.add(
                longAtLeast(FOLLOWER_THROTTLE_RATE, Long.toString(Long.MAX_VALUE), 1)
                        .honoured(
                                "Maximum bytes per second that a node fetches for replicas being moved to it until they are in sync."));
        rows.add(longAtLeast(LEADER_THROTTLE_RATE, Long.toString(Long.MAX_VALUE), 1)
                .honoured(
                        "Maximum bytes per second that a leader sends for replicas being moved to other nodes until they are"
                                + " in sync."));
        rows.add(intAtLeast(NUM_PARTITIONS, "1", 1)
                .honoured("Partitions of a new topic if the request does not specify them."));
        rows.add(row(SECURITY_MODE, ValueType.STRING, "off", new OneOf(List.of("off", "observe", "enforce")))
                .honoured(
                        "Cluster-wide only: what happens with requests that the ACLs deny. observe: they are served and"
                                + " reported. enforce: they are rejected. A node's jofka.security.mode can be stricter. Only a"
                                + " super user can change it."));
        rows.add(
                row(
                                SECURITY_REQUIRED,
                                ValueType.LIST,
                                "",
                                new ListOf(List.of("logins", "acls", "tls", "peer-tls", "off")))
                        .honoured(
                                "Cluster-wide only: the protections without which no node starts. A node that requires logins adds"
                                        + " its own when it starts, unless the value is off. Only a super user can change it."));
        rows.add(
                flag(RECOVERY_MODE, "false")
                        .honoured(
                                "Set by 'jofka raft recover'. No record expires or is compacted, and a node that starts adds the logs that the metadata lacks."));
        rows.add(RECOVERY_GAP);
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
                        "Default of the " + resource + " configuration " + key.name() + ".",
                        key.reason()))
                .toList();
    }

    /** Scripts for Kafka set these on a running broker, to give it more threads or to spare a disk. */
    private static List<ConfigKey> withoutEffect() {
        String threads = "threads are created on demand";
        return List.of(
                intAtLeast("background.threads", "10", 1).accepted(threads),
                intAtLeast("log.cleaner.threads", "1", 0).accepted(threads),
                intAtLeast("num.io.threads", "8", 1).accepted(threads),
                intAtLeast("num.network.threads", "3", 1).accepted(threads),
                intAtLeast("num.recovery.threads.per.data.dir", "2", 1).accepted(threads),
                intAtLeast("num.replica.fetchers", "1", 1).accepted(threads),
                longAtLeast("replica.alter.log.dirs.io.max.bytes.per.second", Long.toString(Long.MAX_VALUE), 1)
                        .accepted("a node has only one log directory"));
    }
}
