package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of topics that have pinned partitions. */
public record TopicPinsPage(List<TopicPins> items, @Nullable String nextPageToken, int total) {}
