package io.jofka.node.proxy.v3;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.proxy.exchange.TopicChanges;
import io.jofka.node.proxy.topics.V2Metadata;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.server.Platform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Topics, their partitions, replicas and reassignments. Thread-safe. */
record V3Topics(Platform platform) {
    private static final List<AclOperation> OPERATIONS = List.of(
            AclOperation.READ,
            AclOperation.WRITE,
            AclOperation.CREATE,
            AclOperation.DELETE,
            AclOperation.ALTER,
            AclOperation.DESCRIBE,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS);

    /** A partition with the name of its topic. */
    private record Named(String topic, PartitionImage image) {
        static Stream<Named> of(TopicImage topic) {
            return topic.partitions().stream().map(partition -> new Named(topic.name(), partition));
        }

        String path() {
            return V3Resource.partitionPath(topic, image.partition());
        }

        V3Resource resource(String kind, String below, String name) {
            return new V3Resource(kind, path() + below, "/topic=" + topic + "/partition=" + image.partition() + name)
                    .with("topic_name", topic)
                    .with("partition_id", image.partition());
        }

        V3Resource partition() {
            V3Resource partition = resource("KafkaPartition", "", "");
            if (image.leader() >= 0) {
                partition.child("leader", "/replicas/" + image.leader());
            }
            return partition.child("replicas", "/replicas").child("reassignment", "/reassignment");
        }

        V3Resource replica(int broker) {
            return resource("KafkaReplica", "/replicas/" + broker, "/replica=" + broker)
                    .with("broker_id", broker)
                    .with("is_leader", broker == image.leader())
                    .with("is_in_sync", image.isr().contains(broker))
                    .link("broker", V3Resource.brokerPath(broker));
        }

        V3Resource reassignment() {
            return resource("KafkaReassignment", "/reassignment", "/reassignments")
                    .with("adding_replicas", image.adding())
                    .with("removing_replicas", image.removing())
                    .link("replicas", path() + "/replicas");
        }
    }

    void addTo(V3Routes routes) {
        routes.list("listV3Topics", "KafkaTopic", call -> visible().map(topic -> topic(call, topic)));
        routes.get("getV3Topic", call -> topic(call, find(call)));
        routes.routes().add("createV3Topic", call -> create(call, routes));
        routes.routes().add("deleteV3Topic", call -> delete(call, routes));
        routes.list(
                "listV3Partitions",
                "KafkaPartition",
                call -> Named.of(find(call)).map(Named::partition));
        routes.get("getV3Partition", call -> named(call).partition());
        routes.get("getV3Offsets", this::offsets);
        routes.list("listV3Replicas", "KafkaReplica", call -> {
            Named partition = named(call);
            return partition.image().replicas().stream().map(partition::replica);
        });
        routes.get("getV3Replica", this::replica);
        routes.list("listV3BrokerReplicas", "KafkaReplica", this::replicasOfBroker);
        routes.list(
                "listV3Reassignments",
                "KafkaReassignment",
                _ -> reassignments(platform.images().current().topics().stream()));
        routes.list("listV3TopicReassignments", "KafkaReassignment", call -> reassignments(Stream.of(find(call))));
        routes.get(
                "getV3Reassignment",
                call -> Optional.of(named(call))
                        .filter(partition -> partition.image().isMoving())
                        .map(Named::reassignment)
                        .orElseThrow(V3Routes.notFound(
                                "reassignment of partition", call.address().get("partition"))));
    }

    private Stream<TopicImage> visible() {
        return V2Metadata.visibleTopics(platform.images().current()).stream();
    }

    private TopicImage find(ProxyCall call) {
        return TopicLookup.find(platform.images(), call.address().topic());
    }

    private Named named(ProxyCall call) {
        TopicImage topic = find(call);
        return new Named(
                topic.name(), ProxyError.requirePartition(topic, call.address().partition()));
    }

    private V3Resource offsets(ProxyCall call) {
        PartitionOffsets offsets = new V2Metadata(platform).currentOffsets(call);
        return named(call)
                .resource("KafkaPartitionWithOffsets", "/offset", "")
                .with("earliest_offset", offsets.logStartOffset())
                .with("latest_offset", offsets.highWatermark());
    }

    private V3Resource replica(ProxyCall call) {
        Named partition = named(call);
        String id = call.address().get("node");
        return partition.image().replicas().stream()
                .filter(broker -> broker.toString().equals(id))
                .findFirst()
                .map(partition::replica)
                .orElseThrow(V3Routes.notFound("replica on broker", id));
    }

    private Stream<V3Resource> replicasOfBroker(ProxyCall call) {
        Stream<TopicImage> topics = visible();
        int broker = new V3Cluster(platform).requireBroker(call).id();
        return topics.flatMap(Named::of)
                .filter(partition -> partition.image().replicas().contains(broker))
                .map(partition -> partition.replica(broker));
    }

    private static Stream<V3Resource> reassignments(Stream<TopicImage> topics) {
        return topics.flatMap(Named::of)
                .filter(partition -> partition.image().isMoving())
                .map(Named::reassignment);
    }

    private void create(ProxyCall call, V3Routes routes) {
        NewTopicBody body = call.body(NewTopicBody.class);
        TopicChanges.requireRightToCreate(body.name());
        routes.requireCluster(call);
        boolean validateOnly = Boolean.TRUE.equals(body.validateOnly());
        TopicSpec spec = body.spec();
        CreatedTopic created;
        try {
            created = new TopicChanges(platform).create(spec, validateOnly);
        } catch (ProblemException rejection) {
            throw withCode(rejection);
        }
        V3Resource topic = topic(call, created.name(), false, created.partitions(), created.replicationFactor());
        if (!validateOnly) {
            call.response()
                    .status(Status.CREATED_201)
                    .header(HeaderNames.LOCATION, routes.clusterUrl(call) + topic.path());
        }
        routes.send(call, topic);
    }

    private void delete(ProxyCall call, V3Routes routes) {
        routes.requireCluster(call);
        try {
            new TopicChanges(platform).delete(find(call));
        } catch (ProblemException rejection) {
            throw withCode(rejection);
        }
        call.sendNoContent();
    }

    private static ProblemException withCode(ProblemException rejection) {
        int status = rejection.problem().fault().status();
        return status == 409 || status == 422
                ? ProxyError.TOPIC_REJECTED.of(rejection.problem().detail())
                : rejection;
    }

    private static V3Resource topic(ProxyCall call, TopicImage topic) {
        int replicas = topic.partition(0).map(first -> first.target().size()).orElse(0);
        return topic(call, topic.name(), topic.internal(), topic.partitions().size(), replicas);
    }

    private static V3Resource topic(ProxyCall call, String name, boolean isInternal, int partitions, int replicas) {
        boolean showsRights = call.parameters()
                .text("include_authorized_operations")
                .filter(Boolean::parseBoolean)
                .isPresent();
        List<String> rights = OPERATIONS.stream()
                .filter(right -> showsRights && CallerAccess.current().isVisible(right, ResourceType.TOPIC, name))
                .map(AclOperation::name)
                .toList();
        return new V3Resource("KafkaTopic", "/topics/" + name, "/topic=" + name)
                .with("topic_name", name)
                .with("is_internal", isInternal)
                .with("replication_factor", replicas)
                .with("partitions_count", partitions)
                .child("partitions", "/partitions")
                .child("configs", "/configs")
                .child("partition_reassignments", "/partitions/-/reassignment")
                .with("authorized_operations", rights);
    }
}
