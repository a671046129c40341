package io.jofka.cli.backup;

import io.jofka.api.model.FetchPosition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The content of a backup, stored as {@code backup.json}. */
public record Manifest(int format, String createdAt, List<SavedTopic> topics, List<SavedGroup> groups) {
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

    /** Number of records in all topics. */
    public long records() {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(SavedPartition::records)
                .sum();
    }

    /** Only the selected topics, and the offsets of groups in them. */
    Manifest select(Predicate<String> selection) {
        List<SavedTopic> selected =
                topics.stream().filter(topic -> selection.test(topic.name())).toList();
        Set<String> names = selected.stream().map(SavedTopic::name).collect(Collectors.toSet());
        return new Manifest(
                format,
                createdAt,
                selected,
                groups.stream()
                        .map(group -> new SavedGroup(
                                group.name(),
                                group.offsets().stream()
                                        .filter(offset -> names.contains(offset.topic()))
                                        .toList()))
                        .filter(group -> !group.offsets().isEmpty())
                        .toList());
    }
}
