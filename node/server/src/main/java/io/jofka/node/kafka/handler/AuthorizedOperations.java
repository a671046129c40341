package io.jofka.node.kafka.handler;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.kafka.RequestContext;
import java.util.List;

/** Bit fields of the operations that a client may perform (KIP-430). */
public final class AuthorizedOperations {
    private static final List<AclOperation> TOPIC = List.of(
            AclOperation.READ,
            AclOperation.WRITE,
            AclOperation.CREATE,
            AclOperation.DESCRIBE,
            AclOperation.DELETE,
            AclOperation.ALTER,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS);

    private static final List<AclOperation> CLUSTER = List.of(
            AclOperation.CREATE,
            AclOperation.CLUSTER_ACTION,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS,
            AclOperation.IDEMPOTENT_WRITE,
            AclOperation.ALTER,
            AclOperation.DESCRIBE);

    private static final List<AclOperation> GROUP = List.of(
            AclOperation.READ,
            AclOperation.DELETE,
            AclOperation.DESCRIBE,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS);

    /** The client did not request them. */
    public static final int OMITTED = Integer.MIN_VALUE;

    private AuthorizedOperations() {}

    /** @param wanted whether the request asks for the operations */
    public static int ofTopic(boolean wanted, RequestContext call, String name) {
        return wanted ? bits(call, TOPIC, new Resource(ResourceType.TOPIC, name)) : OMITTED;
    }

    public static int ofGroup(boolean wanted, RequestContext call, String name) {
        return wanted ? bits(call, GROUP, new Resource(ResourceType.GROUP, name)) : OMITTED;
    }

    public static int ofCluster(RequestContext call) {
        return bits(call, CLUSTER, Resource.CLUSTER);
    }

    private static int bits(RequestContext call, List<AclOperation> operations, Resource resource) {
        int bits = 0;
        for (AclOperation operation : operations) {
            if (call.client().access().mayDo(operation, resource)) {
                bits |= 1 << operation.code();
            }
        }
        return bits;
    }
}
