package io.jofka.node.server;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.NoNetwork;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.controller.TestMetadata;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.rest.ClusterMetrics;
import io.jofka.node.rest.CorsFilter;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.RequestIds;
import io.jofka.node.rest.TransportFaults;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.DataMetrics;
import io.jofka.node.rest.data.exchange.GzipDecoding;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.rest.transport.Transport;
import io.jofka.node.rest.transport.TransportConfig;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.AccessDenial;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Authorizer;
import io.jofka.node.security.ClientQuotas;
import io.jofka.node.security.DenialLog;
import io.jofka.node.security.ExternalAuthentication;
import io.jofka.node.security.MemoryUsers;
import io.jofka.node.security.Sessions;
import io.jofka.node.security.UserAccounts;
import io.jofka.node.sim.SimulatedContext;
import io.jofka.node.sim.SimulatedSeed;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A platform over the fakes of a test, for the features that the test chooses. Set the options before {@link #build}. */
public final class TestPlatform {
    public final MeterRegistry registry = new SimpleMeterRegistry();
    public final MemoryUsers users = new MemoryUsers();
    public final List<AccessDenial> denials = new CopyOnWriteArrayList<>();
    public final RequestIds requestIds = new RequestIds(new SecureRandomSource());
    public final ProblemWriter problems;

    public Clock clock = new SystemClock();
    public DataLimits limits = DataLimits.defaults();
    public KafkaConfig kafka = KafkaConfig.defaults();
    public boolean needsLogin;
    public Enforcement enforcement = Enforcement.NONE;
    public ExternalAuthentication attestations = ExternalAuthentication.NONE;
    public ClusterMetrics stats = TestMetadata.unused(ClusterMetrics.class);

    private final int node;

    public TestPlatform(int node) {
        this.node = node;
        this.problems = new ProblemWriter(node, requestIds);
    }

    public Platform build(MetadataServices metadata, PartitionServices partitions, ProducerIds producerIds) {
        MetadataImages images = metadata.images();
        DenialLog log = new DenialLog(clock, (_, _) -> {});
        AccessControl control = new AccessControl(
                new Authenticator(users, attestations, clock, new SecureRandomSource()),
                new Authorizer(
                        new AccessPolicy(needsLogin, enforcement, Set.of("User:root"), false, false),
                        images::current,
                        denial -> {
                            denials.add(denial);
                            log.accept(denial);
                        }),
                new ClientQuotas(() -> images.current().access().quotas(), clock, registry));
        DataContext data = DataContext.of(
                limits,
                clock,
                new ResponseSender(problems, requestIds),
                new DataMetrics(registry, TrafficListener.NO_OP),
                true,
                MemoryBudget.ofHeap());
        return new Platform(
                SimulatedContext.of(node, new SystemClock()),
                "1.0-test",
                metadata,
                partitions,
                partitions.produce(),
                producerIds,
                new NoNetwork(),
                new Platform.Security(
                        control,
                        new UserAccounts(users, users, new SimulatedSeed(1)),
                        new Sessions(node, users, images, metadata.access(), clock),
                        log,
                        _ -> {}),
                kafka,
                data,
                TrafficListener.NO_OP,
                stats);
    }

    /** Producer ids from this one on. */
    public static ProducerIds producerIds(long first) {
        AtomicLong next = new AtomicLong(first);
        return () -> CompletableFuture.completedFuture(new Outcome.Ok<>(next.getAndIncrement()));
    }

    /** A web server for a free port, with the limits of a node's. */
    public WebServerConfig.Builder webServer(Platform platform, HttpRouting.Builder routing) {
        platform.data().streams().start();
        ConnectionGuard guard = new ConnectionGuard(TransportConfig.defaults(), clock, MemoryBudget.ofHeap());
        WebServerConfig.Builder listener = WebServer.builder()
                .address(InetAddress.getLoopbackAddress())
                .port(0)
                .contentEncoding(GzipDecoding.context(limits))
                .routing(routing.addFilter(guard));
        new Transport(
                        TransportConfig.defaults(),
                        guard,
                        new TransportFaults(problems, requestIds, new CorsFilter(Set.of())).handlers())
                .harden(listener);
        return listener;
    }
}
