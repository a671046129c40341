package io.jofka.node.proxy;

import io.jofka.node.groups.Groups;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.rest.member.ResidentMembers;
import io.jofka.node.proxy.consume.ConsumerInstances;
import io.jofka.node.proxy.consume.ConsumerRoutes;
import io.jofka.node.proxy.exchange.NodeUrl;
import io.jofka.node.proxy.exchange.ProxyRoutes;
import io.jofka.node.proxy.produce.ProduceRequests;
import io.jofka.node.proxy.topics.V2Metadata;
import io.jofka.node.proxy.v3.V3Routes;
import io.jofka.node.records.Records;
import io.jofka.node.records.produce.CompatibleProduce;
import io.jofka.node.registry.Registry;
import io.jofka.node.registry.rest.CallerSchemas;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Setting;
import java.util.List;

/** Serves programs that were written for Confluent's REST Proxy. */
public final class RestProxy implements NodeFeature {
    private static final String MAX_CONSUMERS = "jofka.proxy.max-consumers";
    private static final String CONSUMER_TIMEOUT = "jofka.proxy.consumer-timeout";
    private static final String URL = "jofka.proxy.url";

    public static final FeatureType TYPE = new FeatureType(
            List.of(
                    Setting.number(
                            MAX_CONSUMERS,
                            1_000,
                            0,
                            100_000,
                            "Maximum number of consumer instances of the REST Proxy API on this node."),
                    Setting.duration(
                            CONSUMER_TIMEOUT,
                            "5m",
                            1_000,
                            Setting.DAY_MS,
                            "How long a consumer instance of the REST Proxy API is kept without a request."),
                    Setting.text(
                                    URL,
                                    "",
                                    "URL at which clients of the REST Proxy API reach this node, for `base_uri` and links. Empty: the advertised address or, in a cluster of one node, that of the request.")
                            .checkedBy(NodeUrl::fault)),
            List.of(),
            RestProxy::new);

    private final ConsumerInstances consumers;

    /** @param url empty if it is not set */
    public record Config(int maxConsumers, long consumerTimeoutMs, String url) {}

    private RestProxy(FeatureContext node) {
        this(
                node.platform(),
                node.extensions(),
                node.feature(Records.class).compatibleProduce(),
                node.feature(Groups.class).coordinators(),
                node.feature(Registry.class).schemas(),
                new Config(
                        node.settings().integer(MAX_CONSUMERS),
                        node.settings().number(CONSUMER_TIMEOUT),
                        node.settings().text(URL)));
    }

    public RestProxy(
            Platform platform,
            Extensions extensions,
            CompatibleProduce produce,
            ConsumerGroups groups,
            CallerSchemas schemas,
            Config config) {
        ProxyRoutes routes = new ProxyRoutes(platform.data(), extensions.routes());
        NodeUrl url = new NodeUrl(platform.images(), platform.nodeId(), config.url());
        this.consumers = new ConsumerInstances(platform.node(), config.maxConsumers(), config.consumerTimeoutMs());
        new V2Metadata(platform).addTo(routes);
        new V3Routes(platform, url, routes).addAll(groups);
        new ProduceRequests(platform, produce, schemas).addTo(routes);
        new ConsumerRoutes(platform, new ResidentMembers(platform, groups), consumers, url).addTo(routes);
    }

    @Override
    public void close() {
        consumers.close();
    }
}
