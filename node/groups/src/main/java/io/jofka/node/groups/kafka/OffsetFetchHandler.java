package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.WhilePending;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupResponse.Offsets;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.kafka.handler.TopicAccess;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * OffsetFetch: for one group or, from version 8, for several; topics by name or, from version 10, by id. Returns -1 for
 * partitions without a committed offset and for unknown ones. If the client requires stable offsets, partitions with an
 * offset in an open transaction get UNSTABLE_OFFSET_COMMIT.
 */
record OffsetFetchHandler(GroupService service, MetadataImages images) {
    private static final short FIRST_VERSION_WITH_ERROR = 2;
    private static final short FIRST_BATCHED_VERSION = 8;
    private static final short FIRST_VERSION_BY_ID = 10;
    private static final int NONE = -1;

    HandlerReply handle(OffsetFetchRequestData request, RequestContext call) {
        if (call.version() >= FIRST_BATCHED_VERSION) {
            boolean byId = call.version() >= FIRST_VERSION_BY_ID;
            return HandlerReply.combine(
                    request.groups().stream()
                            .map(group -> fetch(group, byId, request.requireStable(), call))
                            .toList(),
                    groups -> new OffsetFetchResponseData().setGroups(groups));
        }
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup()
                .setGroupId(request.groupId())
                .setMemberEpoch(NONE)
                .setTopics(
                        request.topics() == null
                                ? null
                                : request.topics().stream()
                                        .map(topic -> new OffsetFetchRequestTopics()
                                                .setName(topic.name())
                                                .setPartitionIndexes(topic.partitionIndexes()))
                                        .toList());
        return new HandlerReply.Later(fetch(group, false, request.requireStable(), call)
                .thenApply(answer -> new HandlerReply.Now(single(answer, request, call.version()))));
    }

    /** Before version 2, a group error is reported on each partition. */
    private static OffsetFetchResponseData single(
            OffsetFetchResponseGroup group, OffsetFetchRequestData request, short version) {
        OffsetFetchResponseData response = new OffsetFetchResponseData().setErrorCode(group.errorCode());
        if (version < FIRST_VERSION_WITH_ERROR && group.errorCode() != Errors.NONE.code()) {
            request.topics()
                    .forEach(topic -> response.topics()
                            .add(new OffsetFetchResponseTopic()
                                    .setName(topic.name())
                                    .setPartitions(topic.partitionIndexes().stream()
                                            .map(index -> new OffsetFetchResponsePartition()
                                                    .setPartitionIndex(index)
                                                    .setCommittedOffset(NONE)
                                                    .setMetadata("")
                                                    .setErrorCode(group.errorCode()))
                                            .toList())));
        }
        for (OffsetFetchResponseTopics topic : group.topics()) {
            response.topics()
                    .add(new OffsetFetchResponseTopic()
                            .setName(topic.name())
                            .setPartitions(topic.partitions().stream()
                                    .map(one -> new OffsetFetchResponsePartition()
                                            .setPartitionIndex(one.partitionIndex())
                                            .setCommittedOffset(one.committedOffset())
                                            .setCommittedLeaderEpoch(one.committedLeaderEpoch())
                                            .setMetadata(one.metadata())
                                            .setErrorCode(one.errorCode()))
                                    .toList()));
        }
        return response;
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetch(
            OffsetFetchRequestGroup group, boolean byId, boolean stable, RequestContext call) {
        if (!call.permits(ResourceType.GROUP, group.groupId())) {
            return CompletableFuture.completedFuture(new OffsetFetchResponseGroup()
                    .setGroupId(group.groupId())
                    .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code()));
        }
        ClusterImage image = images.current();
        List<OffsetFetchRequestTopics> topics = group.topics();
        String member = group.memberId();
        FetchOffsets fetch = new FetchOffsets(
                group.groupId(),
                group.memberEpoch() < 0 || member == null || member.isEmpty() ? Optional.empty() : Optional.of(member),
                group.memberEpoch(),
                topics == null ? Optional.empty() : Optional.of(wanted(image, topics, byId)),
                stable ? WhilePending.REPORT : WhilePending.IGNORE);
        return service.groups()
                .ask(fetch, GroupService.TIMEOUT_MS)
                .thenCompose(outcome -> outcome instanceof Outcome.Ok<Offsets>(Offsets committed)
                                && topics == null
                                && call.clientId().startsWith(SubscriptionStart.LINK_CLIENT)
                        ? withImplied(group.groupId(), committed, new ImpliedOffsets(image))
                        : CompletableFuture.completedFuture(outcome))
                .thenApply(outcome -> GroupService.map(
                        outcome,
                        offsets -> new OffsetFetchResponseGroup()
                                .setGroupId(group.groupId())
                                .setTopics(
                                        topics == null
                                                ? all(image, offsets, call)
                                                : responses(image, topics, byId, offsets, call)),
                        (error, detail) -> new OffsetFetchResponseGroup()
                                .setGroupId(group.groupId())
                                .setErrorCode(error.code())));
    }

    private CompletableFuture<Outcome<Offsets>> withImplied(String group, Offsets committed, ImpliedOffsets implied) {
        return service.groups()
                .ask(implied.request(group), GroupService.TIMEOUT_MS)
                .thenApply(outcome -> outcome.map(stored -> implied.addTo(committed, stored)));
    }

    private static Optional<TopicImage> topic(ClusterImage image, OffsetFetchRequestTopics topic, boolean byId) {
        return byId ? image.topic(TopicIds.of(topic.topicId())) : image.topic(topic.name());
    }

    private static List<TopicPartition> wanted(
            ClusterImage image, List<OffsetFetchRequestTopics> topics, boolean byId) {
        List<TopicPartition> wanted = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : topics) {
            Optional<TopicImage> known = topic(image, topic, byId);
            topic.partitionIndexes()
                    .forEach(index -> RequestedPartitions.find(known, index).ifPresent(wanted::add));
        }
        return wanted;
    }

    private static List<OffsetFetchResponseTopics> responses(
            ClusterImage image,
            List<OffsetFetchRequestTopics> topics,
            boolean byId,
            Offsets offsets,
            RequestContext call) {
        Map<TopicPartition, NewOffset> found = new HashMap<>();
        for (CommittedOffset one : offsets.offsets()) {
            found.put(one.offset().partition(), one.offset());
        }
        List<OffsetFetchResponseTopics> responses = new ArrayList<>(topics.size());
        for (OffsetFetchRequestTopics topic : topics) {
            Optional<TopicImage> known = topic(image, topic, byId);
            boolean permitted = TopicAccess.permits(call, known, topic.name());
            Errors error = permitted
                    ? byId && known.isEmpty() ? Errors.UNKNOWN_TOPIC_ID : Errors.NONE
                    : Errors.TOPIC_AUTHORIZATION_FAILED;
            responses.add(new OffsetFetchResponseTopics()
                    .setName(topic.name())
                    .setTopicId(topic.topicId())
                    .setPartitions(topic.partitionIndexes().stream()
                            .map(index -> RequestedPartitions.find(known, index)
                                    .filter(_ -> permitted)
                                    .map(where -> response(where, found.get(where), offsets.unstable()))
                                    .orElseGet(() -> none(index, error)))
                            .toList()));
        }
        return responses;
    }

    private static OffsetFetchResponsePartitions response(
            TopicPartition where, @Nullable NewOffset offset, PartitionSet unstable) {
        if (unstable.contains(where)) {
            return none(where.partition(), Errors.UNSTABLE_OFFSET_COMMIT);
        }
        OffsetFetchResponsePartitions answer = none(where.partition(), Errors.NONE);
        return offset == null
                ? answer
                : answer.setCommittedOffset(offset.offset())
                        .setCommittedLeaderEpoch(offset.knownEpoch().orElse(NONE))
                        .setMetadata(offset.metadata());
    }

    private static OffsetFetchResponsePartitions none(int partition, Errors error) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(partition)
                .setCommittedOffset(NONE)
                .setCommittedLeaderEpoch(NONE)
                .setMetadata("")
                .setErrorCode(error.code());
    }

    /** All offsets of the group in topics that still exist. */
    private static List<OffsetFetchResponseTopics> all(ClusterImage image, Offsets offsets, RequestContext call) {
        Map<String, OffsetFetchResponseTopics> topics = new TreeMap<>();
        for (CommittedOffset one : offsets.offsets()) {
            TopicPartition where = one.offset().partition();
            image.topic(where.topicId())
                    .filter(topic -> call.isVisible(ResourceType.TOPIC, topic.name()))
                    .ifPresent(topic -> topics.computeIfAbsent(
                                    topic.name(),
                                    name -> new OffsetFetchResponseTopics()
                                            .setName(name)
                                            .setTopicId(TopicIds.of(topic.id())))
                            .partitions()
                            .add(response(where, one.offset(), offsets.unstable())));
        }
        return List.copyOf(topics.values());
    }
}
