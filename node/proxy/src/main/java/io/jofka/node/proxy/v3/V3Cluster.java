package io.jofka.node.proxy.v3;

import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclFilter.NameMatch;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Permission;
import io.jofka.node.access.ResourceType;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.proxy.exchange.NodeUrl;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster, its brokers and its ACLs. Thread-safe. */
record V3Cluster(Platform platform) {
    void addTo(V3Routes routes) {
        routes.list("listV3Clusters", "KafkaCluster", _ -> Stream.of(cluster()));
        routes.get("getV3Cluster", _ -> cluster());
        routes.list("listV3Brokers", "KafkaBroker", _ -> brokers().map(V3Cluster::broker));
        routes.get("getV3Broker", call -> broker(requireBroker(call)));
        routes.list("listV3Acls", "KafkaAcl", this::acls);
    }

    /** Those that are online. */
    Stream<NodeImage> brokers() {
        return platform.images().current().nodes().stream().filter(node -> node.broker() && !node.fenced());
    }

    NodeImage requireBroker(ProxyCall call) {
        String id = call.address().get("node");
        return brokers()
                .filter(node -> Integer.toString(node.id()).equals(id))
                .findFirst()
                .orElseThrow(V3Routes.notFound("online broker", id));
    }

    private V3Resource cluster() {
        V3Resource cluster = new V3Resource("KafkaCluster", "", "");
        // as for Kafka's clients, any broker stands in for a controller that is none
        int leader = platform.metadata().quorum().status().quorum().leader();
        brokers()
                .map(NodeImage::id)
                .reduce((first, next) -> next == leader ? next : first)
                .ifPresent(id -> cluster.link("controller", V3Resource.brokerPath(id)));
        for (String name : List.of("acls", "brokers", "broker_configs", "consumer_groups", "topics")) {
            cluster.child(name, "/" + name.replace('_', '-'));
        }
        return cluster.child("partition_reassignments", "/topics/-/partitions/-/reassignment");
    }

    private static V3Resource broker(NodeImage node) {
        Endpoint kafka = node.endpoints().get("kafka");
        return new V3Resource("KafkaBroker", V3Resource.brokerPath(node.id()), "/broker=" + node.id())
                .with("broker_id", node.id())
                .with("host", kafka == null ? null : kafka.host())
                .with("port", kafka == null ? null : kafka.port())
                .with("rack", node.rack().isEmpty() ? null : node.rack())
                .child("configs", "/configs")
                .child("partition_replicas", "/partition-replicas");
    }

    private Stream<V3Resource> acls(ProxyCall call) {
        AclFilter filter = new AclFilter(
                constant(call, "resource_type", ResourceType.values()),
                call.parameters().text("resource_name").orElse(null),
                Objects.requireNonNullElse(constant(call, "pattern_type", NameMatch.values()), NameMatch.ANY),
                call.parameters().text("principal").orElse(null),
                call.parameters().text("host").orElse(null),
                constant(call, "operation", AclOperation.values()),
                constant(call, "permission", Permission.values()));
        return platform.images().current().access().acls().find(filter).stream().map(V3Cluster::acl);
    }

    /** Null for any. */
    private static <E extends Enum<E>> @Nullable E constant(ProxyCall call, String parameter, E[] all) {
        String given = call.parameters().text(parameter).orElse("ANY");
        return given.equalsIgnoreCase("ANY")
                ? null
                : Stream.of(all)
                        .filter(one -> one.name().equalsIgnoreCase(given))
                        .findFirst()
                        .orElseThrow(() -> ProblemException.parameter(
                                parameter, "'" + parameter + "' must be ANY or one of " + Arrays.toString(all) + "."));
    }

    private static V3Resource acl(AclRule acl) {
        Map<String, String> members = new LinkedHashMap<>();
        members.put("resource_type", acl.resource().type().name());
        members.put("resource_name", acl.resource().name());
        members.put("pattern_type", acl.pattern().name());
        members.put("principal", acl.principal());
        members.put("host", acl.host());
        members.put("operation", acl.operation().name());
        members.put("permission", acl.permission().name());
        String search = members.entrySet().stream()
                .map(member -> member.getKey() + "=" + NodeUrl.segment(member.getValue()))
                .collect(Collectors.joining("&", "/acls?", ""));
        V3Resource resource = new V3Resource("KafkaAcl", search, null);
        members.forEach(resource::with);
        return resource;
    }
}
