package io.jofka.node.kafka.handler;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.kafka.AccessDenied;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;

/**
 * FindCoordinator: returns the node that coordinates a group or a transactional id.
 */
final class FindCoordinatorHandler {
    private static final short FIRST_BATCHED_VERSION = 4;
    private static final byte SHARE = 2;
    private static final int NONE = -1;
    private static final int TIMEOUT_MS = 25_000;

    private final Map<Byte, CoordinatorKeyType> types;
    private final MetadataImages images;

    FindCoordinatorHandler(Map<Byte, CoordinatorKeyType> types, MetadataImages images) {
        this.types = Map.copyOf(types);
        this.images = images;
    }

    HandlerReply handle(FindCoordinatorRequestData request, RequestContext call) {
        boolean batched = call.version() >= FIRST_BATCHED_VERSION;
        List<String> keys = batched ? request.coordinatorKeys() : List.of(request.key());
        return HandlerReply.combine(
                keys.stream().map(key -> find(request.keyType(), key, call)).toList(),
                found -> batched ? new FindCoordinatorResponseData().setCoordinators(found) : single(found.getFirst()));
    }

    private static FindCoordinatorResponseData single(Coordinator found) {
        return new FindCoordinatorResponseData()
                .setErrorCode(found.errorCode())
                .setErrorMessage(found.errorCode() == Errors.NONE.code() ? Errors.NONE.message() : found.errorMessage())
                .setNodeId(found.nodeId())
                .setHost(found.host())
                .setPort(found.port());
    }

    private CompletableFuture<Coordinator> find(byte keyType, String key, RequestContext call) {
        CoordinatorKeyType known = types.get(keyType);
        ResourceType type = known == null ? ResourceType.GROUP : known.resource();
        if (!call.permits(type, key)) {
            Errors error = AccessDenied.error(type);
            return now(rejected(key, error, error.message()));
        }
        if (known == null) {
            return now(rejected(
                    key,
                    Errors.INVALID_REQUEST,
                    keyType == SHARE
                            ? "the coordinator of a share group also keeps its state"
                            : "unknown key type: " + keyType));
        }
        String listener = call.client().listener();
        return known.lookup().apply(key, TIMEOUT_MS).thenApply(location -> response(key, location, listener));
    }

    private static CompletableFuture<Coordinator> now(Coordinator coordinator) {
        return CompletableFuture.completedFuture(coordinator);
    }

    private Coordinator response(String key, ShardLocation location, String listener) {
        return switch (location) {
            case ShardLocation.At(int node) ->
                new BrokerEndpoints(images.current(), listener)
                        .alive(node)
                        .map(broker -> new Coordinator()
                                .setKey(key)
                                .setNodeId(broker.id())
                                .setHost(broker.host())
                                .setPort(broker.port()))
                        .orElseGet(() -> rejected(
                                key,
                                Errors.COORDINATOR_NOT_AVAILABLE,
                                "the coordinator, node " + node + ", is not available on listener " + listener));
            case ShardLocation.Nowhere(Fault fault, String detail) -> rejected(key, GroupErrors.of(fault), detail);
        };
    }

    private static Coordinator rejected(String key, Errors error, String message) {
        return new Coordinator()
                .setKey(key)
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setNodeId(NONE)
                .setHost("")
                .setPort(NONE);
    }
}
