package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the records of a queue that are in one state. */
public record QueueRecordPage(
        List<QueueRecord> records, @Nullable String nextPageToken) {}
