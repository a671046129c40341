package io.jofka.node.boot;

import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.boot.NodeAddresses.Advertised;
import io.jofka.node.boot.ShutdownSequence.Component;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.forward.ClusterServices;
import io.jofka.node.broker.replica.Broker;
import io.jofka.node.broker.replica.ControllerServices;
import io.jofka.node.broker.replica.DirectoryStore;
import io.jofka.node.broker.replica.OpeningTopicAdmin;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Disk;
import io.jofka.node.common.Network;
import io.jofka.node.common.NoNetwork;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.RandomSource;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.consensus.KafkaRaftMetadataLog;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.runtime.MetadataPlane;
import io.jofka.node.demo.DemoLoads;
import io.jofka.node.groups.Groups;
import io.jofka.node.kafka.KafkaListener;
import io.jofka.node.lab.FailureLab;
import io.jofka.node.live.LivePlane;
import io.jofka.node.live.events.EventLog;
import io.jofka.node.live.metrics.NodeGauges;
import io.jofka.node.live.metrics.ProcessGauges;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.observe.Observe;
import io.jofka.node.peer.PeerNetwork;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.DataMetrics;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.server.Beans;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.server.RestRoutes;
import io.jofka.node.settings.Settings;
import io.jofka.node.storage.disk.NioDisk;
import io.jofka.node.storage.log.LogDirectory;
import io.jofka.node.tls.ReloadableKeys;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * One node, assembled with plain constructors. Lifecycle: construction (opens files), {@link #routes} on an HTTP server,
 * {@link #open} once that server is bound (loads metadata, recovers logs), {@link #close}. The HTTP server answers health
 * checks while the node waits for the controllers: a supervisor that got no answer would restart it.
 */
final class NodeCore implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(NodeCore.class.getName());
    private static final int DRAIN_MS = 5_000;
    private static final int REGISTER_MS = 600_000;

    private final Settings settings;
    private final NodeAddresses addresses;
    private final NodeTls tls;
    private final NodeHost host;
    private final ShutdownSequence stop;
    private final ProcessGauges processGauges = new ProcessGauges();
    private final NodeContext node;
    private final NodeHealth health = new NodeHealth();
    private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final RestFilters filters;
    private final RestListener rest;
    private final LivePlane live;
    private final DemoLoads demo;
    private final MetadataPlane metadata;
    private final MetadataCopy metadataCopy;
    private final UserAccess access;
    private final LogDirectory directory;
    private final Broker broker;
    private final boolean alone;
    private final @Nullable PeerNetwork peers;
    private final ControllerWait controllers;
    private final @Nullable FailureLab lab;
    private volatile @Nullable MetadataImages images;

    private final Platform platform;
    private final Extensions extensions;
    private final List<NodeFeature> features = new ArrayList<>();
    private final KafkaListener kafka;
    private volatile boolean registered;
    private final CarrierWatchdog carriers = new CarrierWatchdog(Duration.ofSeconds(2));
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("jofka-ticker").daemon().factory());

    /** @param opened receives what must be closed if this constructor fails */
    NodeCore(Settings settings, NodeAddresses addresses, NodeHost host, Consumer<Component> opened) {
        this.host = host;
        stop = ShutdownSequence.of(host);
        this.settings = settings;
        this.addresses = addresses;
        tls = new NodeTls(settings);
        Clock clock = host.clock();
        RandomSource random = new SecureRandomSource();
        int nodeId = settings.integer("server.node-id");
        live = new LivePlane(nodeId, clock, NodeConfigFactory.live(settings));
        EventLog events = live.events();
        node = new NodeContext(nodeId, clock, random, events, metrics);
        node.memory().registerMetrics(metrics);
        filters = RestFilters.of(settings, node);
        rest = new RestListener(settings, filters.connections(), filters.faults(), tls.forClients());
        ClusterSettings cluster = ClusterSettings.of(settings);
        alone = cluster.isAlone(nodeId);
        peers = alone ? null : peerNetwork(cluster, opened);
        controllers = new ControllerWait(cluster, nodeId, peers == null ? _ -> Optional.empty() : peers::failure);
        health.waitsFor(controllers::missing);
        Network bare = peers == null ? new NoNetwork() : peers;
        lab = FailureLabFactory.of(settings, node, bare, events, host);
        Network net = lab == null ? bare : lab.net();
        live.serve(net);
        KafkaRaftMetadataLog log =
                new KafkaRaftMetadataLog(NodeConfigFactory.raft(settings), net, clock, random, events);
        opened.accept(new Component("metadata log", log::close));
        directory = logDirectory(log.clusterId(), opened);
        metadata = new MetadataPlane(
                NodeConfigFactory.metadata(settings, directory.directoryId()),
                log,
                net,
                FailureLabFactory.disk(lab, new NioDisk()),
                node,
                live.events().local(),
                this::fatal);
        opened.accept(new Component("metadata", metadata::close));
        images = metadata.images();
        metadataCopy = new MetadataCopy(settings, node, metadata.images());
        access = new UserAccess(settings, metadata, node);
        broker = broker(net, opened);
        platform = platform(net);
        extensions = new Extensions(platform).provide(Settings.class, settings).provide(NodeHealth.class, health);
        demo = new DemoLoads(nodeId, clock, events, net, platform::nodeIds);
        createFeatures(cluster.broker() ? cluster.controllers().size() : 1, opened);
        kafka = kafkaListener().limitedBy(metadata.images(), metadata.configs());
        ScheduledFuture<?> _ = ticker.scheduleWithFixedDelay(this::sweep, 1, 1, TimeUnit.SECONDS);
        tls.watch(ticker, events, metrics);
        carriers.start();
    }

    private PeerNetwork peerNetwork(ClusterSettings cluster, Consumer<Component> opened) {
        Supplier<Optional<ClusterImage>> image =
                () -> Optional.ofNullable(images).map(MetadataImages::current);
        PeerNetwork network = PeerNetworkFactory.of(settings, cluster, cluster.id(), image, tls.forPeers(), node);
        opened.accept(new Component("internal network", network::close));
        return network;
    }

    private LogDirectory logDirectory(String clusterId, Consumer<Component> opened) {
        Path folder = settings.path("jofka.data-dir").resolve("log");
        Disk disk = FailureLabFactory.disk(lab, NioDisk.forLogs());
        LogDirectory logs = LogDirectory.open(node, folder, clusterId, disk, NodeConfigFactory.storage(settings));
        opened.accept(new Component("log directory", logs::close));
        logs.reserve(settings.number("jofka.log.reserve"));
        return logs;
    }

    private Broker broker(Network net, Consumer<Component> opened) {
        ControllerServices controller = new ControllerServices(
                metadata.incarnation(),
                metadata.images(),
                metadata.configs(),
                metadata.producerIds(),
                metadata.isrChanges()::propose);
        Broker built = new Broker(
                node,
                NodeConfigFactory.broker(settings),
                new DirectoryStore(directory),
                controller,
                metadata.withFailureMonitor(net),
                health::markUnhealthy);
        opened.accept(new Component("broker", () -> built.close().get()));
        metadata.setLeaderPauses(built.handovers());
        built.setTrafficListener(live.traffic());
        built.scrubEvery(settings.number("jofka.log.scrub-interval"));
        return built;
    }

    /** Opens the internal port, since the controllers need each other, and reports those that the node waits for. */
    private void openPeerPort(PeerNetwork others) {
        try {
            others.open();
        } catch (IOException e) {
            throw new StartFailure(
                    "The node " + e.getMessage() + ". Set jofka.peer.port to use others (this port and the next one).",
                    e);
        }
        controllers.reportOn(ticker);
    }

    private void loadMetadata() {
        try {
            metadata.start();
        } catch (RuntimeException e) {
            throw new StartFailure(String.valueOf(e.getMessage()), e);
        }
    }

    private void sweep() {
        try {
            filters.connections().sweep();
            access.audit().flush();
            if (lab != null) {
                lab.sweep();
            }
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.ERROR, "periodic maintenance failed", e);
        }
    }

    /** Ends the node, since it must not serve without its metadata. */
    void fatal(String what, Throwable cause) {
        health.markUnhealthy(cause);
        host.fail(what, cause);
    }

    private Platform platform(Network net) {
        PartitionServices partitions = access.audited(
                alone
                        ? broker.services()
                        : ClusterServices.of(node.nodeId(), metadata.images(), broker.services(), net, node.clock()));
        return new Platform(
                node,
                Version.text(),
                metadata.services(new OpeningTopicAdmin(metadata.topics(), broker)),
                partitions.withProduce(live.withTrafficMetering(partitions.produce())),
                partitions.produce(),
                broker.producerIds(),
                net,
                access.security(),
                NodeConfigFactory.kafka(settings, addresses.binds()),
                DataContext.of(
                        NodeConfigFactory.data(settings),
                        node.clock(),
                        new ResponseSender(filters.problems(), filters.requestIds()),
                        new DataMetrics(metrics, live.traffic()),
                        settings.flag("jofka.rest.trace-headers"),
                        node.memory()),
                live.traffic(),
                live.clusterMetrics());
    }

    private void createFeatures(int expectedBrokers, Consumer<Component> opened) {
        for (FeatureType type : Features.ALL) {
            features.add(type.create()
                    .apply(new FeatureContext(
                            platform, extensions, settings, broker, expectedBrokers, List.copyOf(features))));
            opened.accept(new Component("feature", features.getLast()::close));
        }
        Observe.serve(
                platform,
                extensions,
                live,
                demo,
                FailureLabFactory.service(lab, platform, directory),
                metrics.getPrometheusRegistry());
        new NodeGauges(
                        node.nodeId(),
                        metadata.images(),
                        metadata.configs(),
                        metadata.quorum(),
                        broker.replicas(),
                        live::groupLags)
                .register(metrics, Version.text());
    }

    private KafkaListener kafkaListener() {
        try {
            return new KafkaListener(
                    platform.kafka(),
                    extensions.apiTable(),
                    node.clock(),
                    metrics,
                    () -> tls.forClients().orElseThrow().serverEngine(),
                    access.control(),
                    node.memory());
        } catch (IOException e) {
            throw new StartFailure("The Kafka listener cannot be created: " + e.getMessage(), e);
        }
    }

    /** Applies what the HTTP server needs beyond its configuration. */
    void customise(WebServerConfig.Builder server) {
        rest.customise(server, platform.data());
    }

    /** Registers all routes of this node. Returns what initializes those that can wait; their first request does it too. */
    Runnable routes(HttpRouting.Builder routing, Beans beans) {
        filters.addTo(routing, health);
        return new RestRoutes(
                        platform,
                        NodeConfigFactory.rest(settings, addresses.clientHost()),
                        filters.problems(),
                        filters.requestIds(),
                        metrics)
                .register(routing, extensions, beans);
    }

    /**
     * Opens the node to clients: loads the metadata, registers the node with its current addresses, opens partitions and
     * accepts Kafka clients. Returns what the listeners advertise, REST first.
     */
    List<Advertised> open(int restPort) {
        rest.open(restPort);
        try {
            if (peers != null) {
                openPeerPort(peers);
            }
            loadMetadata();
            kafka.bind();
            List<Advertised> listeners = addresses.advertised(restPort, kafka.ports());
            Map<String, Endpoint> endpoints = new HashMap<>();
            listeners.forEach(each -> endpoints.put(each.listener(), each.endpoint()));
            if (!alone) {
                endpoints.put(PeerNetworkFactory.ENDPOINT, PeerNetworkFactory.endpoint(settings, addresses.peerHost()));
            }
            registered = true;
            metadata.register(endpoints).get(REGISTER_MS, TimeUnit.MILLISECONDS);
            controllers.found();
            DeletedLogs.remove(metadata, directory);
            RecoveredLogs.report(metadata, platform.nodeId(), directory.list());
            access.start();
            broker.start().get();
            features.forEach(NodeFeature::start);
            platform.data().streams().start();
            kafka.start();
            metadataCopy.start();
            metadata.ready(() -> directory.offline().isEmpty());
            demo.open(URI.create(scheme() + "://" + NodeConfigFactory.ownHost(settings) + ":" + restPort), ownClient());
            live.start(
                    metadata.images(),
                    metadata.quorum(),
                    platform.partitions().replicas(),
                    FeatureContext.find(features, Groups.class).coordinators(),
                    () -> filters.connections().watched() + kafka.connections(),
                    metadata.withFailureMonitor(platform.net()),
                    unread -> unread.hasOnlyMarkers(platform.partitions().fetch()));
            health.markOpen(
                    new SyncCheck(
                            node.nodeId(),
                            metadata.images()::current,
                            node.clock(),
                            settings.number("jofka.health.sync-max")),
                    metadata::hasQuorum);
            Thread.ofVirtual().name("jofka-process-metrics").start(() -> processGauges.register(metrics));
            return listeners;
        } catch (StartFailure e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailure("Startup was interrupted.", e);
        } catch (java.net.BindException e) {
            throw new StartFailure(
                    "Cannot open the listener " + e.getMessage()
                            + ". Set jofka.kafka.port, jofka.kafka.outside or jofka.listeners to use another port.",
                    e);
        } catch (Exception e) {
            throw new StartFailure("Opening the node failed: " + e.getMessage(), e);
        }
    }

    Extensions extensions() {
        return extensions;
    }

    MetadataImages images() {
        return metadata.images();
    }

    /** How clients call REST: http or https. */
    String scheme() {
        return tls.forClients().isPresent() ? "https" : "http";
    }

    private Optional<SSLContext> ownClient() {
        return tls.forClients().map(ReloadableKeys::ownClient);
    }

    AotCacheTraining training(int restPort, int kafkaPort) {
        return new AotCacheTraining(
                new TrainingClient(restPort, kafkaPort, ownClient()),
                settings,
                Optional.ofNullable(peers).map(PeerNetwork::address));
    }

    /** Ends what clients and other nodes use; requests are answered meanwhile, and forwarded where others lead. */
    void leave(boolean handOver) {
        health.markClosing();
        int self = settings.integer("server.node-id");
        live.events().publish("node.stopping", "Node " + self + " is stopping", Map.of("node", self));
        // the only node of a cluster keeps its partitions, which its last backup reads
        if (handOver && registered && platform.nodeIds().size() > 1) {
            stop.step("leadership", () -> Handover.run(self, metadata, broker, settings));
        }
        stop.step("demo loads", demo::close);
        stop.step("tails of records", platform.data().streams()::endTails);
        stop.step("live feeds", live::endStreams);
        stop.step("REST requests", filters.writes()::drain);
    }

    @Override
    public void close() {
        stop.step("REST on ::1", rest::close);
        stop.step("record streams", platform.data().streams()::close);
        features.reversed().forEach(feature -> stop.step(feature.getClass().getSimpleName(), feature::close));
        stop.step("Kafka listener", () -> kafka.stop(DRAIN_MS));
        stop.step("live", live::close);
        stop.step("broker", () -> broker.close().get());
        stop.step("copy of the metadata", metadataCopy::close);
        stop.step("log directory", directory::close);
        stop.step("metadata", metadata::close);
        if (lab != null) {
            stop.step("failure lab", lab::close);
        }
        PeerNetwork net = peers;
        if (net != null) {
            stop.step("internal network", net::close);
        }
        ticker.shutdownNow();
        carriers.close();
        processGauges.close();
        stop.close();
        LOGGER.log(System.Logger.Level.INFO, "stopped");
    }
}
