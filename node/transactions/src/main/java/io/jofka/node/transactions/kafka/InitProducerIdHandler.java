package io.jofka.node.transactions.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.kafka.GroupService;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.TransactionErrors;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse.Owner;
import java.util.Optional;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * InitProducerId (KIP-98, KIP-360). A transactional id keeps its producer id, and its epoch rises. Idempotent producers
 * always get a new id with epoch 0, as in Kafka, regardless of any earlier id.
 */
record InitProducerIdHandler(ProducerIds ids, TransactionalProducers transactions) {
    HandlerReply handle(InitProducerIdRequestData request, RequestContext call) {
        if (request.transactionalId() != null) {
            call.require(ResourceType.TRANSACTIONAL_ID, request.transactionalId());
            return transactional(request, call);
        }
        if (!call.client().access().permitsAny(call.api(), ResourceType.TOPIC)) {
            return rejected(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        if (isIncomplete(request)) {
            return rejected(Errors.INVALID_REQUEST);
        }
        return new HandlerReply.Later(ids.next().thenApply(InitProducerIdHandler::response));
    }

    /** Whether the request has only one of producer id and epoch. */
    private static boolean isIncomplete(InitProducerIdRequestData request) {
        return (request.producerId() == -1) != (request.producerEpoch() == -1);
    }

    private HandlerReply transactional(InitProducerIdRequestData request, RequestContext call) {
        boolean starts = request.producerId() == -1 && request.producerEpoch() == -1;
        if (!starts && (request.producerId() < 0 || request.producerEpoch() < 0)) {
            return rejected(Errors.INVALID_REQUEST);
        }
        Init init = new Init(
                request.transactionalId(),
                request.transactionTimeoutMs(),
                starts
                        ? Optional.empty()
                        : Optional.of(new ProducerEpoch(request.producerId(), request.producerEpoch())));
        return new HandlerReply.Later(transactions
                .ask(init, GroupService.TIMEOUT_MS)
                .thenApply(outcome -> switch (outcome) {
                    case Outcome.Ok<Owner>(Owner(ProducerEpoch owner)) ->
                        new HandlerReply.Now(new InitProducerIdResponseData()
                                .setProducerId(owner.id())
                                .setProducerEpoch(owner.epoch()));
                    case Outcome.Rejected<Owner>(Fault fault, String _, String _) ->
                        rejected(TransactionErrors.of(fault, call.api(), call.version()));
                }));
    }

    private static HandlerReply response(Outcome<Long> next) {
        return switch (next) {
            case Outcome.Ok<Long>(Long id) ->
                new HandlerReply.Now(
                        new InitProducerIdResponseData().setProducerId(id).setProducerEpoch((short) 0));
            case Outcome.Rejected<Long>(Fault fault, String detail, String _) -> rejected(retriable(fault));
        };
    }

    /** If no block of ids is available at the moment, producers retry on this code, as with Kafka. */
    private static Errors retriable(Fault fault) {
        return switch (fault) {
            case NOT_CONTROLLER, SHUTTING_DOWN, OVERLOADED -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case Fault other -> KafkaErrors.of(other);
        };
    }

    private static HandlerReply rejected(Errors error) {
        return new HandlerReply.Now(new InitProducerIdResponseData()
                .setErrorCode(error.code())
                .setProducerId(-1)
                .setProducerEpoch((short) -1));
    }
}
