package io.jofka.node.groups.message;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.shard.PartitionSet;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The partitions that count for the lag of a group and for a reset. Pure. */
public final class GroupPartitions {
    private GroupPartitions() {}

    /**
     * All partitions of the existing topics that the members read, or in which the group has committed.
     *
     * @param lastTopics the {@link LastTopics} of a group without members
     */
    public static PartitionSet of(
            ClusterImage image,
            List<GroupResponse.MemberDescription> members,
            List<String> lastTopics,
            Collection<TopicPartition> committed) {
        Stream<TopicImage> subscribed = Stream.concat(
                        members.stream().flatMap(member -> member.topics().stream()), lastTopics.stream())
                .distinct()
                .flatMap(name -> image.topic(name).stream());
        Stream<TopicImage> used = Stream.concat(
                        members.stream().flatMap(member -> member.assigned().toList().stream()), committed.stream())
                .map(TopicPartition::topicId)
                .distinct()
                .flatMap(id -> image.topic(id).stream());
        return PartitionSet.of(Stream.concat(subscribed, used)
                .flatMap(topic ->
                        topic.partitions().stream().map(one -> new TopicPartition(topic.id(), one.partition())))
                .distinct()
                .toList());
    }
}
