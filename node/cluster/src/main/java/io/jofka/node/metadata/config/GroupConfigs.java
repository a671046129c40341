package io.jofka.node.metadata.config;

import io.jofka.node.metadata.config.ConfigCheck.Any;
import io.jofka.node.metadata.config.ConfigCheck.Flag;
import io.jofka.node.metadata.config.ConfigCheck.Matching;
import io.jofka.node.metadata.config.ConfigCheck.OneOf;
import io.jofka.node.metadata.config.ConfigCheck.Whole;
import io.jofka.node.metadata.config.ConfigKey.Effect;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Configuration keys of groups, with the names of Kafka 4.4. Those with a constant have an effect.
 */
public final class GroupConfigs {
    /** {@link StartKeys} has the settings that narrow this range. */
    private static final Whole LIMITED = new Whole(1, Integer.MAX_VALUE);

    /** For members that do not request a session timeout. */
    public static final ConfigKey SESSION_TIMEOUT = new ConfigKey(
            "consumer.session.timeout.ms",
            ValueType.INT,
            "45000",
            LIMITED,
            "group.consumer.session.timeout.ms",
            Effect.HONOURED,
            "Time without a heartbeat after which a member of the consumer protocol is removed from its group,"
                    + " unless the member requests another timeout.");

    /** For members of the consumer protocol while their group does not change. */
    public static final ConfigKey HEARTBEAT_INTERVAL = new ConfigKey(
            "consumer.heartbeat.interval.ms",
            ValueType.INT,
            "500",
            LIMITED,
            "group.consumer.heartbeat.interval.ms",
            Effect.HONOURED,
            "Time between heartbeats of a member of the consumer protocol, at most a third of the session timeout."
                    + " It limits how long members take to notice a rebalance; during a rebalance, the interval is"
                    + " 100 ms. Kafka's default is 5000.");

    /** For members of streams groups. */
    public static final ConfigKey STREAMS_SESSION_TIMEOUT = new ConfigKey(
            "streams.session.timeout.ms",
            ValueType.INT,
            "45000",
            LIMITED,
            "group.streams.session.timeout.ms",
            Effect.HONOURED,
            "Time without a heartbeat after which a member is removed from a streams group.");

    /** For members of streams groups while their group does not change. */
    public static final ConfigKey STREAMS_HEARTBEAT_INTERVAL = new ConfigKey(
            "streams.heartbeat.interval.ms",
            ValueType.INT,
            "500",
            LIMITED,
            "group.streams.heartbeat.interval.ms",
            Effect.HONOURED,
            "Time between heartbeats of a member of a streams group, at most a third of the session timeout; during a"
                    + " rebalance, the interval is 100 ms. Kafka's default is 5000.");

    /** Copies of the state of each task. */
    public static final ConfigKey STANDBYS = new ConfigKey(
            "streams.num.standby.replicas",
            ValueType.INT,
            "0",
            new Whole(0, Integer.MAX_VALUE),
            "group.streams.num.standby.replicas",
            Effect.HONOURED,
            "How many processes besides the active one keep a copy of the state of each task, as far as there are"
                    + " that many.");

    /** Tasks that are copied at the same time before they move. */
    public static final ConfigKey WARMUPS = new ConfigKey(
            "streams.num.warmup.replicas",
            ValueType.INT,
            "2",
            new Whole(0, Integer.MAX_VALUE),
            "group.streams.num.warmup.replicas",
            Effect.HONOURED,
            "How many tasks of a group may be copied at the same time before they move to another process. With 0,"
                    + " tasks move immediately and restore their state afterwards.");

    /** When a copy counts as complete. */
    public static final ConfigKey RECOVERY_LAG = new ConfigKey(
            "streams.acceptable.recovery.lag",
            ValueType.LONG,
            "10000",
            new Whole(0, Long.MAX_VALUE),
            "group.streams.acceptable.recovery.lag",
            Effect.HONOURED,
            "Records that the copy of a task may be behind when the task moves to it.");

    /** How often members report their copies. */
    public static final ConfigKey TASK_OFFSET_INTERVAL = new ConfigKey(
            "streams.task.offset.interval.ms",
            ValueType.INT,
            "60000",
            new Whole(1, Integer.MAX_VALUE),
            "group.streams.task.offset.interval.ms",
            Effect.HONOURED,
            "How often members report how far they have copied the state of tasks. A complete copy is reported"
                    + " immediately.");

    private static final String AT_ONCE = "No effect: partitions are assigned immediately.";
    private static final String TASKS_AT_ONCE = "No effect: tasks are assigned immediately.";
    private static final String ONE_ASSIGNOR = "No effect: there is one assignor, which keeps tasks where they are.";
    private static final String NO_SHARE_GROUPS = "No effect: share groups are not supported.";
    private static final Pattern RESET = Pattern.compile(
            "latest|earliest|by_duration:P(?=.)(\\d+D)?(T(?=.)(\\d+H)?(\\d+M)?(\\d+(\\.\\d+)?S)?)?",
            Pattern.CASE_INSENSITIVE);

    private static final ConfigTable TABLE = new ConfigTable(rows());

    private GroupConfigs() {}

    public static ConfigTable table() {
        return TABLE;
    }

    private static List<ConfigKey> rows() {
        List<ConfigKey> rows = new ArrayList<>();
        rows.add(SESSION_TIMEOUT);
        rows.add(HEARTBEAT_INTERVAL);
        rows.add(number("consumer.assignment.interval.ms", "1000", 0, AT_ONCE));
        rows.add(flag("consumer.assignor.offload.enable", "true", AT_ONCE));
        rows.addAll(List.of(
                flag("errors.deadletterqueue.copy.record.enable", "false", NO_SHARE_GROUPS),
                text("errors.deadletterqueue.topic.name", ValueType.STRING, NO_SHARE_GROUPS),
                number("share.assignment.interval.ms", "1000", 0, NO_SHARE_GROUPS),
                flag("share.assignor.offload.enable", "true", NO_SHARE_GROUPS),
                accepted(
                        "share.auto.offset.reset",
                        ValueType.STRING,
                        "latest",
                        new Matching(RESET, "latest, earliest or by_duration:PnDTnHnMn.nS"),
                        NO_SHARE_GROUPS),
                number("share.delivery.count.limit", "5", 2, NO_SHARE_GROUPS),
                number("share.heartbeat.interval.ms", "5000", 1, NO_SHARE_GROUPS),
                accepted(
                        "share.isolation.level",
                        ValueType.STRING,
                        "read_uncommitted",
                        new OneOf(List.of("read_committed", "read_uncommitted")),
                        NO_SHARE_GROUPS),
                number("share.partition.max.record.locks", "2000", 100, NO_SHARE_GROUPS),
                number("share.record.lock.duration.ms", "30000", 1_000, NO_SHARE_GROUPS),
                flag("share.renew.acknowledge.enable", "true", NO_SHARE_GROUPS),
                number("share.session.timeout.ms", "45000", 1, NO_SHARE_GROUPS)));
        rows.addAll(List.of(
                RECOVERY_LAG,
                number("streams.assignment.interval.ms", "1000", 0, TASKS_AT_ONCE),
                accepted("streams.assignor.name", ValueType.STRING, "sticky", new Any("any text"), ONE_ASSIGNOR),
                flag("streams.assignor.offload.enable", "true", TASKS_AT_ONCE),
                STREAMS_HEARTBEAT_INTERVAL,
                number("streams.initial.rebalance.delay.ms", "3000", 0, TASKS_AT_ONCE),
                STANDBYS,
                WARMUPS,
                text(
                        "streams.rack.aware.assignment.tags",
                        ValueType.LIST,
                        "No effect: standby tasks are spread over processes, whatever their tags."),
                STREAMS_SESSION_TIMEOUT,
                TASK_OFFSET_INTERVAL));
        return rows;
    }

    private static ConfigKey number(String name, String value, int min, String doc) {
        return accepted(name, ValueType.INT, value, new Whole(min, Integer.MAX_VALUE), doc);
    }

    private static ConfigKey flag(String name, String value, String doc) {
        return accepted(name, ValueType.BOOLEAN, value, new Flag(), doc);
    }

    private static ConfigKey text(String name, ValueType type, String doc) {
        return accepted(name, type, "", new Any("any text"), doc);
    }

    private static ConfigKey accepted(String name, ValueType type, String value, ConfigCheck check, String doc) {
        return new ConfigKey(name, type, value, check, "", Effect.ACCEPTED, doc);
    }
}
