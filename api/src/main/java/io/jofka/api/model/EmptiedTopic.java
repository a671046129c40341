package io.jofka.api.model;

import java.util.List;

/** The effect of deleting all records of a topic, or of its dry run. */
public record EmptiedTopic(long deletedOffsets, List<TruncateResult> partitions, boolean dryRun) {}
