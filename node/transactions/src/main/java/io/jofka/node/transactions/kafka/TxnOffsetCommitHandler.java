package io.jofka.node.transactions.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.kafka.GroupService;
import io.jofka.node.groups.kafka.RequestedOffsets;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.Committed;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.TransactionErrors;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * TxnOffsetCommit: offsets that are committed if the transaction is. The coordinator of the transaction first confirms
 * that it includes the group. Topics by name or, from version 6, by id.
 */
record TxnOffsetCommitHandler(GroupService service, TransactionalProducers transactions, MetadataImages images) {
    /** From here on, the request adds the group to the transaction (KIP-890). */
    private static final short FIRST_VERSION_THAT_ADDS = 5;
    /** Clients of earlier versions do not retry on COORDINATOR_LOAD_IN_PROGRESS. */
    private static final short FIRST_VERSION_THAT_WAITS = 2;

    private static final short FIRST_VERSION_BY_ID = 6;

    HandlerReply handle(TxnOffsetCommitRequestData request, RequestContext call) {
        call.require(ResourceType.TRANSACTIONAL_ID, request.transactionalId());
        call.require(ResourceType.GROUP, request.groupId());
        ClusterImage image = images.current();
        boolean byId = call.version() >= FIRST_VERSION_BY_ID;
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        RequestedOffsets offsets = new RequestedOffsets();
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            TxnOffsetCommitResponseTopic responses =
                    new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            if (!topic.partitions().isEmpty()) {
                response.topics().add(responses);
            }
            RequestedOffsets.OfTopic ofTopic = offsets.topic(image, call, byId, topic.name(), topic.topicId());
            for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                TxnOffsetCommitResponsePartition answer =
                        new TxnOffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
                responses.partitions().add(answer);
                ofTopic.add(
                        partition.partitionIndex(),
                        partition.committedOffset(),
                        partition.committedLeaderEpoch(),
                        partition.committedMetadata(),
                        answer::setErrorCode);
            }
        }
        return offsets.reply(commit(request, call, offsets.accepted()), fault -> error(fault, call), response);
    }

    private CompletableFuture<Outcome<Committed>> commit(
            TxnOffsetCommitRequestData request, RequestContext call, List<NewOffset> offsets) {
        CommitOffsets commit = new CommitOffsets(
                request.groupId(),
                request.memberId(),
                request.generationIdOrMemberEpoch(),
                Optional.ofNullable(request.groupInstanceId()),
                offsets,
                false);
        Producer producer = new Producer(
                request.transactionalId(),
                request.producerId(),
                request.producerEpoch(),
                call.version() >= FIRST_VERSION_THAT_ADDS);
        OptionalInt epoch = service.groups().coordinatorEpoch(request.groupId());
        return transactions.admit(request.groupId(), producer).thenCompose(answer -> switch (answer) {
            case Response.Admitted(long number) ->
                service.groups()
                        .ask(
                                new CommitInTransaction(commit, request.producerId(), number, epoch),
                                GroupService.TIMEOUT_MS);
            case Response.Rejected(Fault fault, String detail) ->
                CompletableFuture.completedFuture(new Outcome.Rejected<>(fault, detail));
        });
    }

    /** Before version 6, producers abort the transaction after ILLEGAL_GENERATION; other codes of a rebalance end them. */
    private static Errors error(Fault fault, RequestContext call) {
        Errors error = switch (fault) {
            case STALE_MEMBER_EPOCH, GROUP_ID_NOT_FOUND ->
                call.version() >= FIRST_VERSION_BY_ID ? KafkaErrors.of(fault) : Errors.ILLEGAL_GENERATION;
            case REBALANCE_IN_PROGRESS -> Errors.ILLEGAL_GENERATION;
            case CONCURRENT_TRANSACTIONS -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case Fault other -> TransactionErrors.of(other, call.api(), call.version());
        };
        return error == Errors.COORDINATOR_LOAD_IN_PROGRESS && call.version() < FIRST_VERSION_THAT_WAITS
                ? Errors.COORDINATOR_NOT_AVAILABLE
                : error;
    }
}
