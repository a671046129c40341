package io.jofka.node.records.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** DeleteRecords: raises the log start offset of partitions; -1 means the high watermark (KIP-107). */
record DeleteRecordsHandler(OffsetService service, MetadataImages images) {
    private static final long HIGH_WATERMARK = -1;
    private static final long UNKNOWN = -1;
    /** Kafka answers a request without a timeout, too, unless it must wait for followers. */
    private static final int MIN_TIMEOUT_MS = 1_000;

    private record Slot(DeleteRecordsPartitionResult answer, CompletableFuture<Outcome<Long>> result) {}

    HandlerReply handle(DeleteRecordsRequestData request, RequestContext call) {
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        service.awaitAcknowledged(request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .flatMap(partition ->
                                RequestedPartitions.find(
                                        images.current().topic(topic.name()), partition.partitionIndex())
                                        .stream()))
                .toList());
        List<Slot> slots = new ArrayList<>();
        for (var topic : byTopic(request).entrySet()) {
            Optional<TopicImage> known = images.current().topic(topic.getKey());
            boolean permitted = call.permits(ResourceType.TOPIC, topic.getKey());
            DeleteRecordsTopicResult responses = new DeleteRecordsTopicResult().setName(topic.getKey());
            for (DeleteRecordsPartition partition : topic.getValue().values()) {
                DeleteRecordsPartitionResult answer =
                        new DeleteRecordsPartitionResult().setPartitionIndex(partition.partitionIndex());
                responses.partitions().add(answer);
                slots.add(new Slot(
                        answer,
                        permitted
                                ? delete(known, partition, Math.max(request.timeoutMs(), MIN_TIMEOUT_MS))
                                : rejected(Fault.FORBIDDEN, "the client may not delete records of the topic")));
            }
            response.topics().add(responses);
        }
        CompletableFuture<?>[] all = slots.stream().map(Slot::result).toArray(CompletableFuture<?>[]::new);
        return new HandlerReply.Later(CompletableFuture.allOf(all).thenApply(none -> {
            slots.forEach(DeleteRecordsHandler::fill);
            return new HandlerReply.Now(response);
        }));
    }

    /** As in Kafka, only the last entry of a partition counts. */
    private static Map<String, Map<Integer, DeleteRecordsPartition>> byTopic(DeleteRecordsRequestData request) {
        Map<String, Map<Integer, DeleteRecordsPartition>> topics = new LinkedHashMap<>();
        for (var topic : request.topics()) {
            for (DeleteRecordsPartition partition : topic.partitions()) {
                topics.computeIfAbsent(topic.name(), _ -> new LinkedHashMap<>())
                        .put(partition.partitionIndex(), partition);
            }
        }
        return topics;
    }

    private CompletableFuture<Outcome<Long>> delete(
            Optional<TopicImage> topic, DeleteRecordsPartition partition, int timeoutMs) {
        if (topic.filter(TopicImage::internal).isPresent()) {
            return rejected(Fault.INVALID_TOPIC, "records of internal topics cannot be deleted");
        }
        Optional<TopicPartition> where = RequestedPartitions.find(topic, partition.partitionIndex());
        if (where.isEmpty()) {
            return rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "the partition does not exist");
        }
        if (partition.offset() < HIGH_WATERMARK) {
            return rejected(Fault.OFFSET_OUT_OF_RANGE, "offset is negative");
        }
        return service.deleteRecords(where.get(), partition.offset())
                .copy()
                .completeOnTimeout(
                        new Outcome.Rejected<>(Fault.OUTCOME_UNKNOWN, "the deletion was not confirmed in time"),
                        timeoutMs,
                        TimeUnit.MILLISECONDS);
    }

    private static CompletableFuture<Outcome<Long>> rejected(Fault fault, String detail) {
        return CompletableFuture.completedFuture(new Outcome.Rejected<>(fault, detail));
    }

    private static void fill(Slot slot) {
        switch (slot.result().resultNow()) {
            case Outcome.Ok<Long>(Long start) ->
                slot.answer().setLowWatermark(start).setErrorCode(Errors.NONE.code());
            case Outcome.Rejected<Long>(Fault fault, String detail, String _) ->
                slot.answer()
                        .setLowWatermark(UNKNOWN)
                        .setErrorCode(KafkaErrors.forProduce(fault).code());
        }
    }
}
