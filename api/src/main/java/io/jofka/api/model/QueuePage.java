package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of queues, sorted by name. */
public record QueuePage(List<QueueInfo> items, @Nullable String nextPageToken, int total) {}
