package io.jofka.node.kafka;

import io.jofka.node.access.ResourceType;
import org.apache.kafka.common.protocol.Errors;

/** Ends a request that its client may not send; the response has the error that Kafka defines for the resource. */
public final class AccessDenied extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Errors error;

    public AccessDenied(ResourceType type) {
        super(error(type).message(), null, false, false);
        this.error = error(type);
    }

    /** The error for a denied resource. */
    public static Errors error(ResourceType type) {
        return switch (type) {
            case TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            case TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            case DELEGATION_TOKEN -> Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
            case CLUSTER, USER -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    Errors error() {
        return error;
    }
}
