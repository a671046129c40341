package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.TopicPattern;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores and reads the {@link SubscriptionStart}s of a member's group, so that {@code latest} applies only once to each name. Blocks. */
record SubscriptionStarts(MemberCalls calls, MemberSession session) {
    private static final int CATCH_UP_MS = 1_000;

    /** So many epochs fit into the metadata of an offset. */
    private static final int MAX_LEADERLESS = 200;

    /** Also covers topics that do not exist yet. */
    void noteSubscription(Collection<String> topics, String pattern) {
        Map<String, SubscriptionStart> known = read(topics);
        SubscriptionStart earlier = known.get(SubscriptionStart.PATTERN);
        boolean isNewPattern = !pattern.equals(earlier == null ? "" : earlier.pattern());
        if (!isNewPattern && known.keySet().containsAll(topics)) {
            return;
        }
        ClusterImage image = recentImage();
        Map<String, SubscriptionStart> added = earlier == null ? new HashMap<>() : coveredBy(earlier, image);
        topics.forEach(name -> added.putIfAbsent(name, now(image, name, image.index())));
        added.keySet().removeAll(read(added.keySet()).keySet());
        if (isNewPattern) {
            added.put(
                    SubscriptionStart.PATTERN,
                    new SubscriptionStart(SubscriptionStart.PATTERN, image.index(), 0, Map.of(), pattern));
        }
        write(List.copyOf(added.values()));
    }

    /** The topics that were created under a pattern keep its start when the subscription changes. */
    private Map<String, SubscriptionStart> coveredBy(SubscriptionStart start, ClusterImage image) {
        var pattern = TopicPattern.compile(start.pattern());
        Map<String, SubscriptionStart> covered = new HashMap<>();
        image.topics().stream()
                .filter(topic -> topic.createdIndex() > start.metadataIndex() && pattern.matches(topic.name()))
                .forEach(topic -> covered.put(topic.name(), now(image, topic.name(), start.metadataIndex())));
        return covered;
    }

    private SubscriptionStart now(ClusterImage image, String topic, long metadataIndex) {
        List<PartitionImage> partitions = image.topic(topic)
                .<List<PartitionImage>>map(TopicImage::partitions)
                .orElse(List.of());
        Map<Integer, Integer> leaderless = new HashMap<>();
        for (int number = 0; number < partitions.size(); number++) {
            if (partitions.get(number).leader() < 0) {
                leaderless.put(number, partitions.get(number).leaderEpoch());
            }
        }
        if (leaderless.size() > MAX_LEADERLESS) {
            throw new ProblemException(
                    Fault.LEADER_NOT_AVAILABLE,
                    "A group cannot start at the end of topic '" + topic + "' while more than " + MAX_LEADERLESS
                            + " of its partitions have no leader.");
        }
        return new SubscriptionStart(topic, metadataIndex, partitions.size(), leaderless, "");
    }

    /**
     * For the partitions that do not start at their current end: the leader epoch after which they start, or {@link OffsetSpec#BEFORE_ALL_EPOCHS}. Also notes
     * the topics that a pattern has found.
     */
    Map<TopicPartition, Integer> earlierStarts(PartitionSet partitions) {
        ClusterImage image = calls.images().current();
        Map<TopicPartition, TopicImage> topics = new HashMap<>();
        partitions.forEach(one -> image.topic(one.topicId()).ifPresent(topic -> topics.put(one, topic)));
        Map<String, SubscriptionStart> known =
                read(topics.values().stream().map(TopicImage::name).toList());
        SubscriptionStart ofPattern = known.get(SubscriptionStart.PATTERN);
        long sinceIndex = ofPattern == null ? image.index() : ofPattern.metadataIndex();
        List<SubscriptionStart> added = new ArrayList<>();
        Map<TopicPartition, Integer> starts = new HashMap<>();
        topics.forEach((partition, topic) -> {
            SubscriptionStart start = known.computeIfAbsent(topic.name(), name -> {
                added.add(now(image, name, sinceIndex));
                return added.getLast();
            });
            if (start.isBefore(topic.createdIndex(), partition.partition())) {
                starts.put(partition, OffsetSpec.BEFORE_ALL_EPOCHS);
            } else if (start.leaderless().containsKey(partition.partition())) {
                starts.put(partition, start.leaderless().get(partition.partition()));
            }
        });
        write(added);
        return starts;
    }

    /** Refreshes the metadata. If that fails, unknown topics count as created after the subscription, so no record is skipped. */
    private ClusterImage recentImage() {
        var _ = calls.images().catchUp(CATCH_UP_MS);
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

    /** If the coordinator rejects them, the next assignment tries again. */
    private void write(List<SubscriptionStart> starts) {
        if (!starts.isEmpty()) {
            var _ = calls.commit(
                    session, starts.stream().map(SubscriptionStart::stored).toList(), false);
        }
    }
}
