package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/** @param topicId keeps a commit from applying to a later topic of that name */
public record FetchPosition(
        String topic, int partition, long offset, @Nullable String topicId) {}
