package io.jofka.node.groups.rest.member;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Stores and reads the {@link SubscriptionStart}s of a member's group, so that {@code latest} applies only once to each name. Blocks. */
record SubscriptionStarts(MemberCalls calls, MemberSession session) {
    private static final int CATCH_UP_MS = 1_000;

    /** Also covers topics that do not exist yet. */
    void noteSubscription(Collection<String> topics, String pattern) {
        Map<String, SubscriptionStart> known = read(topics);
        int hash = Math.floorMod(pattern.hashCode(), 1_000_000_000);
        SubscriptionStart ofPattern = known.get(SubscriptionStart.PATTERN);
        boolean isNewPattern = !pattern.isEmpty() && (ofPattern == null || ofPattern.partitions() != hash);
        if (!isNewPattern && known.keySet().containsAll(topics)) {
            return;
        }
        ClusterImage image = recentImage();
        List<SubscriptionStart> added = new ArrayList<>();
        topics.stream()
                .distinct()
                .filter(name -> !known.containsKey(name))
                .forEach(name -> added.add(new SubscriptionStart(
                        name,
                        image.index(),
                        image.topic(name)
                                .map(topic -> topic.partitions().size())
                                .orElse(0))));
        if (isNewPattern) {
            added.add(new SubscriptionStart(SubscriptionStart.PATTERN, image.index(), hash));
        }
        write(added);
    }

    /** Those of the partitions that were created after the group had subscribed. Also notes the topics that a pattern has found. */
    Set<TopicPartition> createdLater(PartitionSet partitions) {
        ClusterImage image = calls.images().current();
        Map<TopicPartition, TopicImage> topics = new HashMap<>();
        partitions.forEach(one -> image.topic(one.topicId()).ifPresent(topic -> topics.put(one, topic)));
        Map<String, SubscriptionStart> known =
                read(topics.values().stream().map(TopicImage::name).toList());
        SubscriptionStart ofPattern = known.get(SubscriptionStart.PATTERN);
        long sinceIndex = ofPattern == null ? image.index() : ofPattern.metadataIndex();
        List<SubscriptionStart> added = new ArrayList<>();
        Set<TopicPartition> later = new HashSet<>();
        topics.forEach((partition, topic) -> {
            SubscriptionStart start = known.computeIfAbsent(topic.name(), name -> {
                added.add(new SubscriptionStart(
                        name, sinceIndex, topic.partitions().size()));
                return added.getLast();
            });
            if (topic.createdIndex() > start.metadataIndex() || partition.partition() >= start.partitions()) {
                later.add(partition);
            }
        });
        write(added);
        return later;
    }

    /** Without a controller, the newest topics count as later ones, which skips nothing. */
    private ClusterImage recentImage() {
        try {
            var _ = calls.images().catchUp(CATCH_UP_MS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return calls.images().current();
    }

    private Map<String, SubscriptionStart> read(Collection<String> names) {
        List<TopicPartition> keys = Stream.concat(names.stream(), Stream.of(SubscriptionStart.PATTERN))
                .distinct()
                .map(SubscriptionStart::key)
                .toList();
        Map<String, SubscriptionStart> known = new HashMap<>();
        calls.groups()
                .ask(new FetchOffsets(session.memberId().group(), Optional.empty(), -1, Optional.of(keys)))
                .offsets()
                .forEach(one -> SubscriptionStart.of(one.offset()).ifPresent(start -> known.put(start.name(), start)));
        return known;
    }

    /** A coordinator of an earlier version rejects them; the next assignment tries again. */
    private void write(List<SubscriptionStart> starts) {
        if (!starts.isEmpty()) {
            var _ = calls.commit(
                    session, starts.stream().map(SubscriptionStart::stored).toList(), false);
        }
    }
}
