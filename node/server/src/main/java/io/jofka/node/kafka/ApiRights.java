package io.jofka.node.kafka;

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

    public static final ApiRights NOTHING = new ApiRights(Map.of());

    public ApiRights {
        byType = Map.copyOf(byType);
    }

    public static ApiRights needs(ResourceType type, AclOperation operation) {
        return NOTHING.and(type, operation);
    }

    /** @param onCluster permission for this operation on the cluster is enough too */
    public static ApiRights needs(ResourceType type, AclOperation operation, AclOperation onCluster) {
        return new ApiRights(Map.of(type, new Right(operation, onCluster)));
    }

    public ApiRights and(ResourceType type, AclOperation operation) {
        Map<ResourceType, Right> all = new EnumMap<>(ResourceType.class);
        all.putAll(byType);
        all.put(type, new Right(operation, null));
        return new ApiRights(all);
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
