package io.jofka.node.proxy.v3;

import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.body.MemberName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The body that creates a topic in v3.
 *
 * @param assignment arrays of node ids by partition number
 */
record NewTopicBody(
        @MemberName("topic_name") String name,
        @MemberName("partitions_count") @Nullable Integer partitions,
        @MemberName("replication_factor") @Nullable Integer replicationFactor,
        @MemberName("replicas_assignments") @Nullable Object assignment,
        @Nullable List<Config> configs,
        @MemberName("validate_only") @Nullable Boolean validateOnly) {
    private static final int DEFAULT = -1;
    private static final String NUMBER = "0|[1-9][0-9]{0,8}";

    /** @param value null for the default */
    record Config(String name, @Nullable String value) {}

    /** Throws a problem if the body is invalid. */
    TopicAdmin.TopicSpec spec() {
        return new TopicAdmin.TopicSpec(
                name,
                BodyFields.integer("partitions_count", partitions, DEFAULT, Integer.MAX_VALUE, DEFAULT),
                BodyFields.integer("replication_factor", replicationFactor, DEFAULT, Integer.MAX_VALUE, DEFAULT),
                replicas(),
                configValues());
    }

    private Map<String, String> configValues() {
        Map<String, String> values = new HashMap<>();
        for (Config config : Objects.requireNonNullElse(configs, List.<Config>of())) {
            if (config.value() != null && values.put(config.name(), config.value()) != null) {
                throw BodyFields.invalid("/configs", "'" + Parameters.abbreviate(config.name()) + "' is set twice.");
            }
        }
        return values;
    }

    private Map<Integer, List<Integer>> replicas() {
        if (assignment == null) {
            return Map.of();
        }
        if (!(assignment instanceof Map<?, ?> byPartition)) {
            throw invalidAssignment();
        }
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        byPartition.forEach((partition, nodes) -> {
            if (!(nodes instanceof List<?> ids) || ids.contains(null)) {
                throw invalidAssignment();
            }
            replicas.put(
                    number(partition), ids.stream().map(NewTopicBody::number).toList());
        });
        return replicas;
    }

    private static int number(Object value) {
        if (!value.toString().matches(NUMBER)) {
            throw invalidAssignment();
        }
        return Integer.parseInt(value.toString());
    }

    private static ProblemException invalidAssignment() {
        return BodyFields.invalid(
                "/replicas_assignments", "'replicas_assignments' must map partition numbers to arrays of node ids.");
    }
}
