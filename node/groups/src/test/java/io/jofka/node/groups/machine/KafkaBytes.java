package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;

/** Subscriptions and assignments as Kafka's own consumer writes and reads them. */
final class KafkaBytes {
    private KafkaBytes() {}

    /** @param generation in which the member got what it owns */
    static ImmutableBytes subscription(List<String> names, PartitionSet owned, int generation, GroupTopics topics) {
        Subscription subscription = new Subscription(names, null, kafka(owned, topics), generation, Optional.empty());
        return bytes(org.apache.kafka.clients.consumer.internals.ConsumerProtocol.serializeSubscription(subscription));
    }

    static int generation(ImmutableBytes subscription) {
        return org.apache.kafka.clients.consumer.internals.ConsumerProtocol.deserializeSubscription(
                        ByteBuffer.wrap(subscription.toArray()))
                .generationId()
                .orElse(-1);
    }

    static ImmutableBytes assignment(PartitionSet partitions, GroupTopics topics) {
        Assignment assignment = new Assignment(kafka(partitions, topics));
        return bytes(org.apache.kafka.clients.consumer.internals.ConsumerProtocol.serializeAssignment(assignment));
    }

    static PartitionSet partitions(ImmutableBytes assignment, GroupTopics topics) {
        return assignment.size() == 0
                ? PartitionSet.NONE
                : PartitionSet.of(org.apache.kafka.clients.consumer.internals.ConsumerProtocol.deserializeAssignment(
                                ByteBuffer.wrap(assignment.toArray()))
                        .partitions()
                        .stream()
                        .flatMap(partition -> topics.named(partition.topic()).stream()
                                .map(topic -> new TopicPartition(topic.id(), partition.partition())))
                        .toList());
    }

    private static List<org.apache.kafka.common.TopicPartition> kafka(PartitionSet partitions, GroupTopics topics) {
        List<org.apache.kafka.common.TopicPartition> named = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            topics.withId(partition.topicId())
                    .ifPresent(topic ->
                            named.add(new org.apache.kafka.common.TopicPartition(topic.name(), partition.partition())));
        }
        return named;
    }

    private static ImmutableBytes bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return ImmutableBytes.copyOf(bytes);
    }
}
