package io.jofka.node.metadata.config;

import static io.jofka.node.metadata.config.KeyRow.row;

import io.jofka.node.metadata.config.ConfigCheck.Any;
import io.jofka.node.metadata.config.ConfigCheck.IntegerRange;
import io.jofka.node.metadata.config.ConfigCheck.Matchers;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.List;
import java.util.Optional;

/** Configuration keys of client metrics subscriptions (KIP-714). They are stored, but no metrics are collected. */
public final class ClientMetricsConfigs {
    private static final String NO_EFFECT = "client metrics are not collected";

    private static final ConfigTable TABLE = new ConfigTable(List.of(
            row("interval.ms", ValueType.INT, "300000", new IntegerRange(100, 3_600_000))
                    .accepted(NO_EFFECT),
            row(
                            "match",
                            ValueType.LIST,
                            "",
                            new Matchers(List.of(
                                    "client_instance_id",
                                    "client_id",
                                    "client_software_name",
                                    "client_software_version",
                                    "client_source_address",
                                    "client_source_port")))
                    .accepted(NO_EFFECT),
            row("metrics", ValueType.LIST, "", new Any("a list of prefixes")).accepted(NO_EFFECT)));

    private ClientMetricsConfigs() {}

    public static ConfigTable table() {
        return TABLE;
    }

    /** The faults that Kafka calls an invalid request: an unknown key, and a number that is out of range. */
    public static Optional<String> requestProblem(String name, String value) {
        boolean number = name.equals("interval.ms")
                && new IntegerRange(Integer.MIN_VALUE, Integer.MAX_VALUE)
                        .problem(value)
                        .isEmpty();
        return number || TABLE.key(name).isEmpty() ? TABLE.problem(name, value) : Optional.empty();
    }
}
