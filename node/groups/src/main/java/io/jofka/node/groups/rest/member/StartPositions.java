package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.MultiPartitionReader.Unavailable;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.Position;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the start position of partitions in which a member has none: the committed offset, or else the member's reset
 * policy.
 */
record StartPositions(MetadataImages images, OffsetService offsets) {
    /** Returns the partitions that currently have no start position. The member's next request tries again. */
    List<Unavailable> find(
            MemberSession session,
            Iterable<TopicPartition> partitions,
            List<CommittedOffset> committed,
            Map<TopicPartition, Integer> earlierStarts) {
        Map<TopicPartition, Long> offsetsByPartition = new HashMap<>();
        committed.forEach(entry -> offsetsByPartition.put(
                entry.offset().partition(), entry.offset().offset()));
        List<Unavailable> unavailable = new ArrayList<>(0);
        for (TopicPartition partition : partitions) {
            Optional<String> topic = images.current().topic(partition.topicId()).map(TopicImage::name);
            Long offset = offsetsByPartition.get(partition);
            if (topic.isEmpty()) {
                continue; // not known on this node yet, or deleted
            }
            if (offset != null) {
                session.put(topic.get(), partition, CommitPosition.KEPT, offset);
                continue;
            }
            try {
                byResetPolicy(session, topic.get(), partition, earlierStarts.get(partition));
            } catch (ProblemException rejection) {
                unavailable.add(new Unavailable(new Position(topic.get(), partition, 0), rejection.problem()));
            }
        }
        return unavailable;
    }

    private void byResetPolicy(
            MemberSession session, String topic, TopicPartition partition, @Nullable Integer afterEpoch) {
        switch (session.reset()) {
            case EARLIEST -> session.put(topic, partition, CommitPosition.FRESH, 0);
            case LATEST -> {
                if (images.current()
                        .partition(partition)
                        .filter(known -> known.leader() < 0)
                        .isPresent()) {
                    // waiting for it would hold up the member's other partitions
                    throw new ProblemException(
                            Fault.LEADER_NOT_AVAILABLE,
                            "Partition " + partition.partition() + " of topic '" + topic + "' has no leader.");
                }
                OffsetSpec latest = afterEpoch == null
                        ? new OffsetSpec.FromEnd(0)
                        : OffsetSpec.afterEpoch(offsets, partition, afterEpoch);
                long start = latest.resolveClamped(offsets, partition, Isolation.READ_COMMITTED);
                session.put(topic, partition, CommitPosition.AHEAD, start);
            }
            case NONE ->
                throw new ProblemException(Problem.of(
                        Fault.OFFSET_OUT_OF_RANGE,
                        "No offset is committed for partition " + partition.partition() + " of topic '" + topic
                                + "', and autoOffsetReset is none. Use seek to set the start position."));
        }
    }
}
