package io.jofka.node.boot;

import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.boot.NodeAddresses.Advertised;
import io.jofka.node.broker.Broker;
import io.jofka.node.broker.ControllerServices;
import io.jofka.node.broker.DirectoryStore;
import io.jofka.node.broker.OpeningTopicAdmin;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.forward.ClusterServices;
import io.jofka.node.broker.idempotency.IdempotencyService;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.NoNetwork;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.RandomSource;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.common.SystemClock;
import io.jofka.node.consensus.KafkaRaftMetadataLog;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataPlane;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.coordinator.ClusterCoordinators;
import io.jofka.node.coordinator.GroupCoordination;
import io.jofka.node.coordinator.TransactionCoordination;
import io.jofka.node.demo.DemoLoads;
import io.jofka.node.kafka.KafkaListener;
import io.jofka.node.kafka.handler.HandlerServices;
import io.jofka.node.kafka.handler.Handlers;
import io.jofka.node.lab.FailureLab;
import io.jofka.node.live.LivePlane;
import io.jofka.node.live.events.EventLog;
import io.jofka.node.live.metrics.NodeGauges;
import io.jofka.node.live.metrics.ProcessGauges;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.peer.PeerNetwork;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.RequestIds;
import io.jofka.node.rest.StartingFilter;
import io.jofka.node.rest.TransportFaults;
import io.jofka.node.rest.admin.AdminConfig;
import io.jofka.node.rest.admin.AdminRoutes;
import io.jofka.node.rest.admin.AdminServices;
import io.jofka.node.rest.applications.ClusterApplications;
import io.jofka.node.rest.data.DataPath;
import io.jofka.node.rest.data.exchange.DataMetrics;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.rest.transport.Transport;
import io.jofka.node.security.ReloadableKeys;
import io.jofka.node.storage.LogDirectory;
import io.jofka.node.storage.NioDisk;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * One node, assembled with plain constructors. Lifecycle: construction (opens files), {@link #routes} on an HTTP server,
 * {@link #open} once that server is bound (loads metadata, recovers logs), {@link #close}. The HTTP server answers health
 * checks while the node waits for the controllers: a supervisor that got no answer would restart it.
 */
final class NodeCore implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(NodeCore.class.getName());
    private static final int EXIT_FAULT = 3;
    private static final int DRAIN_MS = 5_000;
    private static final int REGISTER_MS = 600_000;
    private static final int LEAVE_MS = 3_000;
    private static final int STOP_MS = 90_000;
    private static final int FIRST_REPORT_S = 5;
    private static final int REPORT_S = 10;

    private final Settings settings;
    private final NodeAddresses addresses;
    private final NodeTls tls;
    private final OrderlyStop stop = new OrderlyStop(STOP_MS, NodeCore::exitLate);
    private final NodeContext node;
    private final NodeHealth health = new NodeHealth();
    private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ProblemWriter problems;
    private final RequestIds requestIds;
    private final LivePlane live;
    private final DemoLoads demo;
    private final ConnectionGuard connections;
    private final MetadataPlane metadata;
    private final UserAccess access;
    private final LogDirectory directory;
    private final Broker broker;
    private final PartitionServices every;
    private final boolean alone;
    private final @Nullable PeerNetwork peers;
    private final ControllerWait controllers;
    private final Network net;
    private final @Nullable FailureLab lab;
    private volatile @Nullable MetadataImages images;
    private final OpeningTopicAdmin topics;

    private final GroupCoordination groups;
    private final TransactionCoordination transactions;
    private final DataPath data;
    private final KafkaListener kafka;
    private final EffectiveConfigs configs;
    private volatile boolean registered;
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("jofka-ticker").daemon().factory());

    NodeCore(Settings settings, NodeAddresses addresses) {
        this.settings = settings;
        this.addresses = addresses;
        tls = new NodeTls(settings);
        Clock clock = new SystemClock();
        RandomSource random = new SecureRandomSource();
        int nodeId = settings.integer("server.node-id");
        live = new LivePlane(nodeId, clock, NodeConfigFactory.live(settings));
        EventLog events = live.events();
        node = new NodeContext(nodeId, clock, random, events, metrics);
        connections = new ConnectionGuard(NodeConfigFactory.transport(settings), clock);
        requestIds = new RequestIds(random);
        problems = new ProblemWriter(nodeId, requestIds);
        ClusterSettings cluster = ClusterSettings.of(settings);
        alone = cluster.isAlone(nodeId);
        peers = alone
                ? null
                : PeerNetworkFactory.of(
                        settings,
                        cluster,
                        cluster.id(),
                        () -> Optional.ofNullable(images).map(MetadataImages::current),
                        tls.forPeers());
        controllers = new ControllerWait(cluster, nodeId, peers == null ? _ -> Optional.empty() : peers::failure);
        health.waitsFor(controllers::missing);
        Network bare = peers == null ? new NoNetwork() : peers;
        lab = FailureLabFactory.of(settings, node, bare, events);
        net = lab == null ? bare : lab.net();
        live.serve(net);
        KafkaRaftMetadataLog log =
                new KafkaRaftMetadataLog(NodeConfigFactory.raft(settings), net, clock, random, events);
        directory = LogDirectory.open(
                node,
                settings.path("jofka.data-dir").resolve("log"),
                log.clusterId(),
                FailureLabFactory.disk(lab, NioDisk.forLogs()),
                NodeConfigFactory.storage(settings));
        directory.reserve(settings.number("jofka.log.reserve"));
        metadata = new MetadataPlane(
                NodeConfigFactory.metadata(settings, directory.directoryId()),
                log,
                net,
                FailureLabFactory.disk(lab, new NioDisk()),
                node,
                live.events().local(),
                this::fatal);
        images = metadata.images();
        access = new UserAccess(settings, metadata, node);
        configs = metadata.configs();
        broker = new Broker(
                node,
                NodeConfigFactory.broker(settings),
                new DirectoryStore(directory),
                new ControllerServices(
                        metadata.incarnation(),
                        metadata.images(),
                        configs,
                        metadata.producerIds(),
                        metadata.isrChanges()::propose),
                metadata.watched(net),
                health::unhealthy);
        broker.watched(live.traffic());
        broker.scrubEvery(settings.number("jofka.log.scrub-interval"));
        every = access.audited(
                alone
                        ? broker.services()
                        : ClusterServices.of(nodeId, metadata.images(), broker.services(), net, clock));
        topics = new OpeningTopicAdmin(metadata.topics(), broker);
        groups =
                new GroupCoordination(node, broker, metadata.images(), topics, net, NodeConfigFactory.groups(settings));
        transactions = new TransactionCoordination(
                node,
                broker,
                services(),
                groups,
                net,
                NodeConfigFactory.groups(settings),
                NodeConfigFactory.transactions(settings));
        demo = new DemoLoads(nodeId, clock, events, net, FailureLabFactory.members(metadata.images()));
        new NodeGauges(nodeId, metadata.images(), configs, metadata.quorum(), broker.replicas(), live::groupLags)
                .register(metrics, Version.text());
        IdempotencyService idempotency = new IdempotencyService(
                metadata.images(),
                topics,
                every.produce(),
                every.fetch(),
                broker.producerIds(),
                clock,
                NodeConfigFactory.idempotency(settings));
        data = new DataPath(
                new DataPath.Ports(
                        metadata.images(),
                        configs,
                        every.withProduce(live.counted(every.produce())),
                        broker.producerIds(),
                        idempotency,
                        new ClusterCoordinators(groups, transactions.ofCluster()),
                        new DataMetrics(metrics, live.traffic())),
                NodeConfigFactory.data(settings),
                clock,
                random,
                problems,
                requestIds,
                settings.flag("jofka.rest.trace-headers"));
        kafka = kafkaListener().limitedBy(metadata.images(), configs);
        ScheduledFuture<?> _ = ticker.scheduleWithFixedDelay(this::sweep, 1, 1, TimeUnit.SECONDS);
        tls.watch(ticker, events, metrics);
    }

    /** Opens the internal port, since the controllers need each other, and reports those that the node waits for. */
    private void meetControllers(PeerNetwork others) {
        try {
            others.open();
        } catch (IOException e) {
            throw new StartFailure(
                    "The node " + e.getMessage() + ". Set jofka.peer.port to use others (this port and the next one).",
                    e);
        }
        LOGGER.log(System.Logger.Level.INFO, "waiting for the cluster's controllers");
        ScheduledFuture<?> reports = ticker.scheduleWithFixedDelay(
                () -> LOGGER.log(System.Logger.Level.INFO, controllers.report()),
                FIRST_REPORT_S,
                REPORT_S,
                TimeUnit.SECONDS);
        controllers.reportBy(reports);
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
            connections.sweep();
            access.audit().flush();
            if (lab != null) {
                lab.sweep();
            }
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.ERROR, "periodic maintenance failed", e);
        }
    }

    /** Ends the process, since a node must not serve without its metadata; its supervisor restarts it. */
    void fatal(String what, Throwable cause) {
        health.unhealthy(cause);
        LOGGER.log(System.Logger.Level.ERROR, what + ": the process exits", cause);
        Runtime.getRuntime().halt(EXIT_FAULT);
    }

    private MetadataServices services() {
        return new MetadataServices(
                metadata.images(), configs, topics, metadata.cluster(), metadata.quorum(), metadata.access());
    }

    private KafkaListener kafkaListener() {
        var config = NodeConfigFactory.kafka(settings, addresses.binds());
        HandlerServices services = new HandlerServices(
                node,
                services(),
                every.withProduce(live.counted(every.produce())),
                broker.producerIds(),
                new HandlerServices.Coordinators(access.audited(groups, false), access.audited(transactions)),
                new HandlerServices.Access(access.accounts(), access.audit()::changed),
                live.traffic());
        try {
            return new KafkaListener(
                    config,
                    Handlers.of(config, services),
                    node.clock(),
                    metrics,
                    () -> tls.forClients().orElseThrow().serverEngine(),
                    access.control());
        } catch (IOException e) {
            throw new StartFailure("The Kafka listener cannot be created: " + e.getMessage(), e);
        }
    }

    /** Applies what the HTTP server needs beyond its configuration. */
    void customise(WebServerConfig.Builder server) {
        new Transport(
                        NodeConfigFactory.transport(settings),
                        connections,
                        new TransportFaults(problems, requestIds).handlers())
                .harden(server);
        server.contentEncoding(data.contentEncoding());
        boolean all = AccessSettings.policy(settings).acceptsAllClients();
        tls.forClients().ifPresent(keys -> Transport.encrypt(server, all ? keys.serverForAll() : keys.server()));
    }

    /** Registers all routes of this node. Returns what initializes those that can wait; their first request does it too. */
    Runnable routes(HttpRouting.Builder routing) {
        int nodeId = settings.integer("server.node-id");
        routing.addFilter(connections);
        routing.addFilter(new StartingFilter(health.started(), problems));
        routing.register("/api/v1", data.service());
        live.register(routing);
        var nodes = FailureLabFactory.members(metadata.images());
        AdminServices services = new AdminServices(
                new AdminServices.ThisNode(nodeId, Version.text(), new SystemClock(), AdminConfig.defaults()),
                new AdminServices.Metadata(
                        metadata.images(),
                        topics,
                        metadata.cluster(),
                        metadata.quorum(),
                        metadata.history(),
                        configs,
                        access.services(metadata, net)),
                every,
                new ClusterCoordinators(access.audited(groups, true), access.audited(transactions.ofCluster())),
                new AdminServices.Monitoring(
                        live.figures(),
                        new ClusterApplications(nodeId, node.clock(), net, nodes, metrics.getPrometheusRegistry()),
                        broker.damage()),
                new AdminServices.Experiments(FailureLabFactory.service(lab, metadata.images(), directory), demo),
                problems);
        return new AdminRoutes(
                        services,
                        NodeConfigFactory.rest(settings, addresses.clientHost()),
                        requestIds,
                        health.checks(),
                        metrics,
                        access.control())
                .register(routing);
    }

    /**
     * Opens the node to clients: loads the metadata, registers the node with its current addresses, opens partitions and
     * accepts Kafka clients. Returns what the listeners advertise, REST first.
     */
    List<Advertised> open(int restPort) {
        try {
            if (peers != null) {
                meetControllers(peers);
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
            access.createFirstUsers();
            broker.start().get();
            groups.start();
            transactions.start();
            data.start();
            kafka.start();
            metadata.ready(() -> directory.offline().isEmpty());
            demo.open(URI.create(scheme() + "://" + NodeConfigFactory.ownHost(settings) + ":" + restPort), ownClient());
            live.start(
                    metadata.images(),
                    metadata.quorum(),
                    every.replicas(),
                    groups,
                    () -> connections.watched() + kafka.connections(),
                    metadata.watched(net));
            health.opened(new SyncCheck(
                    node.nodeId(), metadata.images()::current, node.clock(), settings.number("jofka.health.sync-max")));
            Thread.ofVirtual().name("jofka-process-metrics").start(() -> ProcessGauges.register(metrics));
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

    /** How clients call REST: http or https. */
    String scheme() {
        return tls.forClients().isPresent() ? "https" : "http";
    }

    private Optional<SSLContext> ownClient() {
        return tls.forClients().map(ReloadableKeys::ownClient);
    }

    AotCacheTraining training(int restPort, int kafkaPort) {
        String clusterId = settings.text("jofka.cluster.id");
        return new AotCacheTraining(
                restPort,
                kafkaPort,
                ownClient(),
                clusterId,
                Optional.ofNullable(peers).map(PeerNetwork::address));
    }

    /** Ends what clients and other nodes use; requests are answered meanwhile, and forwarded where others lead. */
    void leave() {
        health.closing();
        int self = settings.integer("server.node-id");
        live.events().publish("node.stopping", "Node " + self + " is stopping", Map.of("node", self));
        if (!alone && registered) {
            stop.step("leadership", this::handOver);
        }
        stop.step("demo loads", demo::close);
        stop.step("tails of records", data::endTails);
        stop.step("live feeds", live::endStreams);
    }

    @Override
    public void close() {
        stop.step("record streams", data::close);
        stop.step("groups", groups::close);
        stop.step("transactions", transactions::close);

        stop.step("Kafka listener", () -> kafka.stop(DRAIN_MS));
        stop.step("live", live::close);
        stop.step("broker", () -> broker.close().get());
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
        stop.close();
        LOGGER.log(System.Logger.Level.INFO, "stopped");
    }

    private static void exitLate(String step) {
        LOGGER.log(
                System.Logger.Level.ERROR,
                "not stopped after {0} s, because closing this takes too long: {1}. The process exits; the next start"
                        + " checks the logs",
                STOP_MS / 1_000,
                step);
        Runtime.getRuntime().halt(EXIT_FAULT);
    }

    /** Moves leadership to other nodes before this node rejects requests; those that arrive meanwhile are forwarded. */
    private void handOver() throws Exception {
        metadata.leave(LEAVE_MS).get(LEAVE_MS + 1_000L, TimeUnit.MILLISECONDS);
        int self = settings.integer("server.node-id");
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LEAVE_MS);
        MetadataImages newest = metadata.images();
        while (System.nanoTime() < deadline && leads(newest.current(), self)) {
            newest.await(newest.current().index() + 1, 100);
        }
        while (System.nanoTime() < deadline && broker.isHandingOver()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private static boolean leads(ClusterImage image, int node) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leader() == node);
    }
}
