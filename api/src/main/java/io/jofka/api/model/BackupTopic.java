package io.jofka.api.model;

import java.util.List;
import java.util.Map;

/** A topic in a backup, with its own configurations and its partitions in order. */
public record BackupTopic(
        String name, int replicationFactor, Map<String, String> configs, List<BackupPartition> partitions) {}
