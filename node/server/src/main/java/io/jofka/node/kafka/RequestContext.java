package io.jofka.node.kafka;

import io.jofka.node.access.ResourceType;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Properties of a request besides its body.
 *
 * @param clientId empty if the client sent none
 * @param pipelined whether an earlier request of the connection is still being carried out
 */
public record RequestContext(ApiKeys api, short version, String clientId, ClientConnection client, boolean pipelined) {
    /** Whether the client may use a resource in this request. A denial is reported. */
    public boolean permits(ResourceType type, String name) {
        return client.access().permits(api, type, name);
    }

    /** Ends the request with an error if the client may not use a resource in it. */
    public void require(ResourceType type, String name) {
        if (!permits(type, name)) {
            throw new AccessDenied(type);
        }
    }

    /** Counts partitions that the request has created or deleted. */
    public void changedPartitions(int partitions) {
        client.throttle().changedPartitions(clientId, partitions);
    }

    /** Whether the response may show a resource that the client has not named. */
    public boolean isVisible(ResourceType type, String name) {
        return client.access().isVisible(api, type, name);
    }
}
