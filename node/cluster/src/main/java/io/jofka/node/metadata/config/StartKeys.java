package io.jofka.node.metadata.config;

import static io.jofka.node.metadata.config.KeyRow.flag;
import static io.jofka.node.metadata.config.KeyRow.row;

import io.jofka.node.metadata.config.ConfigCheck.IntegerRange;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Kafka's broker settings that a node reads only at its start, and for which it has no name of its own. */
public final class StartKeys {
    public static final ConfigKey DELETE_TOPICS = flag("delete.topic.enable", "true")
            .honoured(
                    "Whether topics can be deleted, by any interface. With false, a node refuses the requests that it receives"
                            + " and, as the active controller, those of all nodes. Set it on every node.");

    public static final ConfigKey INITIAL_DELAY = number(
            "group.initial.rebalance.delay.ms",
            100,
            new IntegerRange(0, 300_000),
            "How long a new classic group waits for more members after the last one joined; at most three times as"
                    + " long in total. Kafka's default is 3000.");

    public static final ConfigKey OFFSET_METADATA = number(
            "offset.metadata.max.bytes",
            4_096,
            new IntegerRange(0, Short.MAX_VALUE),
            "Maximum length of the metadata of a committed offset.");

    public static final ConfigKey TRANSACTIONAL_ID_EXPIRY = number(
            "transactional.id.expiration.ms",
            604_800_000,
            new IntegerRange(1, Integer.MAX_VALUE),
            "Time without a transaction after which a transactional id is forgotten.");

    /** For members that choose their own timeout. */
    public static final Limits SESSION = limits(
            "group.",
            "session.timeout.ms",
            6_000,
            1_800_000,
            "session timeout that a classic or REST member may request.");

    /** Limits of the configurations of groups. */
    private static final List<Limits> GROUP_LIMITS = List.of(
            ofGroups("consumer.", "session.timeout.ms", 6_000, 1_800_000),
            ofGroups("consumer.", "heartbeat.interval.ms", 100, 15_000),
            ofGroups("streams.", "session.timeout.ms", 6_000, 1_800_000),
            ofGroups("streams.", "heartbeat.interval.ms", 100, 15_000));

    private static final ConfigTable TABLE = new ConfigTable(rows());

    private StartKeys() {}

    /**
     * The two settings that limit a value.
     *
     * @param limited name of the value as a default of all groups
     */
    public record Limits(String limited, ConfigKey min, ConfigKey max) {}

    public static ConfigTable table() {
        return TABLE;
    }

    public static List<Limits> limits() {
        List<Limits> all = new ArrayList<>(List.of(SESSION));
        all.addAll(GROUP_LIMITS);
        return all;
    }

    /** The limits of a key of groups, or of its default for all groups. */
    public static Optional<Limits> limitsOf(ConfigKey key) {
        return GROUP_LIMITS.stream()
                .filter(limits ->
                        limits.limited().equals(key.name()) || limits.limited().equals(key.nodeKey()))
                .findFirst();
    }

    private static List<ConfigKey> rows() {
        List<ConfigKey> rows =
                new ArrayList<>(List.of(DELETE_TOPICS, OFFSET_METADATA, TRANSACTIONAL_ID_EXPIRY, INITIAL_DELAY));
        limits().forEach(limits -> rows.addAll(List.of(limits.min(), limits.max())));
        return rows;
    }

    private static Limits ofGroups(String protocol, String name, int min, int max) {
        return limits("group." + protocol, name, min, max, protocol + name + " of a group.");
    }

    private static Limits limits(String prefix, String name, int min, int max, String what) {
        IntegerRange positive = new IntegerRange(1, Integer.MAX_VALUE);
        return new Limits(
                prefix + name,
                number(prefix + "min." + name, min, positive, "Lowest " + what),
                number(prefix + "max." + name, max, positive, "Highest " + what));
    }

    private static ConfigKey number(String name, int value, IntegerRange range, String doc) {
        return row(name, ValueType.INT, Integer.toString(value), range).honoured(doc);
    }
}
