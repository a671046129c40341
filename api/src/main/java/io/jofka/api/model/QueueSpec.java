package io.jofka.api.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A queue to create or change.
 *
 * @param topics all of its topics; null keeps them
 * @param configs those to change. A null value restores Kafka's default
 */
public record QueueSpec(
        @Nullable List<String> topics, @Nullable Map<String, @Nullable Object> configs) {}
