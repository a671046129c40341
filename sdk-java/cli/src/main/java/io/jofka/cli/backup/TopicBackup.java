package io.jofka.cli.backup;

import io.jofka.api.model.Topic;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.admin.TopicAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Copies one topic. Not thread-safe. */
final class TopicBackup {
    /** The configurations that decide which records a topic takes and keeps. */
    static final List<String> RETENTION_CONFIGS = List.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "max.message.bytes",
            "message.timestamp.type");

    private final Topic topic;
    private final BackupDirectory files;
    private final Map<String, String> effective;
    private final List<PartitionBackup> partitions = new ArrayList<>();

    TopicBackup(Admin admin, Topic topic, BackupDirectory files) {
        this.topic = topic;
        this.files = files;
        this.effective = effectiveConfigs(admin.topics(), topic.name());
        effective.keySet().retainAll(RETENTION_CONFIGS);
    }

    static Map<String, String> effectiveConfigs(TopicAdmin topics, String name) {
        Map<String, String> values = new TreeMap<>();
        topics.configs(name).forEach(config -> values.put(config.name(), config.value()));
        return values;
    }

    Topic topic() {
        return topic;
    }

    PartitionBackup partition(int number) {
        while (partitions.size() <= number) {
            partitions.add(new PartitionBackup(files.newLog(topic.name(), partitions.size())));
        }
        return partitions.get(number);
    }

    boolean isCompacted() {
        return effective.getOrDefault("cleanup.policy", "").contains("compact");
    }

    SavedTopic saved() {
        Map<String, String> inherited = new TreeMap<>(effective);
        inherited.keySet().removeAll(topic.configs().keySet());
        return new SavedTopic(
                topic.name(),
                topic.replicationFactor(),
                topic.configs(),
                partitions.stream().map(PartitionBackup::saved).toList(),
                inherited,
                partitions.stream()
                        .mapToInt(PartitionBackup::largestBatch)
                        .max()
                        .orElse(0));
    }
}
