package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.instanceOf;

import com.google.protobuf.ByteString;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.sim.LocalNet;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.Log;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Three brokers with one partition, an image each, and no object store. The test is controller and uploader. */
final class TieredBrokers implements AutoCloseable {
    static final List<Integer> ALL = List.of(1, 2, 3);
    static final TopicPartition P = new TopicPartition(new UUID(7, 7), 0);

    final Map<String, String> configs = new HashMap<>(Map.of("segment.ms", "10", "local.retention.bytes", "0"));
    private final LocalNet net = new LocalNet();
    private final List<TestImages> images = List.of(new TestImages(), new TestImages(), new TestImages());
    private final Map<Integer, BrokerKit> kits = new HashMap<>();
    private List<Integer> isr = List.of();
    private int leader;
    private int epoch = -1;

    TestImages images(int node) {
        return images.get(node - 1);
    }

    BrokerKit kit(int node) {
        return Objects.requireNonNull(kits.get(node));
    }

    void start(int node, SimulatedDisk disk) {
        kits.put(
                node,
                new BrokerKit(
                        node, disk, images(node), BrokerConfig.defaults(), net.of(node), (_, _, _, _, _, _) -> {}));
    }

    SimulatedDisk stop(int node) {
        BrokerKit kit = Objects.requireNonNull(kits.remove(node));
        kit.close();
        assertThat(kit.bugs, empty());
        return kit.disk;
    }

    /** The first one leads in the next epoch; all are in sync. */
    void assign(Integer... replicas) {
        isr = List.of(replicas);
        leader = replicas[0];
        epoch++;
        PartitionImage partition = new PartitionImage(0, isr, isr, List.of(), leader, epoch, epoch);
        images.forEach(one -> one.put("t", P.topicId(), partition, Map.copyOf(configs)));
    }

    /** Also starts those that do not run, with an empty disk. */
    void elect(Integer... replicas) {
        assign(replicas);
        isr.stream().filter(node -> !kits.containsKey(node)).forEach(node -> start(node, new SimulatedDisk()));
        awaitLeader();
    }

    void awaitLeader() {
        await("the leader is settled", () -> kit(leader).broker.offsets().offsets(P, epoch) instanceof Outcome.Ok);
    }

    /** Shows these nodes a tiered topic with this pointer. */
    void point(List<Integer> nodes, long start, long end, int lastEpoch) {
        RemoteLog pointer = new RemoteLog("", start, end, new RemoteLog.ManifestRef(1, "manifest", 0, 0, lastEpoch));
        ByteString one = ByteString.copyFromUtf8("1");
        for (int node : nodes) {
            images(node).putTable(TierTables.POINTERS, Map.of("1/0", pointer.encode()));
            images(node)
                    .putTable(
                            TierTables.STATE, Map.of(TierTables.GENERATION, one, TierTables.TOPIC + P.topicId(), one));
        }
    }

    /** Moves the clocks, so that the next write begins a segment, and returns the time. */
    long later() {
        kits.values().forEach(kit -> kit.wall.advanceMs(100));
        return kit(leader).now();
    }

    void write(String... values) {
        for (String value : values) {
            assertThat(kit(leader).produce(P, Batches.of(later(), value)), instanceOf(ProduceOutcome.Appended.class));
        }
    }

    PartitionOffsets offsets(int node) {
        return kit(node)
                .broker
                .replicas()
                .replica(P)
                .map(ReplicaDescriptions.Replica::offsets)
                .orElse(PartitionOffsets.UNKNOWN);
    }

    long firstSegment(int node) {
        return kit(node)
                .broker
                .replicas()
                .replica(P)
                .flatMap(replica -> replica.segments().stream().findFirst())
                .map(Log.SegmentInfo::baseOffset)
                .orElse(-1L);
    }

    void retainFrom(int node, long offset) {
        await("the files of node " + node + " start at " + offset, () -> {
            kit(node).broker.housekeeper().localRetention();
            return firstSegment(node) == offset;
        });
    }

    static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat("in time: " + what, System.nanoTime() < deadline);
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public void close() {
        List.copyOf(kits.keySet()).forEach(this::stop);
    }
}
