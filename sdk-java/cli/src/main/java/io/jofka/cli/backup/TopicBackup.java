package io.jofka.cli.backup;

import io.jofka.api.model.Topic;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.admin.TopicAdmin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Copies one topic. Not thread-safe. */
final class TopicBackup {
    /** The configurations that decide which records a topic takes and keeps. */
    static final List<String> RETAINING = List.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "max.message.bytes",
            "message.timestamp.type");

    private final Topic topic;
    private final BatchClient batches;
    private final Map<String, String> effective;
    private final List<PartitionBackup> partitions = new ArrayList<>();

    TopicBackup(Admin admin, BatchClient batches, Topic topic, BackupFolder files) {
        this.topic = topic;
        this.batches = batches;
        this.effective = effectiveConfigs(admin.topics(), topic.name());
        for (int i = 0; i < topic.partitions(); i++) {
            partitions.add(
                    new PartitionBackup(admin, batches, topic.name(), i, isCompacted(), files.newLog(topic.name(), i)));
        }
        effective.keySet().retainAll(RETAINING);
    }

    static Map<String, String> effectiveConfigs(TopicAdmin topics, String name) {
        Map<String, String> values = new TreeMap<>();
        topics.configs(name).forEach(config -> values.put(config.name(), config.value()));
        return values;
    }

    Topic topic() {
        return topic;
    }

    List<PartitionBackup> partitions() {
        return partitions;
    }

    private boolean isCompacted() {
        return effective.getOrDefault("cleanup.policy", "").contains("compact");
    }

    /** Whether it is the state topic of a stream-processing application. */
    boolean isState() {
        return topic.name().endsWith(".state") && isCompacted();
    }

    /** Continues up to the high watermarks that the partitions have now. */
    void copy(TaskCommits commits, LongConsumer copied) throws IOException, InterruptedException {
        Map<Integer, Long> ends = batches.offsets(topic.name(), "latest");
        for (int i = 0; i < partitions.size(); i++) {
            partitions.get(i).copy(ends.getOrDefault(i, 0L), commits, copied);
        }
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
