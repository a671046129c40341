package io.jofka.node.groups.rest;

import io.jofka.api.model.GroupLag;
import io.jofka.api.model.PartitionLag;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupPartitions;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.RecordTimes;
import io.jofka.node.server.Platform;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the lag of groups: in records, from the offsets of all partitions, requested in parallel; in seconds, from
 * the age of the first unprocessed record. Thread-safe; blocks.
 */
public record GroupLags(Platform platform, GroupCalls groups, GroupOffsets offsets) {
    /**
     * Maximum number of partitions whose lag in seconds is looked up per response, because each costs a read.
     * Partitions with the highest lag in records come first.
     */
    private static final int MAX_AGES = 1_000;

    /** Intermediate result for one partition; -1 means unknown. The position is where the oldest unread record that still exists is. */
    private record Row(
            TopicPartition partition,
            String topic,
            long committed,
            long position,
            long end,
            long records,
            @Nullable String member) {}

    public GroupLags(Platform platform, GroupCalls groups) {
        this(platform, groups, new GroupOffsets(groups, new GroupViews(platform.images()), platform.images()));
    }

    /** Throws a problem if the group does not exist. Leaves out the topics that the caller may not describe. */
    public GroupLag of(String group) {
        Map<TopicPartition, String> members = new HashMap<>();
        List<MemberDescription> described = groups.ask(new DescribeGroup(group)).members();
        for (MemberDescription member : described) {
            member.assigned().forEach(partition -> members.put(partition, member.member()));
        }
        Map<TopicPartition, Long> committed = new HashMap<>();
        offsets.stored(group)
                .forEach(entry ->
                        committed.put(entry.offset().partition(), entry.offset().offset()));
        List<String> lastTopics =
                described.isEmpty() ? LastTopics.of(groups.ask(LastTopics.request(group))) : List.of();
        List<Row> rows = rows(
                GroupPartitions.of(platform.images().current(), described, lastTopics, committed.keySet()),
                committed,
                members);
        Map<TopicPartition, Long> ages = ages(rows);
        List<PartitionLag> lags =
                rows.stream().map(row -> view(row, ages.get(row.partition()))).toList();
        int unavailable = (int) rows.stream().filter(row -> row.end() < 0).count();
        return new GroupLag(
                group,
                rows.stream().mapToLong(row -> Math.max(0, row.records())).sum(),
                ages.values().stream().mapToLong(Long::longValue).max().orElse(0),
                lags,
                unavailable == 0 ? null : unavailable);
    }

    private List<Row> rows(
            PartitionSet partitions, Map<TopicPartition, Long> committed, Map<TopicPartition, String> members) {
        List<Optional<LeaderDescription>> led = platform.partitions().replicas().describeLeaders(partitions.toList());
        List<Row> rows = new ArrayList<>();
        RecordTimes times = new RecordTimes(platform.partitions().fetch());
        for (int i = 0; i < led.size(); i++) {
            TopicPartition partition = partitions.toList().get(i);
            long end = led.get(i)
                    .map(description -> description.offsets().highWatermark())
                    .orElse(-1L);
            long start = led.get(i)
                    .map(description -> description.offsets().logStartOffset())
                    .orElse(-1L);
            long next = committed.getOrDefault(partition, start);
            long position = Math.max(start, next);
            long unread = end >= 0 && times.hasOnlyMarkers(partition, next, end) ? end : next;
            long records =
                    next < 0 || end < 0 ? -1 : OffsetGaps.used(platform.images().current(), partition, unread, end);
            platform.images()
                    .current()
                    .topic(partition.topicId())
                    .map(TopicImage::name)
                    .filter(GroupViews::isVisible)
                    .ifPresent(topic -> rows.add(new Row(
                            partition,
                            topic,
                            committed.getOrDefault(partition, -1L),
                            position,
                            end,
                            records,
                            members.get(partition))));
        }
        rows.sort(Comparator.comparing(Row::topic)
                .thenComparingInt(row -> row.partition().partition()));
        return rows;
    }

    private Map<TopicPartition, Long> ages(List<Row> rows) {
        List<Row> behind = rows.stream()
                .filter(row -> row.records() > 0)
                .sorted(Comparator.comparingLong(Row::records).reversed())
                .limit(MAX_AGES)
                .toList();
        RecordTimes times = new RecordTimes(platform.partitions().fetch());
        long nowMs = platform.clock().wallMs();
        Map<TopicPartition, Long> ages = new HashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<OptionalLong>> pending = behind.stream()
                    .map(row -> CompletableFuture.supplyAsync(
                            () -> times.firstTimestampFrom(row.partition(), row.position()), threads))
                    .toList();
            for (int i = 0; i < pending.size(); i++) {
                OptionalLong written = pending.get(i).join();
                if (written.isPresent()) {
                    ages.put(behind.get(i).partition(), Math.max(0, (nowMs - written.getAsLong()) / 1_000));
                }
            }
        }
        return ages;
    }

    private PartitionLag view(Row row, @Nullable Long age) {
        long deleted = row.committed() < 0
                ? 0
                : OffsetGaps.used(platform.images().current(), row.partition(), row.committed(), row.position());
        Long records = nullIfUnknown(row.records());
        return new PartitionLag(
                row.topic(),
                row.partition().partition(),
                nullIfUnknown(row.committed()),
                nullIfUnknown(row.end()),
                records,
                records != null && records == 0 ? Long.valueOf(0) : age,
                row.member(),
                deleted == 0 ? null : deleted);
    }

    private static @Nullable Long nullIfUnknown(long value) {
        return value < 0 ? null : value;
    }
}
