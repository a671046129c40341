package io.jofka.node.coordinator;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RecordLosses;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.shard.Topics;
import io.jofka.node.shard.Topics.Topic;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The topics of a cluster image, as the machines of shards see them. Immutable. */
public class ClusterTopics implements Topics {
    private final ClusterImage image;

    public ClusterTopics(ClusterImage image) {
        this.image = image;
    }

    /** Whether this view holds for a newer image too: topics, partition counts, settings, ACLs and losses are the same. */
    protected boolean isValidFor(ClusterImage before, ClusterImage after) {
        return after.allNodeConfigs().equals(image.allNodeConfigs())
                && after.access().acls() == image.access().acls()
                && after.table(RecordLosses.TABLE).revision()
                        == image.table(RecordLosses.TABLE).revision()
                && after.table(OffsetGaps.TABLE).revision()
                        == image.table(OffsetGaps.TABLE).revision()
                && after.changedTopics(before)
                        .filter(changed -> same(before, after, changed))
                        .isPresent();
    }

    private static boolean same(ClusterImage before, ClusterImage after, Set<UUID> changed) {
        return changed.stream().allMatch(id -> partitions(before, id) == partitions(after, id));
    }

    private static int partitions(ClusterImage image, UUID id) {
        return image.topic(id).map(topic -> topic.partitions().size()).orElse(0);
    }

    private static Topic topic(TopicImage topic) {
        return new Topic(topic.id(), topic.name(), topic.partitions().size(), topic.internal());
    }

    @Override
    public Optional<Topic> named(String name) {
        return image.topic(name).map(ClusterTopics::topic);
    }

    @Override
    public Optional<Topic> withId(UUID id) {
        return image.topic(id).map(ClusterTopics::topic);
    }

    @Override
    public Collection<Topic> all() {
        return image.topics().stream().map(ClusterTopics::topic).toList();
    }

    @Override
    public Map<TopicPartition, Long> losses() {
        return RecordLosses.in(image);
    }
}
