package io.jofka.node.records.kafka;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.handler.BrokerEndpoints;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.kafka.handler.TransactionErrors;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Builds a produce response from outcomes, in the order of the request. Owned by one thread. */
final class ProduceResponseBuilder {
    private static final short FIRST_VERSION_WITH_LEADERS = 10;

    private final short version;
    private final ProduceRequestData request;
    private final String listener;
    private final ProduceResponseData response = new ProduceResponseData();
    private int currentTopic = -1;
    private List<PartitionProduceResponse> current = new ArrayList<>(1);
    private @Nullable String failure;

    /** @param listener name of the listener that received the request */
    ProduceResponseBuilder(short version, ProduceRequestData request, String listener) {
        this.version = version;
        this.request = request;
        this.listener = listener;
    }

    ProduceResponseData response() {
        return response;
    }

    /** The first error as text. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    void add(ProduceHandler.Slot slot, MetadataImages images) {
        if (slot.topicIndex() != currentTopic) {
            currentTopic = slot.topicIndex();
            current = new ArrayList<>(1);
            response.responses()
                    .add(new TopicProduceResponse()
                            .setName(slot.topic().name())
                            .setTopicId(slot.topic().topicId())
                            .setPartitionResponses(current));
        }
        PartitionProduceResponse answer = new PartitionProduceResponse().setIndex(slot.partition());
        current.add(answer);
        switch (slot.outcome().resultNow()) {
            case ProduceOutcome.Appended appended ->
                answer.setBaseOffset(appended.baseOffset())
                        .setLogAppendTimeMs(appendTimeMs(slot, appended))
                        .setLogStartOffset(appended.logStartOffset());
            case ProduceOutcome.Rejected rejected -> {
                fail(slot, answer, rejected.fault(), rejected.detail());
                if (hasLogStart(slot, rejected.fault())) {
                    answer.setLogStartOffset(rejected.logStartOffset());
                }
                for (var error : rejected.recordErrors()) {
                    answer.recordErrors()
                            .add(new BatchIndexAndErrorMessage()
                                    .setBatchIndex(error.batchIndex())
                                    .setBatchIndexErrorMessage(error.detail()));
                }
                addCurrentLeader(slot, answer, images.current());
            }
            case ProduceOutcome.Unknown unknown -> fail(slot, answer, unknown.fault(), unknown.detail());
        }
    }

    /** For a retry, Kafka returns the largest timestamp of the batch, even if the topic does not use append time. */
    private static long appendTimeMs(ProduceHandler.Slot slot, ProduceOutcome.Appended appended) {
        if (!appended.duplicate() || appended.logAppendTimeMs() >= 0) {
            return appended.logAppendTimeMs();
        }
        ByteBuffer batch = slot.batches();
        return batch.getLong(batch.position() + BatchFields.MAX_TIMESTAMP);
    }

    /** Whether Kafka sends the log start offset with this error. It rejects transactional producers before reading it. */
    private static boolean hasLogStart(ProduceHandler.Slot slot, Fault fault) {
        return switch (fault) {
            case SEQUENCE_GAP, DUPLICATE_SEQUENCE, INVALID_RECORD, INVALID_TIMESTAMP, NOT_ENOUGH_REPLICAS -> true;
            case FENCED_PRODUCER, INVALID_TXN_STATE -> !ProduceHandler.isTransactional(slot.batches());
            default -> false;
        };
    }

    private Errors error(ProduceHandler.Slot slot, Fault fault) {
        if (fault == Fault.INVALID_PARAMETER && Math.abs(request.acks()) > 1) {
            return Errors.INVALID_REQUIRED_ACKS;
        }
        if (fault == Fault.INVALID_TXN_STATE
                && request.transactionalId() == null
                && ProduceHandler.isTransactional(slot.batches())) {
            return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return TransactionErrors.forProduce(fault, version);
    }

    private void fail(ProduceHandler.Slot slot, PartitionProduceResponse answer, Fault fault, String detail) {
        Errors error = error(slot, fault);
        answer.setErrorCode(error.code()).setErrorMessage(detail).setBaseOffset(-1);
        if (failure == null) {
            failure = error.name() + ": " + detail;
        }
    }

    /** Adds the current leader, so that the client does not need a metadata request (KIP-951). */
    private void addCurrentLeader(ProduceHandler.Slot slot, PartitionProduceResponse answer, ClusterImage image) {
        if (version < FIRST_VERSION_WITH_LEADERS || answer.errorCode() != Errors.NOT_LEADER_OR_FOLLOWER.code()) {
            return;
        }
        Optional<TopicImage> topic = image.topic(slot.topic().name())
                .or(() -> image.topic(TopicIds.of(slot.topic().topicId())));
        new BrokerEndpoints(image, listener).leader(topic, slot.partition()).ifPresent(leader -> {
            BrokerEndpoints.Broker broker = leader.broker();
            answer.setCurrentLeader(
                    new LeaderIdAndEpoch().setLeaderId(broker.id()).setLeaderEpoch(leader.epoch()));
            if (response.nodeEndpoints().find(broker.id()) == null) {
                response.nodeEndpoints()
                        .add(new NodeEndpoint()
                                .setNodeId(broker.id())
                                .setHost(broker.host())
                                .setPort(broker.port())
                                .setRack(broker.rack()));
            }
        });
    }
}
