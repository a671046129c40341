package io.jofka.node.queues.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueuePositions;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.Seek;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Describes, alters and deletes the start offsets of share groups. Thread-safe. */
record ShareOffsets(MetadataImages images, QueueAdmin admin) {
    HandlerReply describe(DescribeShareGroupOffsetsRequestData request, RequestContext call) {
        return HandlerReply.combine(
                request.groups().stream().map(group -> describe(group, call)).toList(),
                groups -> new DescribeShareGroupOffsetsResponseData().setGroups(groups));
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describe(
            DescribeShareGroupOffsetsRequestGroup asked, RequestContext call) {
        DescribeShareGroupOffsetsResponseGroup group =
                new DescribeShareGroupOffsetsResponseGroup().setGroupId(asked.groupId());
        if (!call.permits(ResourceType.GROUP, asked.groupId())) {
            return CompletableFuture.completedFuture(group.setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code()));
        }
        return admin.queues()
                .inBackground(() -> topics(asked, call))
                .thenApply(outcome -> outcome.fold(
                        group::setTopics,
                        no -> group.setErrorCode(ShareApis.code(no)).setErrorMessage(no.detail())));
    }

    private List<DescribeShareGroupOffsetsResponseTopic> topics(
            DescribeShareGroupOffsetsRequestGroup asked, RequestContext call) {
        QueueCoordination queues = admin.queues();
        Map<String, Map<Integer, PartitionProgress>> known = new TreeMap<>();
        queues.catalog().find(asked.groupId()).ifPresent(queue -> {
            for (PartitionProgress progress : queues.describe(queue).getPartitionsList()) {
                TopicPartition partition = Ids.of(progress.getPartition());
                images.current()
                        .topic(partition.topicId())
                        .ifPresent(topic -> known.computeIfAbsent(topic.name(), _ -> new TreeMap<>())
                                .put(partition.partition(), progress));
            }
        });
        Map<String, Collection<Integer>> wanted = new LinkedHashMap<>();
        if (asked.topics() == null) {
            known.forEach((topic, partitions) -> wanted.put(topic, partitions.keySet()));
            wanted.keySet().removeIf(topic -> !call.isVisible(ResourceType.TOPIC, topic));
        } else {
            asked.topics().forEach(topic -> wanted.put(topic.topicName(), topic.partitions()));
        }
        boolean committed = queues.catalog().settings(asked.groupId()).readCommitted();
        return wanted.entrySet().stream()
                .map(topic -> {
                    boolean permitted = call.permits(ResourceType.TOPIC, topic.getKey());
                    Map<Integer, PartitionProgress> partitions =
                            permitted ? known.getOrDefault(topic.getKey(), Map.of()) : Map.of();
                    return new DescribeShareGroupOffsetsResponseTopic()
                            .setTopicName(topic.getKey())
                            .setTopicId(permitted ? id(topic.getKey()) : Uuid.ZERO_UUID)
                            .setPartitions(topic.getValue().stream()
                                    .map(number -> partition(partitions.get(number), committed)
                                            .setPartitionIndex(number)
                                            .setErrorCode((permitted ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED)
                                                    .code()))
                                    .toList());
                })
                .toList();
    }

    private DescribeShareGroupOffsetsResponsePartition partition(
            @Nullable PartitionProgress progress, boolean committed) {
        DescribeShareGroupOffsetsResponsePartition partition = new DescribeShareGroupOffsetsResponsePartition();
        return progress == null
                ? partition.setStartOffset(-1).setLag(-1)
                : partition
                        .setStartOffset(progress.getStart())
                        .setLag(progress.getLag() + admin.queues().countBeyondKnownEnd(progress, committed))
                        .setLeaderEpoch(images.current()
                                .partition(Ids.of(progress.getPartition()))
                                .map(PartitionImage::leaderEpoch)
                                .orElse(0));
    }

    private Uuid id(String topic) {
        return images.current()
                .topic(topic)
                .map(found -> TopicIds.of(found.id()))
                .orElse(Uuid.ZERO_UUID);
    }

    HandlerReply alter(AlterShareGroupOffsetsRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData();
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        Set<String> topics = new TreeSet<>();
        for (var topic : request.topics()) {
            boolean permitted = call.permits(ResourceType.TOPIC, topic.topicName());
            Optional<TopicImage> known =
                    images.current().topic(topic.topicName()).filter(_ -> permitted);
            AlterShareGroupOffsetsResponseTopic result = new AlterShareGroupOffsetsResponseTopic()
                    .setTopicName(topic.topicName())
                    .setTopicId(permitted ? id(topic.topicName()) : Uuid.ZERO_UUID);
            for (var partition : topic.partitions()) {
                Errors error = Errors.NONE;
                if (known.flatMap(found -> found.partition(partition.partitionIndex()))
                        .isEmpty()) {
                    error = permitted ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.TOPIC_AUTHORIZATION_FAILED;
                } else if (partition.startOffset() < 0) {
                    error = Errors.INVALID_REQUEST;
                } else {
                    topics.add(topic.topicName());
                    offsets.put(
                            new TopicPartition(known.get().id(), partition.partitionIndex()), partition.startOffset());
                }
                result.partitions()
                        .add(new AlterShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code())
                                .setErrorMessage(error == Errors.NONE ? null : error.message()));
            }
            response.responses().add(result);
        }
        Supplier<AlterShareGroupOffsetsResponseData> reset = () -> {
            seek(request.groupId(), topics, offsets);
            return response;
        };
        return new HandlerReply.Later(admin.audited(
                        "resetQueue", request.groupId(), "partitions=" + offsets.size(), reset)
                .thenApply(outcome -> new HandlerReply.Now(outcome.fold(
                        done -> done,
                        no -> new AlterShareGroupOffsetsResponseData()
                                .setErrorCode(ShareApis.code(no))
                                .setErrorMessage(no.detail())))));
    }

    private void seek(String group, Set<String> topics, Map<TopicPartition, Long> offsets) {
        admin.queues().catalog().find(group).ifPresent(admin::requireNoMembers);
        if (!topics.isEmpty()) {
            List<Seek.To> targets = offsets.entrySet().stream()
                    .map(to -> admin.seekTo(to.getKey(), to.getValue()))
                    .toList();
            QueuePositions positions = new QueuePositions(admin.queues(), admin.subscribe(group, topics));
            positions.requireNoneCancelled(targets);
            var _ = positions.seek(targets);
        }
    }

    HandlerReply delete(DeleteShareGroupOffsetsRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        List<String> named =
                request.topics().stream().map(topic -> topic.topicName()).toList();
        Set<String> permitted = named.stream()
                .filter(topic -> call.permits(ResourceType.TOPIC, topic))
                .collect(Collectors.toSet());
        Supplier<List<DeleteShareGroupOffsetsResponseTopic>> removal = () -> {
            QueueRef before = admin.queues().catalog().get(request.groupId());
            admin.requireNoMembers(before);
            Predicate<String> stays = topic -> !permitted.contains(topic);
            var _ = admin.setTopics(
                    before.name(),
                    false,
                    false,
                    all -> all.stream().filter(stays).toList());
            return named.stream()
                    .map(topic -> deleted(topic, permitted.contains(topic), before))
                    .toList();
        };
        DeleteShareGroupOffsetsResponseData response = new DeleteShareGroupOffsetsResponseData();
        return new HandlerReply.Later(admin.audited(
                        "updateQueue", request.groupId(), "removedTopics=" + permitted.size(), removal)
                .thenApply(outcome -> new HandlerReply.Now(outcome.fold(
                        response::setResponses,
                        no -> response.setErrorCode(ShareApis.code(no)).setErrorMessage(no.detail())))));
    }

    private DeleteShareGroupOffsetsResponseTopic deleted(String topic, boolean permitted, QueueRef before) {
        Errors error = !permitted
                ? Errors.TOPIC_AUTHORIZATION_FAILED
                : before.topics().contains(topic) ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION;
        return new DeleteShareGroupOffsetsResponseTopic()
                .setTopicName(topic)
                .setTopicId(permitted ? id(topic) : Uuid.ZERO_UUID)
                .setErrorCode(error.code())
                .setErrorMessage(error == Errors.NONE ? null : error.message());
    }
}
