package io.jofka.node.boot;

import io.jofka.node.broker.replica.BrokerConfig;
import io.jofka.node.consensus.RaftConfig;
import io.jofka.node.controller.runtime.HeartbeatConfig;
import io.jofka.node.controller.runtime.MetadataPlaneConfig;
import io.jofka.node.kafka.BindAddress;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.live.LiveConfig;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.rest.RestConfig;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.transport.TransportConfig;
import io.jofka.node.settings.Settings;
import io.jofka.node.storage.StorageConfig;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Derives the configuration of each component from the settings. */
final class NodeConfigFactory {
    /**
     * How long a node of a cluster waits for an active controller; then the start fails and its supervisor restarts it.
     */
    private static final int CLUSTER_START_MS = 600_000;

    private NodeConfigFactory() {}

    /** Where this node reaches its own listeners. */
    static String ownHost(Settings settings) {
        String address = settings.text("server.address");
        if (ListenAddress.isWildcard(address)) {
            return "127.0.0.1";
        }
        return address.contains(":") ? "[" + address + "]" : address;
    }

    static boolean loopback(Settings settings) {
        return ListenAddress.isLoopback(settings.text("server.address"));
    }

    static RaftConfig raft(Settings settings) {
        RaftConfig base = RaftConfig.defaults(
                settings.path("jofka.data-dir").resolve("metadata"), settings.integer("server.node-id"));
        ClusterSettings cluster = ClusterSettings.of(settings);
        return new RaftConfig(
                base.directory(),
                base.nodeId(),
                cluster.id(),
                cluster.voters(),
                settings.integer("jofka.controller.election"),
                settings.integer("jofka.controller.fetch"),
                base.segmentBytes());
    }

    static MetadataPlaneConfig metadata(Settings settings, UUID logDirectory) {
        RaftConfig raft = raft(settings);
        ClusterSettings cluster = ClusterSettings.of(settings);
        MetadataPlaneConfig base = MetadataPlaneConfig.defaults(raft.directory(), raft.nodeId());
        MetadataLimits limits = base.limits();
        return new MetadataPlaneConfig(
                raft,
                settings.text("jofka.rack"),
                cluster.broker(),
                cluster.controller(),
                cluster.isAlone(raft.nodeId()),
                List.of(logDirectory),
                settings.brokerConfigs(),
                new MetadataLimits(
                        limits.maxPartitionsPerTopic(),
                        settings.integer("jofka.controller.max-partitions"),
                        limits.maxReplicationFactor(),
                        limits.maxConfigValueLength(),
                        limits.maxCommandBytes(),
                        limits.maxChanges()),
                base.maxWaiting(),
                settings.number("jofka.controller.snapshot-bytes"),
                settings.number("jofka.controller.snapshot-interval"),
                base.producerIdBlock(),
                cluster.isAlone(raft.nodeId()) ? base.startTimeoutMs() : CLUSTER_START_MS,
                heartbeats(settings),
                Features.RULES);
    }

    static HeartbeatConfig heartbeats(Settings settings) {
        int sessionMs = settings.integer("jofka.controller.session");
        return new HeartbeatConfig(
                Math.min(settings.integer("jofka.controller.heartbeat"), sessionMs / 2),
                sessionMs,
                settings.integer("jofka.controller.balance-interval"));
    }

    static StorageConfig storage(Settings settings) {
        StorageConfig base = StorageConfig.defaults();
        int openFiles = settings.integer("jofka.log.max-open-files");
        return new StorageConfig(
                openFiles == 0 ? base.maxOpenFiles() : Math.max(StorageConfig.MIN_OPEN_FILES, openFiles),
                base.indexCacheBytes(),
                settings.integer("jofka.log.force-threads"),
                settings.number("jofka.log.checkpoint-interval"),
                settings.number("jofka.log.flush-interval"),
                base.inlineSnapshotBytes(),
                base.compactionMapBytes(),
                base.maxInflatedBytes(),
                settings.number("jofka.log.journal-size"));
    }

    static BrokerConfig broker(Settings settings) {
        BrokerConfig base = BrokerConfig.defaults();
        return new BrokerConfig(
                settings.integer("jofka.log.queue"),
                base.queuedBytes(),
                base.drainBytes(),
                base.drainRounds(),
                base.maxInflatedBytes(),
                base.maxInflationRatio(),
                base.maxProducers(),
                settings.number("jofka.log.producer-expiry"),
                base.maxFetchWaiters(),
                base.maxWaitMs(),
                base.highWatermarkWaitMs(),
                base.openers(),
                base.tickMs(),
                settings.number("jofka.log.retention-interval"),
                settings.number("jofka.log.compaction-interval"),
                settings.number("jofka.log.flush-interval"),
                settings.integer("jofka.replica.lag-max"),
                settings.integer("jofka.replica.handover-timeout"));
    }

    static EffectiveConfigs configs(Settings settings) {
        return new EffectiveConfigs(settings.integer("server.node-id"), settings.brokerConfigs());
    }

    static KafkaConfig kafka(Settings settings, List<BindAddress> binds) {
        KafkaLimits base = KafkaLimits.defaults();
        KafkaLimits limits = new KafkaLimits(
                settings.integer("jofka.kafka.max-connections"),
                settings.integer("jofka.kafka.max-frame"),
                Math.min(base.maxControlFrameBytes(), settings.integer("jofka.kafka.max-frame")),
                base.maxFirstFrameBytes(),
                settings.number("jofka.kafka.max-in-flight"),
                base.responseBytes(),
                base.maxOutstanding(),
                settings.integer("jofka.kafka.idle"),
                settings.integer("jofka.kafka.read-timeout"),
                base.writeStallMs(),
                base.responseMs(),
                base.maxFetchBytes(),
                base.maxFetchWaitMs(),
                base.adminTimeoutMs());
        return KafkaConfig.defaults()
                .listeningOn(binds)
                .withNodeId(settings.integer("server.node-id"))
                .withLimits(limits)
                .withStartConfigs(StartConfigs.of(settings, binds, limits));
    }

    static DataLimits data(Settings settings) {
        DataLimits base = DataLimits.defaults();
        return new DataLimits(
                settings.integer("jofka.rest.max-body"),
                base.maxInflationRatio(),
                base.bodyBudgetBytes(),
                base.maxRecordsPerRequest(),
                base.maxJsonDepth(),
                base.maxHeadersPerRecord(),
                base.maxHeaderBytesPerRecord(),
                base.maxLineBytes(),
                base.maxResponseBacklogBytes(),
                settings.integer("jofka.rest.max-concurrent"),
                base.longPolls(),
                settings.integer("jofka.rest.max-streams"),
                base.maxReadRecords(),
                base.maxReadBytes(),
                base.searches(),
                base.maxFetchPositions(),
                base.heartbeat(),
                base.slowReader(),
                base.stalledReader());
    }

    static TransportConfig transport(Settings settings) {
        TransportConfig base = TransportConfig.defaults();
        return new TransportConfig(
                base.maxBodyBytes(),
                settings.integer("jofka.rest.max-connections"),
                settings.integer("jofka.rest.max-concurrent"),
                settings.integer("jofka.rest.max-headers"),
                base.maxRequestLineBytes(),
                base.headMs(),
                settings.integer("jofka.rest.read-timeout"),
                base.minBodyRate(),
                base.quietMs(),
                settings.integer("jofka.rest.idle"),
                base.backlog(),
                base.maxStreams(),
                base.graceMs());
    }

    static LiveConfig live(Settings settings) {
        LiveConfig base = LiveConfig.defaults();
        return new LiveConfig(
                base.maxEvents(),
                base.maxEventBytes(),
                settings.integer("jofka.rest.max-streams"),
                base.heartbeatMs(),
                base.stalledMs());
    }

    /** @param advertisedHost host at which clients reach this node */
    static RestConfig rest(Settings settings, String advertisedHost) {
        return new RestConfig(
                HostNames.allowed(settings, advertisedHost, list(settings.text("jofka.rest.allowed-hosts"))),
                allowedOrigins(settings),
                AccessSettings.trustedProxies(settings),
                RestConfig.defaults().metadataWaitMs());
    }

    static Set<String> allowedOrigins(Settings settings) {
        return list(settings.text("jofka.rest.allowed-origins"));
    }

    /** The entries of a comma-separated list, in lower case and without the trailing slash of a copied address. */
    private static Set<String> list(String text) {
        return Arrays.stream(text.toLowerCase(Locale.ROOT).split(",", -1))
                .map(entry -> entry.strip().replaceAll("/$", ""))
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }
}
