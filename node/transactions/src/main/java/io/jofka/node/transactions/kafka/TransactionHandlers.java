package io.jofka.node.transactions.kafka;

import static io.jofka.node.access.AclOperation.READ;
import static io.jofka.node.access.AclOperation.WRITE;
import static io.jofka.node.access.ResourceType.GROUP;
import static io.jofka.node.access.ResourceType.TOPIC;
import static io.jofka.node.access.ResourceType.TRANSACTIONAL_ID;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.kafka.GroupService;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.kafka.handler.TransactionErrors;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Verify;
import io.jofka.node.transactions.machine.TransactionResponse.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResultCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResultCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** AddPartitionsToTxn, AddOffsetsToTxn and EndTxn (KIP-98, KIP-890): requests of producers to the coordinator of their transaction. */
record TransactionHandlers(TransactionalProducers transactions, MetadataImages images) {
    private static final short FIRST_BATCHED_VERSION = 4;
    private static final short FIRST_VERSION_THAT_RAISES_EPOCHS = 5;

    List<ServedApi<?>> all() {
        return List.of(
                new ServedApi<AddPartitionsToTxnRequestData>(
                        ApiKeys.ADD_PARTITIONS_TO_TXN,
                        needs(TRANSACTIONAL_ID, WRITE).and(TOPIC, WRITE),
                        AddPartitionsToTxnRequestData::new,
                        this::addPartitions,
                        ""),
                new ServedApi<AddOffsetsToTxnRequestData>(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        needs(TRANSACTIONAL_ID, WRITE).and(GROUP, READ),
                        AddOffsetsToTxnRequestData::new,
                        this::addOffsets,
                        ""),
                new ServedApi<EndTxnRequestData>(
                        ApiKeys.END_TXN, needs(TRANSACTIONAL_ID, WRITE), EndTxnRequestData::new, this::end, ""));
    }

    private HandlerReply addOffsets(AddOffsetsToTxnRequestData request, RequestContext call) {
        call.require(ResourceType.TRANSACTIONAL_ID, request.transactionalId());
        call.require(ResourceType.GROUP, request.groupId());
        Add add = new Add(
                request.transactionalId(),
                new ProducerEpoch(request.producerId(), request.producerEpoch()),
                PartitionSet.NONE,
                List.of(request.groupId()),
                OptionalLong.of(call.client().openedNanos()));
        return new HandlerReply.Later(transactions
                .ask(add, GroupService.TIMEOUT_MS)
                .thenApply(outcome -> new HandlerReply.Now(new AddOffsetsToTxnResponseData()
                        .setErrorCode(error(outcome, call).code()))));
    }

    private static Errors error(Outcome<?> outcome, RequestContext call) {
        if (!(outcome instanceof Outcome.Rejected<?>(Fault fault, String detail, String _))) {
            return Errors.NONE;
        }
        if (fault == Fault.PRECONDITION_FAILED) {
            // a client that waits for the response repeats the request over a new connection
            call.client().endAfterResponses(detail);
            return Errors.NOT_COORDINATOR;
        }
        return TransactionErrors.of(fault, call.api(), call.version());
    }

    private HandlerReply end(EndTxnRequestData request, RequestContext call) {
        call.require(ResourceType.TRANSACTIONAL_ID, request.transactionalId());
        boolean raises = call.version() >= FIRST_VERSION_THAT_RAISES_EPOCHS;
        End end = new End(
                request.transactionalId(),
                new ProducerEpoch(request.producerId(), request.producerEpoch()),
                request.committed(),
                raises,
                OptionalLong.of(call.client().openedNanos()));
        return new HandlerReply.Later(transactions
                .ask(end, GroupService.TIMEOUT_MS)
                .thenApply(outcome -> new HandlerReply.Now(
                        switch (outcome) {
                            case Outcome.Ok<Owner>(Owner(ProducerEpoch next))
                            when raises ->
                                new EndTxnResponseData()
                                        .setProducerId(next.id())
                                        .setProducerEpoch(next.epoch());
                            case Outcome.Ok<Owner> _ -> new EndTxnResponseData();
                            case Outcome.Rejected<Owner> rejected ->
                                new EndTxnResponseData()
                                        .setErrorCode(error(rejected, call).code());
                        })));
    }

    private HandlerReply addPartitions(AddPartitionsToTxnRequestData request, RequestContext call) {
        if (call.version() < FIRST_BATCHED_VERSION) {
            call.require(ResourceType.TRANSACTIONAL_ID, request.v3AndBelowTransactionalId());
            ProducerEpoch producer =
                    new ProducerEpoch(request.v3AndBelowProducerId(), request.v3AndBelowProducerEpoch());
            return new HandlerReply.Later(
                    add(request.v3AndBelowTransactionalId(), producer, false, request.v3AndBelowTopics(), call)
                            .thenApply(topics -> new HandlerReply.Now(
                                    new AddPartitionsToTxnResponseData().setResultsByTopicV3AndBelow(topics))));
        }
        request.transactions().forEach(one -> call.require(ResourceType.TRANSACTIONAL_ID, one.transactionalId()));
        List<CompletableFuture<AddPartitionsToTxnResult>> results = new ArrayList<>();
        for (AddPartitionsToTxnTransaction one : request.transactions()) {
            results.add(add(
                            one.transactionalId(),
                            new ProducerEpoch(one.producerId(), one.producerEpoch()),
                            one.verifyOnly(),
                            one.topics(),
                            call)
                    .thenApply(topics -> new AddPartitionsToTxnResult()
                            .setTransactionalId(one.transactionalId())
                            .setTopicResults(topics)));
        }
        return HandlerReply.combine(
                results,
                all -> new AddPartitionsToTxnResponseData()
                        .setResultsByTransaction(new AddPartitionsToTxnResultCollection(all.iterator())));
    }

    /** Adds all partitions or none. */
    private CompletableFuture<AddPartitionsToTxnTopicResultCollection> add(
            String id,
            ProducerEpoch producer,
            boolean verifyOnly,
            AddPartitionsToTxnTopicCollection topics,
            RequestContext call) {
        ClusterImage image = images.current();
        List<TopicPartition> partitions = new ArrayList<>();
        boolean bad = false;
        for (var topic : topics) {
            for (int partition : topic.partitions()) {
                Errors error = error(image, topic.name(), partition, call);
                bad |= error != Errors.NONE;
                if (error == Errors.NONE) {
                    partitions.add(new TopicPartition(
                            image.topic(topic.name()).orElseThrow().id(), partition));
                }
            }
        }
        if (bad) {
            return CompletableFuture.completedFuture(results(topics, (name, partition) -> {
                Errors error = error(image, name, partition, call);
                return error == Errors.NONE ? Errors.OPERATION_NOT_ATTEMPTED : error;
            }));
        }
        if (verifyOnly) {
            return verify(id, producer, partitions, call)
                    .thenApply(errors -> results(
                            topics,
                            (name, partition) -> errors.getOrDefault(
                                    new TopicPartition(
                                            image.topic(name).orElseThrow().id(), partition),
                                    Errors.NONE)));
        }
        Add request = new Add(
                id,
                producer,
                PartitionSet.of(partitions),
                List.of(),
                OptionalLong.of(call.client().openedNanos()));
        return transactions.ask(request, GroupService.TIMEOUT_MS).thenApply(outcome -> {
            Errors error = error(outcome, call);
            return results(topics, (name, partition) -> error);
        });
    }

    /** Each partition has its own result. */
    private CompletableFuture<Map<TopicPartition, Errors>> verify(
            String id, ProducerEpoch producer, List<TopicPartition> partitions, RequestContext call) {
        Map<TopicPartition, Errors> errors = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(partitions.stream()
                        .distinct()
                        .map(partition -> transactions
                                .ask(
                                        new Verify(id, producer, PartitionSet.of(List.of(partition)), List.of()),
                                        GroupService.TIMEOUT_MS)
                                .thenAccept(outcome -> errors.put(partition, error(outcome, call))))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> errors);
    }

    private static Errors error(ClusterImage image, String name, int partition, RequestContext call) {
        if (!call.permits(ResourceType.TOPIC, name)) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        Optional<TopicImage> topic = image.topic(name);
        if (topic.filter(TopicImage::internal).isPresent()) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return topic.flatMap(known -> known.partition(partition)).isEmpty()
                ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                : Errors.NONE;
    }

    @FunctionalInterface
    private interface PartitionErrors {
        Errors of(String topic, int partition);
    }

    private static AddPartitionsToTxnTopicResultCollection results(
            AddPartitionsToTxnTopicCollection topics, PartitionErrors errors) {
        AddPartitionsToTxnTopicResultCollection results = new AddPartitionsToTxnTopicResultCollection();
        for (var topic : topics) {
            AddPartitionsToTxnPartitionResultCollection partitions = new AddPartitionsToTxnPartitionResultCollection();
            for (int partition : topic.partitions()) {
                partitions.add(new AddPartitionsToTxnPartitionResult()
                        .setPartitionIndex(partition)
                        .setPartitionErrorCode(
                                errors.of(topic.name(), partition).code()));
            }
            results.add(
                    new AddPartitionsToTxnTopicResult().setName(topic.name()).setResultsByPartition(partitions));
        }
        return results;
    }
}
