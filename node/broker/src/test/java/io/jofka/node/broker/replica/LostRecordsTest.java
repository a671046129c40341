package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.sim.LocalNet;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three brokers, one of which loses records or stays away; the test is their controller. */
final class LostRecordsTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final TopicPartition P = new TopicPartition(new UUID(7, 7), 0);
    private static final Path SEGMENT = BrokerKit.ROOT.resolve(P.toString()).resolve("00000000000000000000.log");

    private final LocalNet net = new LocalNet();
    private final TestImages images = new TestImages();
    private final Map<Integer, BrokerKit> kits = new HashMap<>();
    private final List<List<Integer>> proposed = new CopyOnWriteArrayList<>();
    private Map<String, String> configs = Map.of("min.insync.replicas", "2");

    private void start(int node, SimulatedDisk disk) {
        kits.put(
                node,
                new BrokerKit(
                        node,
                        disk,
                        images,
                        BrokerConfig.defaults(),
                        net.of(node),
                        (_, _, _, isr, _, _) -> proposed.add(isr)));
    }

    private void startAll() {
        assign(1, 1, NODES);
        NODES.forEach(node -> start(node, new SimulatedDisk()));
    }

    private SimulatedDisk stop(int node) {
        BrokerKit kit = Objects.requireNonNull(kits.remove(node));
        kit.close();
        return kit.disk;
    }

    @AfterEach
    void close() {
        kits.values().forEach(kit -> assertThat(kit.bugs, empty()));
        kits.values().forEach(BrokerKit::close);
    }

    private BrokerKit kit(int node) {
        return Objects.requireNonNull(kits.get(node));
    }

    private void assign(int leader, int epoch, List<Integer> isr) {
        images.put("t", P.topicId(), new PartitionImage(0, NODES, isr, List.of(), leader, epoch, epoch), configs);
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat("in time: " + what, System.nanoTime() < deadline);
            LockSupport.parkNanos(1_000_000);
        }
    }

    private PartitionOffsets offsets(int node) {
        return kit(node)
                .broker
                .replicas()
                .replica(P)
                .map(ReplicaDescriptions.Replica::offsets)
                .orElse(PartitionOffsets.UNKNOWN);
    }

    private void commit(String... values) {
        for (String value : values) {
            assertThat(kit(1).produce(P, value), instanceOf(ProduceOutcome.Appended.class));
        }
        await(
                "all know the high watermark",
                () -> NODES.stream().allMatch(node -> offsets(node).highWatermark() == values.length));
    }

    /** Nothing on its own disk tells the leader that records are missing. */
    @Test
    void followersKeepCommittedRecordsThatTheirLeaderHasLost() throws IOException {
        startAll();
        commit("a", "b", "c");
        SimulatedDisk disk = stop(1);
        disk.cutFile(SEGMENT, disk.size(SEGMENT) / 3);
        disk.deleteIfExists(BrokerKit.ROOT.resolve("checkpoint"));
        assign(1, 2, NODES);
        start(1, disk);
        await("the leader resigns", () -> proposed.contains(List.of(2, 3)));
        assertThat(offsets(2).logEndOffset(), is(3L));
        assertThat(offsets(3).logEndOffset(), is(3L));
        assign(2, 3, List.of(2, 3));
        await("node 1 has the records again", () -> offsets(1).highWatermark() == 3);
        assertThat(kit(2).values(P, 0), is(List.of("a", "b", "c")));
    }

    /** With min.insync.replicas=1, the first node that returns from a crash of all is the only electable one. */
    @Test
    void leaderThatHasLostRecordsCommitsNothingAndHandsOverToAReplicaThatIsNotInSync() throws IOException {
        configs = Map.of();
        startAll();
        commit("a", "b", "c");
        Map<Integer, SimulatedDisk> disks = Map.of(2, stop(2), 3, stop(3));
        SimulatedDisk disk = stop(1);
        disk.cutFile(SEGMENT, disk.size(SEGMENT) / 3);
        disk.deleteIfExists(BrokerKit.ROOT.resolve("checkpoint"));
        assign(1, 2, List.of(1));
        start(1, disk);
        CompletableFuture<ProduceOutcome> early =
                kit(1).broker.produce().produce(P, Batches.of(1, "early"), new ProduceOptions(Acks.ALL, 60_000, false));
        await("it is written", () -> offsets(1).logEndOffset() == 2);
        disks.forEach(this::start);
        await("a longer replica may join", () -> !proposed.isEmpty());
        assertThat(early.isDone(), is(false));
        int longer = proposed.getFirst().stream()
                .filter(node -> node != 1)
                .findFirst()
                .orElseThrow();
        images.put("t", P.topicId(), new PartitionImage(0, NODES, List.of(1, longer), List.of(), 1, 2, 3), configs);
        await("the leader resigns", () -> proposed.contains(List.of(longer)));
        assign(longer, 4, List.of(longer));
        await("node 1 has the records again", () -> offsets(1).highWatermark() == 3);
        assertThat(kit(longer).values(P, 0), is(List.of("a", "b", "c")));
    }

    /** It would truncate such a record when it resigns to the replica that returns. */
    @Test
    void restartedLeaderWithoutEnoughReplicasRejectsAcksOneUntilItHasCommitted() {
        startAll();
        commit("a");
        SimulatedDisk shorter = stop(2);
        stop(3);
        assign(1, 2, List.of(1));
        assertThat(acksOne(1, "b").join(), instanceOf(ProduceOutcome.Appended.class));
        SimulatedDisk longer = stop(1);
        assign(2, 3, List.of(2));
        start(2, shorter);
        ProduceOutcome.Rejected rejected =
                (ProduceOutcome.Rejected) acksOne(2, "c").join();
        assertThat(rejected.fault(), is(Fault.NOT_ENOUGH_REPLICAS));
        assertThat(rejected.detail(), containsString("acks=1"));
        start(1, longer);
        images.put("t", P.topicId(), new PartitionImage(0, NODES, List.of(1, 2), List.of(), 2, 3, 4), configs);
        await("the leader resigns", () -> proposed.contains(List.of(1)));
        assign(1, 5, List.of(1, 2));
        await("the longer log is committed", () -> offsets(1).highWatermark() == 2);
        assertThat(acksOne(1, "d").join(), instanceOf(ProduceOutcome.Appended.class));
        await("the new record is committed", () -> offsets(1).highWatermark() == 3);
        stop(2);
        assertThat(acksOne(1, "e").join(), instanceOf(ProduceOutcome.Appended.class));
        assertThat(kit(1).values(P, 0), is(List.of("a", "b", "d")));
    }

    @Test
    void restartedLeaderAcknowledgesNothingThatItTruncatesForALongerLog() {
        configs = Map.of();
        startAll();
        commit("a");
        SimulatedDisk shorter = stop(2);
        stop(3);
        assertThat(acksOne(1, "b").join(), instanceOf(ProduceOutcome.Appended.class));
        SimulatedDisk longer = stop(1);
        assign(2, 2, List.of(2));
        start(2, shorter);
        CompletableFuture<ProduceOutcome> doomed = acksOne(2, "c");
        await("it is written", () -> offsets(2).logEndOffset() == 2);
        start(1, longer);
        images.put("t", P.topicId(), new PartitionImage(0, NODES, List.of(1, 2), List.of(), 2, 2, 3), configs);
        await("the leader resigns", () -> proposed.contains(List.of(1)));
        assign(1, 4, List.of(1, 2));
        await("both have the longer log", () -> offsets(2).highWatermark() == 2);
        assertThat(kit(1).values(P, 0), is(List.of("a", "b")));
        assertThat(doomed.join(), not(instanceOf(ProduceOutcome.Appended.class)));
    }

    private CompletableFuture<ProduceOutcome> acksOne(int node, String value) {
        return kit(node).send(P, Batches.of(kit(node).now(), value), Acks.LEADER);
    }

    @Test
    void restartedLeaderWithoutEnoughReplicasServesWhatWasCommitted() {
        startAll();
        commit("a", "b");
        List.of(2, 3).forEach(this::stop);
        SimulatedDisk disk = stop(1);
        assign(1, 2, List.of(1));
        start(1, disk);
        assertThat(kit(1).values(P, 0), is(List.of("a", "b")));
    }

    @Test
    void tombstoneStaysUntilAnAbsentReplicaHasAppliedIt() {
        configs = Map.of(
                "cleanup.policy",
                "compact",
                "delete.retention.ms",
                "0",
                "segment.ms",
                "100",
                "min.cleanable.dirty.ratio",
                "0");
        startAll();
        write("key", "old");
        SimulatedDisk away = stop(3);
        assign(1, 2, List.of(1, 2));
        write("key", null);
        for (int i = 0; i < 5; i++) {
            compactAll();
        }
        assertThat(hasKey(), is(true));
        start(3, away);
        await("the tombstone is removed", () -> {
            compactAll();
            return !hasKey();
        });
    }

    private void write(String key, @Nullable String value) {
        kits.values().forEach(kit -> kit.wall.advanceMs(1_000));
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
        batch.append(kit(1).now(), Batches.bytes(key), value == null ? null : Batches.bytes(value), List.of());
        assertThat(kit(1).produce(P, batch.build(0, -1)), instanceOf(ProduceOutcome.Appended.class));
    }

    private void compactAll() {
        write("other", "value");
        kits.values().forEach(kit -> kit.broker.housekeeper().compaction());
    }

    private boolean hasKey() {
        Log log = kit(1).broker.leaders().getFirst().log();
        boolean[] found = {false};
        log.scan(0, header -> {
            found[0] = header.baseOffset() <= 1;
            return false;
        });
        return found[0];
    }
}
