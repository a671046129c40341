package io.jofka.node.groups.rest.member;

import io.jofka.api.model.TopicPartitions;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.body.BodyFields;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Changes the positions of a member. Thread-safe. */
record MemberSeeks(MetadataImages images, OffsetService offsets) {
    /** @param topics where to seek; empty for all partitions of the member */
    void seek(MemberSession session, OffsetSpec target, List<TopicPartitions> topics) {
        Collection<TopicPartition> partitions = partitions(session, topics).stream()
                .filter(partition -> images.current().topic(partition.topicId()).isPresent())
                .toList();
        OffsetSpec to = target.disambiguate(offsets, partitions, Isolation.READ_COMMITTED);
        for (TopicPartition partition : partitions) {
            TopicImage topic = images.current().topic(partition.topicId()).orElse(null);
            if (topic != null) {
                CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic.name());
                long offset = to.resolveClamped(offsets, partition, Isolation.READ_COMMITTED);
                session.put(topic.name(), partition, CommitPosition.SET, offset);
            }
        }
    }

    private Collection<TopicPartition> partitions(MemberSession session, List<TopicPartitions> topics) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        if (topics.isEmpty()) {
            session.assigned().forEach(partitions::add);
        }
        for (TopicPartitions topic : topics) {
            for (int number : topic.partitions()) {
                partitions.add(assigned(session, topic.topic(), number));
            }
        }
        return partitions;
    }

    private TopicPartition assigned(MemberSession session, String topic, int number) {
        return images.current()
                .topic(topic)
                .map(image -> new TopicPartition(image.id(), number))
                .filter(session.assigned()::contains)
                .orElseThrow(() -> BodyFields.invalid(
                        "/partitions",
                        "The member is not assigned partition " + number + " of topic '" + Parameters.abbreviate(topic)
                                + "'."));
    }
}
