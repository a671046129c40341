package io.jofka.node.groups.kafka;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.TopicPattern;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupResponse.Offsets;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows a link of another cluster the {@link SubscriptionStart}s of a group as offsets. A group that starts at the latest record would
 * otherwise skip there the topics and partitions that it has not read yet.
 */
record ImpliedOffsets(ClusterImage image) {
    FetchOffsets request(String group) {
        return new FetchOffsets(
                group,
                Optional.empty(),
                -1,
                Optional.of(Stream.concat(
                                Stream.of(SubscriptionStart.PATTERN),
                                image.topics().stream().map(TopicImage::name))
                        .map(SubscriptionStart::key)
                        .toList()));
    }

    /** @param stored the response to {@link #request} */
    Offsets addTo(Offsets committed, Offsets stored) {
        Map<String, SubscriptionStart> starts = new HashMap<>();
        stored.offsets()
                .forEach(one -> SubscriptionStart.of(one.offset()).ifPresent(start -> starts.put(start.name(), start)));
        if (starts.isEmpty()) {
            return committed;
        }
        SubscriptionStart ofPattern = starts.get(SubscriptionStart.PATTERN);
        var pattern = TopicPattern.compile(ofPattern == null ? "" : ofPattern.pattern());
        Set<TopicPartition> known = committed.offsets().stream()
                .map(one -> one.offset().partition())
                .collect(Collectors.toSet());
        List<CommittedOffset> all = new ArrayList<>(committed.offsets());
        for (TopicImage topic : image.topics()) {
            String name = topic.name();
            SubscriptionStart start = starts.containsKey(name) || !pattern.matches(name) ? starts.get(name) : ofPattern;
            for (int number = 0; start != null && number < topic.partitions().size(); number++) {
                TopicPartition id = new TopicPartition(topic.id(), number);
                if (!known.contains(id) && start.isBefore(topic.createdIndex(), number)) {
                    all.add(new CommittedOffset(new NewOffset(id, 0, OptionalInt.empty(), ""), 0));
                }
            }
        }
        return new Offsets(all, committed.unstable());
    }
}
