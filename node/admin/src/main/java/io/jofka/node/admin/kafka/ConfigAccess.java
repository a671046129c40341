package io.jofka.node.admin.kafka;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.kafka.AccessDenied;
import io.jofka.node.kafka.RequestContext;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;

/** Decides whether a client may read or change the configuration of a resource. */
final class ConfigAccess {
    private ConfigAccess() {}

    /** The error if the client may not; configurations of nodes and client metrics belong to the cluster. */
    static Optional<Errors> rejection(RequestContext call, byte type, String name) {
        ResourceType resource = switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> ResourceType.TOPIC;
            case GROUP -> ResourceType.GROUP;
            case BROKER, BROKER_LOGGER, CLIENT_METRICS, UNKNOWN -> ResourceType.CLUSTER;
        };
        boolean permitted = call.permits(resource, resource == ResourceType.CLUSTER ? Resource.CLUSTER.name() : name);
        return permitted ? Optional.empty() : Optional.of(AccessDenied.error(resource));
    }

    static boolean permitsAll(RequestContext call, AclOperation operation, Stream<String> topics) {
        return topics.allMatch(
                topic -> call.client().access().mayDo(operation, new Resource(ResourceType.TOPIC, topic)));
    }
}
