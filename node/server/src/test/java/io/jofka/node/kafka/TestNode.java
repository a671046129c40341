package io.jofka.node.kafka;

import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.controller.TestMetadata;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import io.jofka.node.security.AccessDenial;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.ExternalAuthentication;
import io.jofka.node.security.MemoryUsers;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import io.jofka.node.server.TestPlatform;
import io.jofka.node.sim.AdvancingClock;
import io.jofka.node.tls.TestKeys;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A Kafka listener over fakes, on a free port. It has the APIs of the features that are added in {@link #with}. */
@SuppressWarnings("NullAway.Init")
public class TestNode implements AutoCloseable {
    private final TestPlatform parts = new TestPlatform(FakeCluster.NODE);
    public final AdvancingClock clock = new AdvancingClock();
    public final FakeCluster cluster = new FakeCluster();
    public final FakeLog log;
    public final FakeAdmin admin = new FakeAdmin(cluster);
    final MeterRegistry registry = parts.registry;
    final MemoryUsers users = parts.users;
    final List<AccessDenial> denials = parts.denials;
    public final Platform platform;
    public final Extensions extensions;
    ApiTable apis;
    KafkaListener listener;

    public TestNode() throws IOException {
        this(
                KafkaLimits.defaults(),
                List.of(new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0)),
                Enforcement.NONE,
                ExternalAuthentication.NONE);
    }

    TestNode(KafkaLimits limits, List<BindAddress> binds, Enforcement enforcement, ExternalAuthentication attestations)
            throws IOException {
        log = new FakeLog(Files.createTempDirectory("kafka-edge"));
        parts.clock = clock;
        parts.enforcement = enforcement;
        parts.attestations = attestations;
        parts.kafka = KafkaConfig.defaults()
                .listeningOn(binds)
                .withNodeId(FakeCluster.NODE)
                .withLimits(limits)
                .withStartConfigs(List.of(
                        new StartConfig("node.id", ValueType.INT, "7", "server.node-id", true, Optional.empty())));
        platform = parts.build(
                TestMetadata.of(FakeCluster.NODE, cluster, admin, admin, new FakeQuorum(), cluster.access),
                new PartitionServices(log, log, log, admin),
                admin);
        extensions = new Extensions(platform);
    }

    /** Adds features, and starts to listen. */
    public final TestNode with(Consumer<TestNode> features) throws IOException {
        features.accept(this);
        apis = extensions.apiTable();
        listener = new KafkaListener(
                platform.kafka(),
                apis,
                clock,
                registry,
                TestKeys.NODE::engine,
                platform.security().control(),
                MemoryBudget.ofHeap());
        listener.bind();
        cluster.advertise(KafkaConfig.LISTENER, "127.0.0.1", port());
        listener.start();
        return this;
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
                changed.getOrDefault("answerMs", d.responseMs()),
                changed.getOrDefault("maxFetchBytes", d.maxFetchBytes()),
                changed.getOrDefault("maxFetchWaitMs", d.maxFetchWaitMs()),
                changed.getOrDefault("adminTimeoutMs", d.adminTimeoutMs()));
    }

    public int port() throws IOException {
        return listener.port();
    }

    public Wire connect() throws IOException {
        return new Wire(port());
    }

    double counter(String name) {
        return registry.get(name).functionCounter().count();
    }

    double lentBytes() {
        return registry.get("jofka.kafka.request.memory.bytes").gauge().value();
    }

    public static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + 20_000_000_000L;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not in time: " + what);
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public void close() throws IOException {
        clock.resume();
        try {
            listener.stop(1000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        log.close();
    }
}
