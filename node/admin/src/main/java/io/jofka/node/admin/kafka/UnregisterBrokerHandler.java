package io.jofka.node.admin.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.metadata.NodeImage;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.Errors;

/** UnregisterBroker: removes a node that is stopped and has no replicas from the cluster. */
record UnregisterBrokerHandler(ClusterAdmin cluster, MetadataImages images, KafkaLimits limits) {
    HandlerReply handle(UnregisterBrokerRequestData request, RequestContext call) {
        return new HandlerReply.Later(cluster.unregister(request.brokerId(), limits.adminTimeoutMs())
                .thenApply(response -> new HandlerReply.Now(
                        response(request.brokerId(), response.outcomes().getFirst()))));
    }

    private UnregisterBrokerResponseData response(int node, Outcome<Integer> outcome) {
        return switch (outcome) {
            case Outcome.Ok<Integer> _ -> new UnregisterBrokerResponseData().setErrorMessage(null);
            case Outcome.Rejected<Integer>(Fault fault, String detail, String _) ->
                new UnregisterBrokerResponseData()
                        .setErrorCode(error(node, fault).code())
                        .setErrorMessage(detail);
        };
    }

    /**
     * Chooses codes with fitting descriptions, because older clients show their own message for the code instead of
     * ours.
     */
    private Errors error(int node, Fault fault) {
        return switch (fault) {
            case UNKNOWN_NODE -> Errors.BROKER_ID_NOT_REGISTERED;
            case PRECONDITION_FAILED ->
                images.current().node(node).filter(NodeImage::fenced).isPresent()
                        ? Errors.POLICY_VIOLATION
                        : Errors.DUPLICATE_BROKER_REGISTRATION;
            default -> KafkaErrors.forAdmin(fault);
        };
    }
}
