package io.jofka.node.rest.admin;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.OffsetService.Result;
import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.broker.idempotency.IdempotencyConfig;
import io.jofka.node.broker.idempotency.IdempotencyService;
import io.jofka.node.common.NoNetwork;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.MetadataHistory;
import io.jofka.node.coordinator.ClusterCoordinators;
import io.jofka.node.demo.DemoLoads;
import io.jofka.node.lab.LabService;
import io.jofka.node.lab.TestLabs;
import io.jofka.node.live.LiveConfig;
import io.jofka.node.live.LivePlane;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.RequestIds;
import io.jofka.node.rest.RestConfig;
import io.jofka.node.rest.TransportFaults;
import io.jofka.node.rest.applications.ClusterApplications;
import io.jofka.node.rest.data.DataPath;
import io.jofka.node.rest.data.MemoryGroups;
import io.jofka.node.rest.data.MemoryLog;
import io.jofka.node.rest.data.MemoryTransactions;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.DataMetrics;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.rest.transport.Transport;
import io.jofka.node.rest.transport.TransportConfig;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.Attestations;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Authorizer;
import io.jofka.node.security.ClientQuotas;
import io.jofka.node.security.DenialLog;
import io.jofka.node.security.MemoryUsers;
import io.jofka.node.security.Sessions;
import io.jofka.node.security.TestTokens;
import io.jofka.node.security.UserAccounts;
import io.jofka.node.sim.SimulatedSeed;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The whole administrative edge of one node on a plain web server, over layers in memory. */
final class RestNode implements AutoCloseable {
    final FakeCluster cluster = new FakeCluster();
    final MemoryGroups groups = new MemoryGroups(cluster);
    final MemoryTransactions transactions = new MemoryTransactions(cluster);
    final LivePlane live = new LivePlane(FakeCluster.NODE, new SystemClock(), LiveConfig.defaults());
    final MemoryUsers users = new MemoryUsers();
    private final DenialLog denials = new DenialLog(new SystemClock(), (_, _) -> {});
    final WebServer server;
    private final DataPath data;

    private final HttpClient client = HttpClient.newHttpClient();

    RestNode() {
        this(Optional.of(TestLabs.ofOne(FakeCluster.NODE, List.of(FakeCluster.NODE, FakeCluster.NODE + 1))));
    }

    RestNode(Optional<LabService> lab) {
        this(lab, false);
    }

    /** @param login whether callers must log in */
    RestNode(Optional<LabService> lab, boolean login) {
        RequestIds ids = new RequestIds(new SimulatedSeed(1));
        MemoryLog log = new MemoryLog();
        log.admitting(transactions::admit);
        ProblemWriter problems = new ProblemWriter(FakeCluster.NODE, ids);
        PartitionServices partitions = new PartitionServices(log, log, log, cluster);
        EffectiveConfigs configs = new EffectiveConfigs(FakeCluster.NODE, Map.of());
        AdminServices services = new AdminServices(
                new AdminServices.ThisNode(FakeCluster.NODE, "1.0-test", new SystemClock(), AdminConfig.defaults()),
                new AdminServices.Metadata(
                        cluster,
                        cluster,
                        cluster,
                        cluster,
                        new MetadataHistory(),
                        configs,
                        new AdminServices.Access(
                                new UserAccounts(users, users, new SimulatedSeed(3)),
                                cluster.access,
                                new Sessions(FakeCluster.NODE, users, cluster, cluster.access, new SystemClock()),
                                new ClusterDenials(FakeCluster.NODE, denials, new NoNetwork(), List::of))),
                partitions,
                new ClusterCoordinators(groups, transactions),
                new AdminServices.Monitoring(
                        live.figures(),
                        new ClusterApplications(
                                FakeCluster.NODE,
                                new SystemClock(),
                                new NoNetwork(),
                                List::of,
                                new PrometheusRegistry()),
                        (_, _, action) -> CompletableFuture.completedFuture(new Result.Ok<>(new PartitionDamage.Report(
                                List.of(), List.of(), action == PartitionDamage.Action.SCRUB, 1)))),
                new AdminServices.Experiments(
                        lab,
                        new DemoLoads(FakeCluster.NODE, new SystemClock(), live.events(), new NoNetwork(), List::of)),
                problems);
        List<HealthService.Check> checks = List.of(
                new HealthService.Check(
                        HealthService.Kind.STARTED, "started", () -> new HealthService.Finding(true, Map.of())),
                new HealthService.Check(
                        HealthService.Kind.READY,
                        "log",
                        () -> new HealthService.Finding(true, Map.of("partitions", 3))),
                new HealthService.Check(
                        HealthService.Kind.LIVE, "loops", () -> new HealthService.Finding(true, Map.of())));
        HttpRouting.Builder routing = HttpRouting.builder();
        live.start(cluster, cluster, cluster, groups, () -> 0, new NoNetwork());
        live.register(routing);
        AtomicLong nextProducer = new AtomicLong(1_000);
        ProducerIds producerIds =
                () -> CompletableFuture.completedFuture(new OffsetService.Result.Ok<>(nextProducer.getAndIncrement()));
        IdempotencyService idempotency = new IdempotencyService(
                cluster, cluster, log, log, producerIds, new SystemClock(), IdempotencyConfig.defaults());
        data = new DataPath(
                new DataPath.Ports(
                        cluster,
                        configs,
                        partitions,
                        producerIds,
                        idempotency,
                        new ClusterCoordinators(groups, transactions),
                        new DataMetrics(new SimpleMeterRegistry(), TrafficListener.UNWATCHED)),
                DataLimits.defaults(),
                new SystemClock(),
                new SimulatedSeed(2),
                problems,
                ids,
                true);
        data.start();
        routing.register("/api/v1", data.service());
        new AdminRoutes(
                        services,
                        RestConfig.defaults(),
                        ids,
                        checks,
                        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
                        new AccessControl(
                                new Authenticator(
                                        users,
                                        login ? TestTokens.PROVIDER.trusted() : Attestations.NONE,
                                        new SystemClock(),
                                        new SimulatedSeed(4)),
                                new Authorizer(
                                        new AccessPolicy(login, Enforcement.NONE, Set.of("User:root"), false, false),
                                        cluster::current,
                                        denials),
                                new ClientQuotas(
                                        () -> cluster.current().access().quotas(),
                                        new SystemClock(),
                                        new SimpleMeterRegistry())))
                .register(routing);
        ConnectionGuard guard = new ConnectionGuard(TransportConfig.defaults(), new SystemClock());
        WebServerConfig.Builder listener = WebServer.builder()
                .address(InetAddress.getLoopbackAddress())
                .port(0)
                .contentEncoding(data.contentEncoding())
                .routing(routing.addFilter(guard));
        new Transport(TransportConfig.defaults(), guard, new TransportFaults(problems, ids).handlers())
                .harden(listener);
        server = listener.maxPayloadSize(4 << 20).build().start();
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + server.port() + path);
    }

    /** {@code headers} are names and values in turn. */
    HttpResponse<String> send(String method, String path, String body, String... headers) {
        HttpRequest.BodyPublisher publisher =
                body.isEmpty() ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(path))
                .timeout(Duration.ofSeconds(20))
                .method(method, publisher);
        if (!body.isEmpty() && !List.of(headers).contains("Content-Type")) {
            request.header("Content-Type", "application/json");
        }
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError(method + " " + path + " had no answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    HttpResponse<String> get(String path, String... headers) {
        return send("GET", path, "", headers);
    }

    HttpResponse<String> post(String path, String body, String... headers) {
        return send("POST", path, body, headers);
    }

    @Override
    public void close() {
        client.close();
        server.stop();
        live.close();
        groups.close();
    }
}
