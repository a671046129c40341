package io.jofka.node.transactions.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.TransactionAdmission.Answer;
import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.kafka.GroupService;
import io.jofka.node.groups.message.GroupAnswer.Committed;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.kafka.handler.TopicAccess;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.kafka.handler.TransactionErrors;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import java.util.ArrayList;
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
final class TxnOffsetCommitHandler {
    /** From here on, the request adds the group to the transaction (KIP-890). */
    private static final short FIRST_VERSION_THAT_ADDS = 5;
    /** Before, clients do not retry while a coordinator loads. */
    private static final short FIRST_VERSION_THAT_WAITS = 2;

    private static final short FIRST_VERSION_BY_ID = 6;

    private final GroupService service;
    private final TransactionalProducers transactions;
    private final MetadataImages images;

    TxnOffsetCommitHandler(GroupService service, TransactionalProducers transactions, MetadataImages images) {
        this.service = service;
        this.transactions = transactions;
        this.images = images;
    }

    HandlerReply handle(TxnOffsetCommitRequestData request, RequestContext call) {
        call.require(ResourceType.TRANSACTIONAL_ID, request.transactionalId());
        call.require(ResourceType.GROUP, request.groupId());
        ClusterImage image = images.current();
        boolean byId = call.version() >= FIRST_VERSION_BY_ID;
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        List<NewOffset> offsets = new ArrayList<>();
        List<TxnOffsetCommitResponsePartition> asked = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            TxnOffsetCommitResponseTopic answers =
                    new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            if (!topic.partitions().isEmpty()) {
                response.topics().add(answers);
            }
            Optional<TopicImage> known = byId ? image.topic(TopicIds.of(topic.topicId())) : image.topic(topic.name());
            boolean permitted = TopicAccess.permits(call, known, topic.name());
            for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                TxnOffsetCommitResponsePartition answer =
                        new TxnOffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
                answers.partitions().add(answer);
                Optional<TopicPartition> where = RequestedPartitions.find(known, partition.partitionIndex());
                if (!permitted) {
                    answer.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
                } else if (where.isEmpty()) {
                    answer.setErrorCode(
                            (byId && known.isEmpty() ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION)
                                    .code());
                } else {
                    offsets.add(offset(where.get(), partition));
                    asked.add(answer);
                }
            }
        }
        return new HandlerReply.Later(commit(request, call, offsets).thenApply(outcome -> {
            for (int i = 0; i < asked.size(); i++) {
                Optional<Fault> fault = switch (outcome) {
                    case Outcome.Ok<Committed>(Committed committed) ->
                        committed.results().get(i);
                    case Outcome.Refused<Committed> refused -> Optional.of(refused.fault());
                };
                asked.get(i)
                        .setErrorCode(fault.map(one -> error(one, call))
                                .orElse(Errors.NONE)
                                .code());
            }
            return new HandlerReply.Now(response);
        }));
    }

    private CompletableFuture<Outcome<Committed>> commit(
            TxnOffsetCommitRequestData request, RequestContext call, List<NewOffset> offsets) {
        CommitOffsets commit = new CommitOffsets(
                request.groupId(),
                request.memberId(),
                request.generationIdOrMemberEpoch(),
                GroupService.text(request.groupInstanceId()),
                offsets,
                false);
        Producer producer = new Producer(
                request.transactionalId(),
                request.producerId(),
                request.producerEpoch(),
                call.version() >= FIRST_VERSION_THAT_ADDS);
        OptionalInt epoch = service.groups().coordinatorEpoch(request.groupId());
        return transactions.admit(request.groupId(), producer).thenCompose(answer -> switch (answer) {
            case Answer.Admitted(long number) ->
                service.groups()
                        .ask(
                                new CommitInTransaction(commit, request.producerId(), number, epoch),
                                GroupService.TIMEOUT_MS);
            case Answer.Refused(Fault fault, String detail) ->
                CompletableFuture.completedFuture(new Outcome.Refused<>(fault, detail));
        });
    }

    private static NewOffset offset(TopicPartition where, TxnOffsetCommitRequestPartition partition) {
        String metadata = partition.committedMetadata();
        int epoch = partition.committedLeaderEpoch();
        return new NewOffset(
                where,
                partition.committedOffset(),
                epoch == -1 ? OptionalInt.empty() : OptionalInt.of(epoch),
                metadata == null ? "" : metadata);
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
