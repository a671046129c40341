package io.jofka.node.kafka;

import static io.jofka.node.access.AclOperation.ALTER;
import static io.jofka.node.access.AclOperation.ALTER_CONFIGS;
import static io.jofka.node.access.AclOperation.CLUSTER_ACTION;
import static io.jofka.node.access.AclOperation.CREATE;
import static io.jofka.node.access.AclOperation.DELETE;
import static io.jofka.node.access.AclOperation.DESCRIBE;
import static io.jofka.node.access.AclOperation.DESCRIBE_CONFIGS;
import static io.jofka.node.access.AclOperation.IDEMPOTENT_WRITE;
import static io.jofka.node.access.AclOperation.READ;
import static io.jofka.node.access.AclOperation.WRITE;
import static io.jofka.node.access.ResourceType.CLUSTER;
import static io.jofka.node.access.ResourceType.GROUP;
import static io.jofka.node.access.ResourceType.TOPIC;
import static io.jofka.node.access.ResourceType.TRANSACTIONAL_ID;

import io.jofka.node.access.AccessRules;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.Verdict;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * The operations that requests of an API perform on resources, as in Apache Kafka. A handler decides about each resource
 * that a request names or its response would show.
 *
 * <p>What only some requests do is decided as in the API for it: CreateTopics for topics that Metadata creates,
 * DescribeConfigs for configurations in a CreateTopics response.
 *
 * @param byType the right for each type of resource
 */
public record ApiRights(Map<ResourceType, Right> byType) {
    /**
     * What a request needs permission for.
     *
     * @param onCluster permission for this operation on the cluster is enough too
     */
    public record Right(AclOperation operation, @Nullable AclOperation onCluster) {}

    private static final ApiRights NOTHING = new ApiRights(Map.of());

    private static final Map<ApiKeys, ApiRights> TABLE = Map.ofEntries(
            Map.entry(ApiKeys.PRODUCE, needs(TOPIC, WRITE).and(TRANSACTIONAL_ID, WRITE)),
            Map.entry(ApiKeys.FETCH, needs(TOPIC, READ)),
            Map.entry(ApiKeys.LIST_OFFSETS, needs(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.METADATA, needs(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.OFFSET_COMMIT, needs(GROUP, READ).and(TOPIC, READ)),
            Map.entry(ApiKeys.OFFSET_FETCH, needs(GROUP, DESCRIBE).and(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.FIND_COORDINATOR, needs(GROUP, DESCRIBE).and(TRANSACTIONAL_ID, DESCRIBE)),
            Map.entry(ApiKeys.JOIN_GROUP, needs(GROUP, READ)),
            Map.entry(ApiKeys.HEARTBEAT, needs(GROUP, READ)),
            Map.entry(ApiKeys.LEAVE_GROUP, needs(GROUP, READ)),
            Map.entry(ApiKeys.SYNC_GROUP, needs(GROUP, READ)),
            Map.entry(ApiKeys.DESCRIBE_GROUPS, needs(GROUP, DESCRIBE)),
            Map.entry(ApiKeys.LIST_GROUPS, needs(GROUP, DESCRIBE, DESCRIBE)),
            Map.entry(ApiKeys.SASL_HANDSHAKE, NOTHING),
            Map.entry(ApiKeys.API_VERSIONS, NOTHING),
            Map.entry(ApiKeys.CREATE_TOPICS, needs(TOPIC, CREATE, CREATE)),
            Map.entry(ApiKeys.DELETE_TOPICS, needs(TOPIC, DELETE, DELETE)),
            Map.entry(ApiKeys.DELETE_RECORDS, needs(TOPIC, DELETE)),
            Map.entry(
                    ApiKeys.INIT_PRODUCER_ID,
                    needs(TOPIC, WRITE, IDEMPOTENT_WRITE).and(TRANSACTIONAL_ID, WRITE)),
            Map.entry(
                    ApiKeys.ADD_PARTITIONS_TO_TXN,
                    needs(TRANSACTIONAL_ID, WRITE).and(TOPIC, WRITE)),
            Map.entry(ApiKeys.ADD_OFFSETS_TO_TXN, needs(TRANSACTIONAL_ID, WRITE).and(GROUP, READ)),
            Map.entry(
                    ApiKeys.TXN_OFFSET_COMMIT,
                    needs(TRANSACTIONAL_ID, WRITE).and(GROUP, READ).and(TOPIC, READ)),
            Map.entry(ApiKeys.END_TXN, needs(TRANSACTIONAL_ID, WRITE)),
            Map.entry(ApiKeys.WRITE_TXN_MARKERS, needs(CLUSTER, CLUSTER_ACTION, ALTER)),
            Map.entry(ApiKeys.OFFSET_FOR_LEADER_EPOCH, needs(TOPIC, DESCRIBE, CLUSTER_ACTION)),
            Map.entry(ApiKeys.DESCRIBE_ACLS, needs(CLUSTER, DESCRIBE)),
            Map.entry(ApiKeys.CREATE_ACLS, needs(CLUSTER, ALTER)),
            Map.entry(ApiKeys.DELETE_ACLS, needs(CLUSTER, ALTER)),
            Map.entry(
                    ApiKeys.DESCRIBE_CONFIGS,
                    needs(CLUSTER, DESCRIBE_CONFIGS)
                            .and(TOPIC, DESCRIBE_CONFIGS)
                            .and(GROUP, DESCRIBE_CONFIGS)),
            Map.entry(
                    ApiKeys.ALTER_CONFIGS,
                    needs(CLUSTER, ALTER_CONFIGS).and(TOPIC, ALTER_CONFIGS).and(GROUP, ALTER_CONFIGS)),
            Map.entry(ApiKeys.ALTER_REPLICA_LOG_DIRS, needs(CLUSTER, ALTER)),
            Map.entry(ApiKeys.DESCRIBE_LOG_DIRS, needs(CLUSTER, DESCRIBE)),
            Map.entry(ApiKeys.SASL_AUTHENTICATE, NOTHING),
            Map.entry(ApiKeys.CREATE_PARTITIONS, needs(TOPIC, ALTER)),
            Map.entry(ApiKeys.DELETE_GROUPS, needs(GROUP, DELETE)),
            Map.entry(ApiKeys.ELECT_LEADERS, needs(CLUSTER, ALTER)),
            Map.entry(
                    ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                    needs(CLUSTER, ALTER_CONFIGS).and(TOPIC, ALTER_CONFIGS).and(GROUP, ALTER_CONFIGS)),
            Map.entry(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, needs(CLUSTER, ALTER)),
            Map.entry(ApiKeys.LIST_PARTITION_REASSIGNMENTS, needs(CLUSTER, DESCRIBE)),
            Map.entry(ApiKeys.OFFSET_DELETE, needs(GROUP, DELETE).and(TOPIC, READ)),
            Map.entry(ApiKeys.DESCRIBE_CLIENT_QUOTAS, needs(CLUSTER, DESCRIBE_CONFIGS)),
            Map.entry(ApiKeys.ALTER_CLIENT_QUOTAS, needs(CLUSTER, ALTER_CONFIGS)),
            Map.entry(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, needs(CLUSTER, DESCRIBE)),
            Map.entry(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, needs(CLUSTER, ALTER)),
            Map.entry(ApiKeys.DESCRIBE_QUORUM, needs(CLUSTER, DESCRIBE)),
            Map.entry(ApiKeys.UPDATE_FEATURES, needs(CLUSTER, ALTER)),
            Map.entry(ApiKeys.DESCRIBE_CLUSTER, NOTHING),
            Map.entry(ApiKeys.DESCRIBE_PRODUCERS, needs(TOPIC, READ)),
            Map.entry(ApiKeys.UNREGISTER_BROKER, needs(CLUSTER, ALTER)),
            Map.entry(
                    ApiKeys.DESCRIBE_TRANSACTIONS,
                    needs(TRANSACTIONAL_ID, DESCRIBE).and(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.LIST_TRANSACTIONS, needs(TRANSACTIONAL_ID, DESCRIBE)),
            Map.entry(ApiKeys.CONSUMER_GROUP_HEARTBEAT, needs(GROUP, READ).and(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.CONSUMER_GROUP_DESCRIBE, needs(GROUP, DESCRIBE).and(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.STREAMS_GROUP_HEARTBEAT, needs(GROUP, READ).and(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.STREAMS_GROUP_DESCRIBE, needs(GROUP, DESCRIBE).and(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.LIST_CONFIG_RESOURCES, needs(CLUSTER, DESCRIBE_CONFIGS)),
            Map.entry(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, needs(TOPIC, DESCRIBE)),
            Map.entry(ApiKeys.ADD_RAFT_VOTER, needs(CLUSTER, ALTER)),
            Map.entry(ApiKeys.REMOVE_RAFT_VOTER, needs(CLUSTER, ALTER)));

    public ApiRights {
        byType = Map.copyOf(byType);
    }

    private static ApiRights needs(ResourceType type, AclOperation operation) {
        return NOTHING.and(type, operation);
    }

    private static ApiRights needs(ResourceType type, AclOperation operation, AclOperation onCluster) {
        return new ApiRights(Map.of(type, new Right(operation, onCluster)));
    }

    private ApiRights and(ResourceType type, AclOperation operation) {
        Map<ResourceType, Right> all = new EnumMap<>(ResourceType.class);
        all.putAll(byType);
        all.put(type, new Right(operation, null));
        return new ApiRights(all);
    }

    /** Returns the rights for a supported API. */
    public static ApiRights of(ApiKeys api) {
        return Objects.requireNonNull(TABLE.get(api), () -> "no rights are defined for " + api);
    }

    /** Decides whether a request may use a resource. */
    public Verdict decide(AccessRules rules, List<String> principals, String host, Resource resource) {
        Right right = right(resource.type());
        Verdict onCluster = onCluster(right, rules, principals, host);
        return onCluster != null ? onCluster : rules.decide(principals, host, right.operation(), resource);
    }

    /**
     * Decides whether a request may use at least one resource of a type. InitProducerId without a transactional id needs
     * this for topics (KIP-679).
     */
    public Verdict decideAny(AccessRules rules, List<String> principals, String host, ResourceType type) {
        Right right = right(type);
        Verdict onCluster = onCluster(right, rules, principals, host);
        return onCluster != null ? onCluster : rules.decideAny(principals, host, right.operation(), type);
    }

    /** The operation on resources of a type. */
    AclOperation operation(ResourceType type) {
        return right(type).operation();
    }

    /** Whether requests need nothing but a permission for the cluster. */
    boolean isOfClusterOnly() {
        return byType.keySet().equals(Set.of(ResourceType.CLUSTER));
    }

    private Right right(ResourceType type) {
        return Objects.requireNonNull(byType.get(type), () -> "no right is defined for " + type);
    }

    private static @Nullable Verdict onCluster(Right right, AccessRules rules, List<String> principals, String host) {
        if (right.onCluster() == null) {
            return null;
        }
        Verdict verdict = rules.decide(principals, host, right.onCluster(), Resource.CLUSTER);
        return verdict.allowed() ? verdict : null;
    }
}
