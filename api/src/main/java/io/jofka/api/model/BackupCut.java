package io.jofka.api.model;

import java.time.Instant;
import java.util.List;

/** A consistent state of topics, groups and queues. */
public record BackupCut(
        Instant createdAt, List<CutPartition> partitions, List<CutPosition> groups, List<CutPosition> queues) {}
