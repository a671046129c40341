package io.jofka.api.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A consistent state of topics, groups and queues.
 *
 * @param topicIds by name, the ids under which idempotency keys know the topics
 */
public record BackupCut(
        Instant createdAt,
        List<CutPartition> partitions,
        List<CutPosition> groups,
        List<CutPosition> queues,
        BackupDetails details,
        Map<String, String> topicIds,
        long nextProducerId) {}
