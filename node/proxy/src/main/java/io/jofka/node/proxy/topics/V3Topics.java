package io.jofka.node.proxy.topics;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.proxy.exchange.ClusterIds;
import io.jofka.node.proxy.exchange.NodeUrl;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.proxy.exchange.ProxyRoutes;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.Platform;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The operations of v3 on the cluster and its topics. Thread-safe. */
public record V3Topics(Platform platform, NodeUrl url) {
    private static final int TIMEOUT_MS = 15_000;
    private static final MetadataChanges CHANGES = new MetadataChanges();

    public void addTo(ProxyRoutes routes) {
        routes.add("listV3Clusters", this::clusters);
        routes.add("getV3Cluster", call -> {
            writeCluster(call, ClusterIds.require(call, platform.images()));
            call.send();
        });
        routes.add("listV3Topics", this::list);
        routes.add("createV3Topic", this::create);
        routes.add("getV3Topic", call -> {
            String cluster = ClusterIds.require(call, platform.images());
            writeTopic(
                    call,
                    cluster,
                    Summary.of(
                            TopicLookup.find(platform.images(), call.address().topic())));
            call.send();
        });
        routes.add("deleteV3Topic", this::delete);
    }

    private record Summary(String name, boolean internal, int partitions, int replicationFactor) {
        static Summary of(TopicImage topic) {
            int replicas =
                    topic.partition(0).map(first -> first.target().size()).orElse(0);
            return new Summary(
                    topic.name(), topic.internal(), topic.partitions().size(), replicas);
        }
    }

    private void clusters(ProxyCall call) {
        beginList(call, "KafkaClusterList", url.of(call.request()) + "/v3/clusters");
        call.array(List.of(platform.images().current().clusterId()), id -> writeCluster(call, id))
                .raw('}');
        call.send();
    }

    private void list(ProxyCall call) {
        List<TopicImage> topics = V2Metadata.visibleTopics(platform.images().current());
        String cluster = ClusterIds.require(call, platform.images());
        beginList(call, "KafkaTopicList", clusterUrl(call, cluster) + "/topics");
        call.array(topics, topic -> writeTopic(call, cluster, Summary.of(topic)))
                .raw('}');
        call.send();
    }

    private void create(ProxyCall call) {
        NewTopicBody body = call.body(NewTopicBody.class);
        CallerAccess access = CallerAccess.current();
        access.requireHereOrInCluster(AclOperation.CREATE, ResourceType.TOPIC, body.name());
        access.requireQuota(QuotaKey.CONTROLLER_MUTATION_RATE);
        String cluster = ClusterIds.require(call, platform.images());
        boolean validateOnly = Boolean.TRUE.equals(body.validateOnly());
        CreatedTopic created =
                await(platform.metadata().topics().createTopics(List.of(body.spec()), validateOnly, TIMEOUT_MS));
        if (!validateOnly) {
            access.recordUsage(QuotaKey.CONTROLLER_MUTATION_RATE, created.partitions());
            call.response()
                    .status(Status.CREATED_201)
                    .header(HeaderNames.LOCATION, clusterUrl(call, cluster) + "/topics/" + created.name());
        }
        writeTopic(
                call, cluster, new Summary(created.name(), false, created.partitions(), created.replicationFactor()));
        call.send();
    }

    private void delete(ProxyCall call) {
        String _ = ClusterIds.require(call, platform.images());
        TopicImage topic = TopicLookup.find(platform.images(), call.address().topic());
        CallerAccess access = CallerAccess.current();
        access.requireQuota(QuotaKey.CONTROLLER_MUTATION_RATE);
        TopicKey key = new TopicKey(Optional.of(topic.name()), Optional.empty(), Optional.empty());
        var _ = await(platform.metadata().topics().deleteTopics(List.of(key), false, TIMEOUT_MS));
        access.recordUsage(QuotaKey.CONTROLLER_MUTATION_RATE, topic.partitions().size());
        call.sendNoContent();
    }

    private static <T> T await(CompletableFuture<TopicAdmin.AdminResult<T>> change) {
        try {
            return CHANGES.await(change, TIMEOUT_MS, "").value();
        } catch (ProblemException rejection) {
            int status = rejection.problem().fault().status();
            throw status == 409 || status == 422
                    ? ProxyError.TOPIC_REJECTED.of(rejection.problem().detail())
                    : rejection;
        }
    }

    private String clusterUrl(ProxyCall call, String cluster) {
        return url.of(call.request()) + "/v3/clusters/" + NodeUrl.segment(cluster);
    }

    private static void beginList(ProxyCall call, String kind, String self) {
        call.out()
                .ascii("{\"kind\":")
                .string(kind)
                .ascii(",\"metadata\":{\"self\":")
                .string(self)
                .ascii(",\"next\":null},\"data\":");
    }

    private static void beginResource(JsonOut out, String kind, String self, String cluster, String path) {
        out.ascii("{\"kind\":").string(kind).ascii(",\"metadata\":{\"self\":").string(self);
        out.ascii(",\"resource_name\":").string("crn:///kafka=" + cluster + path);
        out.ascii("},\"cluster_id\":").string(cluster);
    }

    /** Generated clients require all links, also those to operations that Jofka does not serve. */
    private static void link(JsonOut out, String name, String target) {
        out.raw(',').string(name).ascii(":{\"related\":").string(target).raw('}');
    }

    private void writeCluster(ProxyCall call, String cluster) {
        String self = clusterUrl(call, cluster);
        JsonOut out = call.out();
        beginResource(out, "KafkaCluster", self, cluster, "");
        for (String name : List.of("acls", "brokers", "broker_configs", "consumer_groups", "topics")) {
            link(out, name, self + "/" + name.replace('_', '-'));
        }
        link(out, "partition_reassignments", self + "/topics/-/partitions/-/reassignment");
        out.raw('}');
    }

    private void writeTopic(ProxyCall call, String cluster, Summary topic) {
        String self = clusterUrl(call, cluster) + "/topics/" + topic.name();
        JsonOut out = call.out();
        beginResource(out, "KafkaTopic", self, cluster, "/topic=" + topic.name());
        out.ascii(",\"topic_name\":").string(topic.name()).ascii(",\"is_internal\":" + topic.internal());
        out.ascii(",\"replication_factor\":").number(topic.replicationFactor());
        out.ascii(",\"partitions_count\":").number(topic.partitions());
        link(out, "partitions", self + "/partitions");
        link(out, "configs", self + "/configs");
        link(out, "partition_reassignments", self + "/partitions/-/reassignment");
        out.raw('}');
    }
}
