package io.jofka.node.settings;

import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the counterparts of those settings of Kafka's brokers that have no effect here. */
public final class KafkaAdvice {
    private static final String REPLICAS = "internal topics get up to 3 replicas, and with 3 need 2 in sync";

    /** What to do instead, by Kafka's name or, with a dot at the end, its beginning. The first match applies. */
    private static final List<Map.Entry<String, String>> ADVICE = List.of(
            use("node.id", "server.node-id"),
            use("broker.id", "server.node-id"),
            use("process.roles", "server.roles"),
            use("controller.quorum.voters", "server.cluster.peers"),
            use("controller.quorum.bootstrap.servers", "server.cluster.peers"),
            use("log.dir", "jofka.data-dir"),
            use("log.dirs", "jofka.data-dir"),
            use("metadata.log.dir", "jofka.data-dir"),
            use("listeners", "server.address, jofka.kafka.port and jofka.listeners"),
            use("listener.", "jofka.listeners, jofka.tls.dir and jofka.security.mode"),
            use("advertised.listeners", "jofka.advertised-address, jofka.kafka.outside or jofka.listeners"),
            use("controller.listener.names", "jofka.peer.port and jofka.peer.tls"),
            use("inter.broker.listener.name", "jofka.peer.port and jofka.peer.tls"),
            use("security.inter.broker.protocol", "jofka.peer.tls"),
            use("socket.request.max.bytes", "jofka.kafka.max-frame"),
            use("queued.max.request.bytes", "jofka.kafka.max-in-flight"),
            use("max.connections.per.ip", "max.connections, for all addresses together"),
            use("max.connection.creation.rate", "the quota connection_creation_rate"),
            use("log.flush.scheduler.interval.ms", "jofka.log.flush-interval"),
            use("group.consumer.max.size", "group.max.size, for all types of groups"),
            use("group.streams.max.size", "group.max.size, for all types of groups"),
            use("transaction.state.log.num.partitions", "offsets.topic.num.partitions, for both topics"),
            Map.entry("offsets.topic.replication.factor", REPLICAS),
            Map.entry("transaction.state.log.replication.factor", REPLICAS),
            Map.entry("transaction.state.log.min.isr", REPLICAS),
            Map.entry("log.cleaner.enable", "topics with cleanup.policy=compact are always compacted"),
            Map.entry("remote.log.storage.system.enable", "tiered storage is on if jofka.tier.url is set"),
            use("remote.log.manager.copy.max.bytes.per.second", "jofka.tier.upload-rate"),
            use("remote.", "jofka.tier.url and the other settings of jofka.tier"),
            use("share.", "jofka.queues.partitions, or the configuration of each queue"),
            use("group.share.", "the configuration of each queue, such as share.delivery.count.limit"),
            Map.entry("delegation.token.", "delegation tokens are not supported"),
            use("authorizer.class.name", "jofka.security.mode=enforce"),
            use(NodeConfigKeys.SECURITY_MODE, "jofka.security.mode"),
            use("super.users", "jofka.security.super-users"),
            use("allow.everyone.if.no.acl.found", "jofka.security.allow-if-no-acl"),
            use("ssl.principal.mapping.rules", "jofka.tls.principal"),
            use("ssl.client.auth", "jofka.tls.principal and jofka.security.mode"),
            use("ssl.", "jofka.tls.dir"),
            use("sasl.oauthbearer.", "jofka.oauth.issuer, jofka.oauth.audience and jofka.oauth.jwks"),
            use("sasl.", "jofka.security.mode"));

    private KafkaAdvice() {}

    /** What to do instead of giving a setting that has no effect here. */
    public static Optional<String> of(String name) {
        return ADVICE.stream()
                .filter(advice ->
                        advice.getKey().endsWith(".") ? name.startsWith(advice.getKey()) : name.equals(advice.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> NodeConfigKeys.reasonForNoEffect(name));
    }

    private static Map.Entry<String, String> use(String name, String counterpart) {
        return Map.entry(name, "use " + counterpart);
    }
}
