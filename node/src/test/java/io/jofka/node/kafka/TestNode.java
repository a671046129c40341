package io.jofka.node.kafka;

import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.kafka.handler.HandlerServices;
import io.jofka.node.kafka.handler.Handlers;
import io.jofka.node.metadata.ConfigKey.ValueType;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.AccessDenial;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.Attestations;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Authorizer;
import io.jofka.node.security.ClientQuotas;
import io.jofka.node.security.MemoryUsers;
import io.jofka.node.security.TestKeys;
import io.jofka.node.security.UserAccounts;
import io.jofka.node.sim.SimulatedContext;
import io.jofka.node.sim.SimulatedSeed;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A listener over fakes, on a free port. */
final class TestNode implements AutoCloseable {
    final FakeCluster cluster = new FakeCluster();
    final FakeLog log;
    final FakeAdmin admin = new FakeAdmin(cluster);
    final MeterRegistry registry = new SimpleMeterRegistry();
    final FakeGroups groups = new FakeGroups(cluster);
    final FakeTransactions transactions = new FakeTransactions(cluster);
    final ApiTable apis;
    final KafkaListener listener;
    final MemoryUsers users = new MemoryUsers();
    final List<AccessDenial> denials = new CopyOnWriteArrayList<>();

    TestNode() throws IOException {
        this(KafkaLimits.defaults());
    }

    TestNode(KafkaLimits limits) throws IOException {
        this(limits, List.of(new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0)));
    }

    TestNode(KafkaLimits limits, List<BindAddress> binds) throws IOException {
        this(limits, binds, Enforcement.NONE);
    }

    TestNode(KafkaLimits limits, List<BindAddress> binds, Enforcement enforcement) throws IOException {
        this(limits, binds, enforcement, Attestations.NONE);
    }

    TestNode(KafkaLimits limits, List<BindAddress> binds, Enforcement enforcement, Attestations attestations)
            throws IOException {
        log = new FakeLog(Files.createTempDirectory("kafka-edge"));
        KafkaConfig config = KafkaConfig.defaults()
                .listeningOn(binds)
                .withNodeId(FakeCluster.NODE)
                .withLimits(limits)
                .startedWith(List.of(
                        new StartConfig("node.id", ValueType.INT, "7", "server.node-id", true, Optional.empty())));
        HandlerServices services = new HandlerServices(
                SimulatedContext.of(FakeCluster.NODE, new SystemClock()),
                new MetadataServices(
                        cluster,
                        new EffectiveConfigs(FakeCluster.NODE, Map.of()),
                        admin,
                        admin,
                        new FakeQuorum(),
                        cluster.access),
                new PartitionServices(log, log, log, admin),
                admin,
                new HandlerServices.Coordinators(groups, transactions),
                new HandlerServices.Access(new UserAccounts(users, users, new SimulatedSeed(1)), _ -> {}),
                TrafficListener.UNWATCHED);
        apis = Handlers.of(config, services);
        listener = new KafkaListener(
                config,
                apis,
                new SystemClock(),
                registry,
                TestKeys.NODE::engine,
                new AccessControl(
                        new Authenticator(users, attestations, new SystemClock(), new SecureRandomSource()),
                        new Authorizer(
                                new AccessPolicy(false, enforcement, Set.of("User:root"), false, false),
                                cluster::current,
                                denials::add),
                        new ClientQuotas(() -> cluster.current().access().quotas(), new SystemClock(), registry)));
        listener.bind();
        cluster.advertise(KafkaConfig.LISTENER, "127.0.0.1", port());
        listener.start();
    }

    /** The default limits with some of them changed, by name. */
    static KafkaLimits limits(Consumer<Map<String, Integer>> change) {
        Map<String, Integer> changed = new HashMap<>();
        change.accept(changed);
        KafkaLimits d = KafkaLimits.defaults();
        return new KafkaLimits(
                changed.getOrDefault("maxConnections", d.maxConnections()),
                changed.getOrDefault("maxFrameBytes", d.maxFrameBytes()),
                changed.getOrDefault("maxControlFrameBytes", d.maxControlFrameBytes()),
                changed.getOrDefault("maxFirstFrameBytes", d.maxFirstFrameBytes()),
                changed.getOrDefault("requestBytes", (int) d.requestBytes()),
                changed.getOrDefault("responseBytes", (int) d.responseBytes()),
                changed.getOrDefault("maxOutstanding", d.maxOutstanding()),
                changed.getOrDefault("idleMs", d.idleMs()),
                changed.getOrDefault("frameMs", d.frameMs()),
                changed.getOrDefault("writeStallMs", d.writeStallMs()),
                changed.getOrDefault("answerMs", d.answerMs()),
                changed.getOrDefault("maxFetchBytes", d.maxFetchBytes()),
                changed.getOrDefault("maxFetchWaitMs", d.maxFetchWaitMs()),
                changed.getOrDefault("adminTimeoutMs", d.adminTimeoutMs()));
    }

    int port() throws IOException {
        return listener.port();
    }

    Wire connect() throws IOException {
        return new Wire(port());
    }

    double counter(String name) {
        return registry.get(name).functionCounter().count();
    }

    double lentBytes() {
        return registry.get("jofka.kafka.request.memory.bytes").gauge().value();
    }

    static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + 20_000_000_000L;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not in time: " + what);
            }
            Thread.onSpinWait();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            listener.stop(1000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        log.close();
    }
}
