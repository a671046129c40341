package io.jofka.node.metadata.config;

import static io.jofka.node.metadata.config.KeyRow.flag;
import static io.jofka.node.metadata.config.KeyRow.intAtLeast;
import static io.jofka.node.metadata.config.KeyRow.longAtLeast;
import static io.jofka.node.metadata.config.KeyRow.row;

import io.jofka.node.metadata.config.ConfigCheck.Any;
import io.jofka.node.metadata.config.ConfigCheck.IntegerRange;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Configuration keys of groups, with the names of Kafka 4.4. Those with a constant have an effect. Features add more. */
public final class GroupConfigs {
    /** A key of queues. Whoever sets it must be allowed to write to the topic that it names. */
    public static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    /** {@link StartKeys} has the settings that narrow this range. */
    private static final IntegerRange LIMITED = new IntegerRange(1, Integer.MAX_VALUE);

    /** For members that do not request a session timeout. */
    public static final ConfigKey SESSION_TIMEOUT = row("consumer.session.timeout.ms", ValueType.INT, "45000", LIMITED)
            .defaultFrom("group.consumer.session.timeout.ms")
            .honoured(
                    "Time without a heartbeat after which a member of the consumer protocol is removed from its group,"
                            + " unless the member requests another timeout.");

    /** For members of the consumer protocol while their group does not change. */
    public static final ConfigKey HEARTBEAT_INTERVAL = row(
                    "consumer.heartbeat.interval.ms", ValueType.INT, "500", LIMITED)
            .defaultFrom("group.consumer.heartbeat.interval.ms")
            .honoured(
                    "Time between heartbeats of a member of the consumer protocol, at most a third of the session timeout."
                            + " It limits how long members take to notice a rebalance; during a rebalance, the interval is"
                            + " 100 ms. Kafka's default is 5000.");

    /** For members of streams groups. */
    public static final ConfigKey STREAMS_SESSION_TIMEOUT = row(
                    "streams.session.timeout.ms", ValueType.INT, "45000", LIMITED)
            .defaultFrom("group.streams.session.timeout.ms")
            .honoured("Time without a heartbeat after which a member is removed from a streams group.");

    /** For members of streams groups while their group does not change. */
    public static final ConfigKey STREAMS_HEARTBEAT_INTERVAL = row(
                    "streams.heartbeat.interval.ms", ValueType.INT, "500", LIMITED)
            .defaultFrom("group.streams.heartbeat.interval.ms")
            .honoured(
                    "Time between heartbeats of a member of a streams group, at most a third of the session timeout; during a"
                            + " rebalance, the interval is 100 ms. Kafka's default is 5000.");

    /** Copies of the state of each task. */
    public static final ConfigKey STANDBYS = intAtLeast("streams.num.standby.replicas", "0", 0)
            .defaultFrom("group.streams.num.standby.replicas")
            .honoured(
                    "How many processes besides the active one keep a copy of the state of each task, as far as there are"
                            + " that many.");

    /** Tasks that are copied at the same time before they move. */
    public static final ConfigKey WARMUPS = intAtLeast("streams.num.warmup.replicas", "2", 0)
            .defaultFrom("group.streams.num.warmup.replicas")
            .honoured(
                    "How many tasks of a group may be copied at the same time before they move to another process. With 0,"
                            + " tasks move immediately and restore their state afterwards.");

    /** Maximum lag at which a task's copied state counts as caught up. */
    public static final ConfigKey RECOVERY_LAG = longAtLeast("streams.acceptable.recovery.lag", "10000", 0)
            .defaultFrom("group.streams.acceptable.recovery.lag")
            .honoured("Records that the copy of a task may be behind when the task moves to it.");

    /** How often members report the offsets of their task states. */
    public static final ConfigKey TASK_OFFSET_INTERVAL = intAtLeast("streams.task.offset.interval.ms", "60000", 1)
            .defaultFrom("group.streams.task.offset.interval.ms")
            .honoured(
                    "How often members report how far they have copied the state of tasks. A complete copy is reported"
                            + " immediately.");

    private static final String AT_ONCE = "partitions are assigned immediately";
    private static final String TASKS_AT_ONCE = "tasks are assigned immediately";
    private static final String ONE_ASSIGNOR = "there is one assignor, which keeps tasks where they are";

    private static final ConfigTable TABLE = new ConfigTable(List.of(
            SESSION_TIMEOUT,
            HEARTBEAT_INTERVAL,
            intAtLeast("consumer.assignment.interval.ms", "1000", 0).accepted(AT_ONCE),
            flag("consumer.assignor.offload.enable", "true").accepted(AT_ONCE),
            intAtLeast("share.assignment.interval.ms", "1000", 0).accepted(AT_ONCE),
            flag("share.assignor.offload.enable", "true").accepted(AT_ONCE),
            RECOVERY_LAG,
            intAtLeast("streams.assignment.interval.ms", "1000", 0).accepted(TASKS_AT_ONCE),
            row("streams.assignor.name", ValueType.STRING, "sticky", new Any("any text"))
                    .accepted(ONE_ASSIGNOR),
            flag("streams.assignor.offload.enable", "true").accepted(TASKS_AT_ONCE),
            STREAMS_HEARTBEAT_INTERVAL,
            intAtLeast("streams.initial.rebalance.delay.ms", "3000", 0).accepted(TASKS_AT_ONCE),
            STANDBYS,
            WARMUPS,
            row("streams.rack.aware.assignment.tags", ValueType.LIST, "", new Any("any text"))
                    .accepted("standby tasks are spread over processes, whatever their tags"),
            STREAMS_SESSION_TIMEOUT,
            TASK_OFFSET_INTERVAL));

    private GroupConfigs() {}

    public static ConfigTable table() {
        return TABLE;
    }

    /** These keys and those of features, by name. */
    public static ConfigTable with(Stream<ConfigKey> ofFeatures) {
        return new ConfigTable(Stream.concat(TABLE.keys().stream(), ofFeatures)
                .sorted(Comparator.comparing(ConfigKey::name))
                .toList());
    }
}
