package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of tiered storage. {@code unknownPrefixes} is absent if the store could not be listed. */
public record TierStatus(
        @Nullable String url,
        @Nullable String generation,
        long remoteBytes,
        List<TierNode> nodes,
        List<String> waitingTopics,
        @Nullable List<String> unknownPrefixes) {}
