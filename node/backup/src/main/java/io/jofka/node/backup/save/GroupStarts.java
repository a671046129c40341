package io.jofka.node.backup.save;

import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.TopicPattern;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.records.read.OffsetSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the {@link SubscriptionStart}s of groups into offsets, since their metadata indexes mean nothing in another cluster. A group
 * that starts at the latest record would otherwise skip the topics and partitions that it has not read yet. Thread-safe; blocks.
 */
final class GroupStarts {
    private final BackupContext cluster;
    private final List<Cuts.Part> parts;
    private final List<TopicPartition> keys;

    GroupStarts(BackupContext cluster, List<Cuts.Part> parts) {
        this.cluster = cluster;
        this.parts = parts;
        this.keys = Stream.concat(
                        Stream.of(SubscriptionStart.PATTERN),
                        parts.stream().map(part -> part.topic().name()))
                .distinct()
                .map(SubscriptionStart::key)
                .toList();
    }

    /** Returns the committed offsets of a group, and its starts in other partitions. */
    List<SavedProgress> addTo(String group, List<SavedProgress> committed) {
        Map<String, SubscriptionStart> starts = new HashMap<>();
        new GroupCalls(cluster.groups())
                .ask(new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.of(keys)))
                .offsets()
                .forEach(one -> SubscriptionStart.of(one.offset()).ifPresent(start -> starts.put(start.name(), start)));
        if (starts.isEmpty()) {
            return committed;
        }
        SubscriptionStart ofPattern = starts.get(SubscriptionStart.PATTERN);
        var pattern = TopicPattern.compile(ofPattern == null ? "" : ofPattern.pattern());
        Set<String> known = committed.stream()
                .map(one -> one.getTopic() + "-" + one.getPartition())
                .collect(Collectors.toSet());
        List<SavedProgress> all = new ArrayList<>(committed);
        for (Cuts.Part part : parts) {
            String topic = part.topic().name();
            SubscriptionStart start =
                    starts.containsKey(topic) || !pattern.matches(topic) ? starts.get(topic) : ofPattern;
            if (start != null && !known.contains(part.name())) {
                offset(start, part)
                        .ifPresent(offset -> all.add(Cuts.progress(group, part.topic(), part.id(), offset)
                                .build()));
            }
        }
        return all;
    }

    private OptionalLong offset(SubscriptionStart start, Cuts.Part part) {
        if (start.isBefore(part.topic().createdIndex(), part.id().partition())) {
            return OptionalLong.of(part.offsets().logStartOffset());
        }
        Integer epoch = start.leaderless().get(part.id().partition());
        if (epoch == null) {
            return OptionalLong.empty();
        }
        OffsetService offsets = cluster.platform().partitions().offsets();
        return OptionalLong.of(Math.min(
                part.offsets().lastStableOffset(),
                OffsetSpec.afterEpoch(offsets, part.id(), epoch)
                        .resolveClamped(offsets, part.id(), FetchService.Isolation.READ_COMMITTED)));
    }
}
