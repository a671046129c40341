package io.jofka.node.proxy.v3;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.admin.kafka.DescribedConfigs;
import io.jofka.node.admin.kafka.DescribedConfigs.Entry;
import io.jofka.node.admin.kafka.DescribedConfigs.Setting;
import io.jofka.node.admin.rest.ClusterStartValues;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.proxy.exchange.NodeUrl;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.topics.V2Metadata;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.server.Platform;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of topics, of brokers and of all brokers, as Kafka's clients see them. Thread-safe. */
record V3Configs(Platform platform) {
    /**
     * The settings of one topic or broker, or of all brokers.
     *
     * @param path and {@code name} end before the name of a setting
     * @param member names the owner
     */
    private record Owned(String kind, String path, String name, String member, Object owner, List<Entry> entries) {
        Stream<V3Resource> all() {
            return entries.stream().map(this::resource);
        }

        V3Resource one(String key) {
            return entries.stream()
                    .filter(entry -> entry.setting().name().equals(key))
                    .findFirst()
                    .map(this::resource)
                    .orElseThrow(V3Routes.notFound("setting", key));
        }

        private V3Resource resource(Entry entry) {
            Setting setting = entry.setting();
            V3Resource config = new V3Resource(kind, path + NodeUrl.segment(setting.name()), name + setting.name());
            members(setting).forEach(config.with(member, owner)::with);
            return config.with("is_default", setting.source().equals("DEFAULT_CONFIG"))
                    .with("is_read_only", entry.isReadOnly())
                    .with("is_sensitive", entry.isSensitive())
                    .with(
                            "synonyms",
                            entry.synonyms().stream().map(Owned::members).toList());
        }

        private static Map<String, @Nullable String> members(Setting setting) {
            Map<String, @Nullable String> members = new LinkedHashMap<>();
            members.put("name", setting.name());
            members.put("value", setting.value());
            members.put("source", setting.source());
            return members;
        }
    }

    void addTo(V3Routes routes) {
        V3Cluster cluster = new V3Cluster(platform);
        add(
                routes,
                "Topic",
                call -> topic(TopicLookup.find(platform.images(), call.address().topic())));
        add(routes, "Broker", call -> broker(cluster.requireBroker(call).id()));
        add(
                routes,
                "Cluster",
                _ -> new Owned(
                        "KafkaClusterConfig",
                        "/broker-configs/",
                        "/broker-config=",
                        "config_type",
                        "BROKER",
                        described(platform.metadata().configs()).cluster()));
        routes.list(
                "listV3AllTopicConfigs",
                "KafkaTopicConfig",
                _ -> V2Metadata.visibleTopics(platform.images().current()).stream()
                        .filter(topic -> CallerAccess.current()
                                .isVisible(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic.name()))
                        .flatMap(topic -> topic(topic).all()));
        routes.list("listV3AllBrokerConfigs", "KafkaBrokerConfig", _ -> {
            List<Owned> answers =
                    cluster.brokers().map(node -> broker(node.id())).toList();
            return answers.stream().flatMap(Owned::all);
        });
    }

    private static void add(V3Routes routes, String owner, Function<ProxyCall, Owned> read) {
        routes.list(
                "listV3" + owner + "Configs",
                "Kafka" + owner + "Config",
                call -> read.apply(call).all());
        routes.get(
                "getV3" + owner + "Config",
                call -> read.apply(call).one(call.address().get("name")));
    }

    private Owned topic(TopicImage topic) {
        String name = topic.name();
        List<Entry> entries = described(platform.metadata().configs()).topic(topic);
        return new Owned(
                "KafkaTopicConfig",
                "/topics/" + name + "/configs/",
                "/topic=" + name + "/config=",
                "topic_name",
                name,
                entries);
    }

    private Owned broker(int id) {
        EffectiveConfigs configs = ClusterStartValues.of(platform, id)
                .orElseThrow(() -> new ProblemException(Fault.NODE_SILENT, "Broker " + id + " does not answer."));
        return new Owned(
                "KafkaBrokerConfig",
                V3Resource.brokerPath(id) + "/configs/",
                "/broker=" + id + "/config=",
                "broker_id",
                id,
                described(configs).broker(id));
    }

    private DescribedConfigs described(EffectiveConfigs configs) {
        return new DescribedConfigs(configs, platform.images(), platform.kafka());
    }
}
