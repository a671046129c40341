package io.jofka.cli.backup;

import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.OpenRecordsPage;
import io.jofka.api.model.RecordAddress;
import io.jofka.api.model.SavedSchedules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of a backup, stored as {@code backup.json}.
 *
 * @param queues null before format 3
 */
public record Manifest(
        int format,
        String createdAt,
        List<SavedTopic> topics,
        List<SavedGroup> groups,
        @Nullable List<SavedQueue> queues) {
    public Manifest(int format, String createdAt, List<SavedTopic> topics, List<SavedGroup> groups) {
        this(format, createdAt, topics, groups, null);
    }

    /**
     * A topic with its own configurations, and its partitions in order.
     *
     * @param inherited the cluster's defaults that decided which of its records stay; null in format 1
     * @param largestBatch in bytes; null in format 1
     */
    public record SavedTopic(
            String name,
            int replicationFactor,
            Map<String, String> configs,
            List<SavedPartition> partitions,
            @Nullable Map<String, String> inherited,
            @Nullable Integer largestBatch) {}

    /** A partition with the offsets from {@code startOffset} to before {@code endOffset}. */
    public record SavedPartition(long startOffset, long endOffset, long records) {}

    /** The committed offsets of a group. */
    public record SavedGroup(String name, List<FetchPosition> offsets) {}

    /** A queue whose records before the offsets are done, except for the open ones, which are null before format 5. */
    public record SavedQueue(
            String name,
            Map<String, String> configs,
            List<RecordAddress> offsets,
            @Nullable List<OpenRecordsPage> open,
            @Nullable List<SavedSchedules> schedules,
            @Nullable SavedPush push) {}

    /** A webhook without what may be secret: the values of its headers, and all of its URL but the host. */
    public record SavedPush(
            String host,
            int concurrency,
            int timeoutMs,
            String body,
            @Nullable String where,
            @Nullable List<String> headerNames) {}

    /** Number of records in all topics. */
    public long records() {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(SavedPartition::records)
                .sum();
    }

    /** Only the selected topics, and the offsets of groups and queues in them. */
    Manifest select(Predicate<String> selection) {
        List<SavedTopic> selected =
                topics.stream().filter(topic -> selection.test(topic.name())).toList();
        Set<String> names = selected.stream().map(SavedTopic::name).collect(Collectors.toSet());
        List<SavedQueue> selectedQueues = Objects.requireNonNullElse(queues, List.<SavedQueue>of()).stream()
                .map(queue -> new SavedQueue(
                        queue.name(),
                        queue.configs(),
                        queue.offsets().stream()
                                .filter(offset -> names.contains(offset.topic()))
                                .toList(),
                        queue.open(),
                        queue.schedules(),
                        queue.push()))
                .filter(queue -> !queue.offsets().isEmpty())
                .toList();
        // earlier versions can restore a backup without queues
        return new Manifest(
                selectedQueues.isEmpty() && format == BackupDirectory.WITHOUT_SCHEMAS ? format - 1 : format,
                createdAt,
                selected,
                groups.stream()
                        .map(group -> new SavedGroup(
                                group.name(),
                                group.offsets().stream()
                                        .filter(offset -> names.contains(offset.topic()))
                                        .toList()))
                        .filter(group -> !group.offsets().isEmpty())
                        .toList(),
                selectedQueues.isEmpty() ? null : selectedQueues);
    }
}
