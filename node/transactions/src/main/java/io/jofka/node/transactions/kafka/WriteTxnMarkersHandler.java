package io.jofka.node.transactions.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.kafka.GroupService;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** WriteTxnMarkers: operators end transactions that hang (KIP-664). Coordinators reach partitions in another way. */
record WriteTxnMarkersHandler(TransactionalProducers transactions, MetadataImages images, int nodeId) {
    private static final int UNNUMBERED = -1;

    HandlerReply handle(WriteTxnMarkersRequestData request) {
        WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
        List<CompletableFuture<?>> written = new ArrayList<>();
        for (WritableTxnMarker marker : request.markers()) {
            WritableTxnMarkerResult result = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            response.markers().add(result);
            for (var topic : marker.topics()) {
                WritableTxnMarkerTopicResult partitions = new WritableTxnMarkerTopicResult().setName(topic.name());
                result.topics().add(partitions);
                for (int partition : topic.partitionIndexes()) {
                    WritableTxnMarkerPartitionResult answer =
                            new WritableTxnMarkerPartitionResult().setPartitionIndex(partition);
                    partitions.partitions().add(answer);
                    written.add(write(marker, topic.name(), partition)
                            .thenAccept(error -> answer.setErrorCode(error.code())));
                }
            }
        }
        return new HandlerReply.Later(CompletableFuture.allOf(written.toArray(CompletableFuture[]::new))
                .thenApply(_ -> new HandlerReply.Now(response)));
    }

    private CompletableFuture<Errors> write(WritableTxnMarker request, String topic, int partition) {
        Optional<TopicPartition> where =
                RequestedPartitions.find(images.current().topic(topic), partition);
        if (where.isEmpty()) {
            return CompletableFuture.completedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (images.current()
                .partition(where.get())
                .map(PartitionImage::leader)
                .filter(leader -> leader == nodeId)
                .isEmpty()) {
            return CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        Marker marker = new Marker(
                request.producerId(),
                request.producerEpoch(),
                UNNUMBERED,
                request.transactionResult(),
                request.coordinatorEpoch());
        return transactions
                .endHanging(where.get(), marker, GroupService.TIMEOUT_MS)
                .thenApply(outcome -> switch (outcome) {
                    case ProduceOutcome.Appended _ -> Errors.NONE;
                    case ProduceOutcome.Rejected rejection -> error(rejection.fault());
                    case ProduceOutcome.Unknown(Fault fault, String _) -> error(fault);
                });
    }

    /** Maps transient faults to one of the few error codes on which admin clients retry. */
    private static Errors error(Fault fault) {
        return switch (fault) {
            case NOT_COORDINATOR -> Errors.TRANSACTION_COORDINATOR_FENCED;
            case COORDINATOR_NOT_AVAILABLE, NOT_ENOUGH_REPLICAS, OUTCOME_UNKNOWN, OVERLOADED ->
                Errors.NOT_LEADER_OR_FOLLOWER;
            case Fault other -> KafkaErrors.of(other);
        };
    }
}
