package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.sim.LocalNet;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.Log;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three brokers that replicate to each other over a network in memory; the test is their controller. */
final class ReplicationTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final UUID TOPIC = new UUID(7, 7);
    private static final TopicPartition P = new TopicPartition(TOPIC, 0);

    private final LocalNet net = new LocalNet();
    private final TestImages images = new TestImages();
    private final Map<Integer, SimulatedDisk> disks = new HashMap<>();
    private final Map<Integer, BrokerKit> kits = new HashMap<>();
    private final List<List<Integer>> proposed = new CopyOnWriteArrayList<>();
    private Map<String, String> configs = Map.of();

    private void start() {
        for (int node : NODES) {
            SimulatedDisk disk = disks.computeIfAbsent(node, n -> new SimulatedDisk());
            kits.put(
                    node,
                    new BrokerKit(
                            node,
                            disk,
                            images,
                            BrokerConfig.defaults(),
                            net.of(node),
                            (partition, leaderEpoch, partitionEpoch, isr, joining, rejection) -> proposed.add(isr)));
        }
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
        images.put("t", TOPIC, new PartitionImage(0, NODES, isr, List.of(), leader, epoch, epoch), configs);
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat("in time: " + what, System.nanoTime() < deadline);
            java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
        }
    }

    private long end(int node) {
        return kit(node)
                .broker
                .replicas()
                .replica(P)
                .map(r -> r.offsets().logEndOffset())
                .orElse(-1L);
    }

    private void awaitLeads(int node) {
        await("node " + node + " leads", () -> kit(node).produce(P, "probe") instanceof ProduceOutcome.Appended);
    }

    private ProduceOutcome produce(int node, String... values) {
        return kit(node).produce(P, values);
    }

    @Test
    void aLeaderWithoutWritesBecomesAFollowerAgain() {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        assign(2, 2, NODES);
        await(
                "node 2 leads",
                () -> kit(2).broker
                        .replicas()
                        .replica(P)
                        .filter(r -> r.offsets().leaderEpoch() == 2)
                        .isPresent());
        assign(3, 3, NODES);
        awaitLeads(3);
        await("node 2 has caught up with the leader", () -> end(2) == end(3));
    }

    private long stable(int node) {
        return kit(node)
                .broker
                .replicas()
                .replica(P)
                .map(replica -> replica.offsets().lastStableOffset())
                .orElse(-1L);
    }

    private static ByteBuffer transactional(long nowMs) {
        BatchBuilder batch =
                new BatchBuilder(Compression.NONE, -1).producer(7, (short) 0, 0).transactional();
        batch.append(nowMs, null, Batches.bytes("a"), List.of());
        return batch.build(0, -1);
    }

    /** If this leader fails as well, the next one may lack the marker, and the transaction is open again. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aNewLeaderShowsATransactionOnceItsMarkerIsReplicated() {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        kit(1).broker
                .setTransactionAdmission(
                        (_, _) -> CompletableFuture.completedFuture(new TransactionAdmission.Response.Admitted(1)));
        ProduceService.ProduceOptions options = new ProduceService.ProduceOptions(
                Acks.ALL, 10_000, false, Optional.of(new ProduceService.Transaction("id", true)));
        kit(1).broker.produce().produce(P, transactional(kit(1).now()), options).join();
        produce(1, "after it");
        await(
                "node 2 knows the high watermark",
                () -> kit(2).broker
                                .replicas()
                                .replica(P)
                                .orElseThrow()
                                .offsets()
                                .highWatermark()
                        == 3);
        net.isolate(3);
        var _ = kit(1).broker.markers().write(P, 1, new TransactionMarkers.Marker(7, (short) 0, 1, true, 0), 10_000);
        await("node 2 has the marker", () -> end(2) == 4);
        assign(2, 2, NODES);
        await("node 2 leads", () -> find(2, new OffsetService.Query.Earliest()) instanceof Outcome.Ok);
        assertThat(stable(2), is(1L));
        net.heal();
        await("node 3 has the marker, too", () -> stable(2) == 4);
    }

    private Outcome<Log.TimestampedOffset> find(int node, OffsetService.Query query) {
        return kit(node).broker.offsets().find(P, query, FetchService.Isolation.READ_UNCOMMITTED, -1);
    }

    /** KIP-207: otherwise a client that reads up to the latest offset could miss records. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aNewLeaderReturnsNoLatestOffsetBeforeItKnowsTheHighWatermark() throws Exception {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        net.isolate(3);
        kit(1).send(P, Batches.of(kit(1).now(), "a"), Acks.LEADER).get(20, TimeUnit.SECONDS);
        await("node 2 has the records", () -> end(2) == 2);
        assign(2, 2, NODES);
        OffsetService.Query latest = new OffsetService.Query.Latest();
        await(
                "node 2 leads and waits for node 3",
                () -> find(2, new OffsetService.Query.Earliest()) instanceof Outcome.Ok);
        assertThat(((Outcome.Rejected<Log.TimestampedOffset>) find(2, latest)).fault(), is(Fault.LEADER_NOT_AVAILABLE));
        net.heal();
        await("node 3 has the records, too", () -> find(2, latest) instanceof Outcome.Ok);
        assertThat(((Outcome.Ok<Log.TimestampedOffset>) find(2, latest)).value().offset(), is(2L));
    }

    @Test
    void recordsAcknowledgedByAllAreOnAllReplicasAndANewLeaderContinues() {
        leadersFollowEachOther();
    }

    private void leadersFollowEachOther() {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        assertThat(produce(1, "a", "b"), instanceOf(ProduceOutcome.Appended.class));
        for (int node : NODES) {
            assertThat("acknowledged means on every in-sync replica", end(node), is(3L));
        }
        assign(2, 2, NODES);
        awaitLeads(2);
        produce(2, "c");
        assertThat(kit(2).values(P, 0), contains("probe", "a", "b", "probe", "c"));
        await("the former leader follows", () -> end(1) == 5);
        assertThat(((ProduceOutcome.Rejected) produce(1, "x")).fault(), is(Fault.NOT_LEADER));
        assign(3, 3, NODES);
        awaitLeads(3);
        assertThat(kit(3).values(P, 0), contains("probe", "a", "b", "probe", "c", "probe"));
    }

    @Test
    void pageCacheAcknowledgementsReplicateToo() {
        configs = Map.of("durability", "replicated");
        leadersFollowEachOther();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void nothingIsAcknowledgedWhileAnInSyncFollowerIsMissing() throws Exception {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        net.isolate(3);
        CompletableFuture<ProduceOutcome> waiting = kit(1).send(P, Batches.of(kit(1).now(), "a"), Acks.ALL);
        await("the other follower has the records", () -> end(2) == 2);
        assertThat(waiting.isDone(), is(false));
        images.put("t", TOPIC, new PartitionImage(0, NODES, List.of(1, 2), List.of(), 1, 1, 2), configs);
        assertThat(waiting.get(20, TimeUnit.SECONDS), instanceOf(ProduceOutcome.Appended.class));
        net.heal();
        await("the leader proposes the follower again", () -> proposed.contains(NODES));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aFormerLeaderTruncatesItsTailAndItsProducersGetAnError() throws Exception {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        produce(1, "kept");
        // the producer's timeout must not pass, and neither the second for which its truncated records may come back
        kit(1).timers.stop();
        net.isolate(1);
        CompletableFuture<ProduceOutcome> lost = kit(1).send(P, Batches.of(kit(1).now(), "lost 1", "lost 2"), Acks.ALL);
        assertThat(
                kit(1).send(P, Batches.of(kit(1).now(), "lost 3"), Acks.LEADER).get(20, TimeUnit.SECONDS),
                instanceOf(ProduceOutcome.Appended.class));
        assign(2, 2, List.of(2, 3));
        awaitLeads(2);
        produce(2, "new");
        assertThat("isolated, it cannot know", lost.isDone(), is(false));
        net.heal();
        assertThat(
                "it is truncated here, and no in-sync replica has it",
                ((ProduceOutcome.Rejected) lost.get(20, TimeUnit.SECONDS)).detail(),
                is(OrphanedAppend.GONE));
        kit(1).timers.resume();
        await("the former leader follows", () -> end(1) == 4);
        await("the leader proposes it", () -> proposed.contains(NODES));
        assign(1, 3, NODES);
        awaitLeads(1);
        assertThat(kit(1).values(P, 0), contains("probe", "kept", "probe", "new", "probe"));
    }

    /** Moves leadership from node 1 to 2. Node 3 is cut off, so that node 1 cannot acknowledge alone. */
    private CompletableFuture<ProduceOutcome> writerWaitsWhileTheLeadMoves() {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        net.isolate(3);
        CompletableFuture<ProduceOutcome> waiting = kit(1).send(P, Batches.of(kit(1).now(), "a"), Acks.ALL);
        await("the next leader has the records", () -> end(2) == 2);
        assign(2, 2, List.of(1, 2));
        return waiting;
    }

    @Test
    void pendingProducersAreAcknowledgedByTheNextLeader() throws Exception {
        CompletableFuture<ProduceOutcome> waiting = writerWaitsWhileTheLeadMoves();
        ProduceOutcome.Appended appended = (ProduceOutcome.Appended) waiting.get(20, TimeUnit.SECONDS);
        assertThat(appended.baseOffset(), is(1L));
        net.heal();
        assertThat(kit(2).values(P, 0), contains("probe", "a"));
    }

    @Test
    void aNodeThatShutsDownWaitsForPendingProducers() throws Exception {
        List<Boolean> leaving = new CopyOnWriteArrayList<>();
        images.onChange((_, after) -> after.topic(TOPIC)
                .filter(topic -> topic.partitions().getFirst().leader() == 2)
                .ifPresent(_ -> leaving.add(kit(1).broker.isHandingOver())));
        CompletableFuture<ProduceOutcome> waiting = writerWaitsWhileTheLeadMoves();
        assertThat("immediately", leaving, contains(true));
        await("no producer is waiting", () -> !kit(1).broker.isHandingOver());
        kit(1).broker.close().get(20, TimeUnit.SECONDS);
        assertThat(waiting.get(20, TimeUnit.SECONDS), instanceOf(ProduceOutcome.Appended.class));
        net.heal();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aFollowerBelowTheLeadersLogStartContinuesThere() {
        start();
        net.isolate(3);
        assign(1, 1, List.of(1, 2));
        awaitLeads(1);
        produce(1, "a", "b", "c");
        kit(1).broker.offsets().deleteRecords(P, 3).join();
        net.heal();
        await("the follower has the rest", () -> end(3) == 4);
        assign(3, 2, NODES);
        awaitLeads(3);
        assertThat("whole batches are read", kit(3).values(P, 3), contains("a", "b", "c", "probe"));
    }

    @Test
    void retriesAreRecognisedByTheNextLeader() {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        kit(1).produce(P, Batches.producer(9, 0, 0, kit(1).now(), "a"));
        assign(2, 2, NODES);
        awaitLeads(2);
        ProduceOutcome again = kit(2).produce(P, Batches.producer(9, 0, 0, kit(2).now(), "a"));
        assertThat(((ProduceOutcome.Appended) again).duplicate(), is(true));
        assertThat(
                kit(2).produce(P, Batches.producer(9, 0, 1, kit(2).now(), "b")),
                instanceOf(ProduceOutcome.Appended.class));
        assertThat(kit(2).values(P, 0), contains("probe", "a", "probe", "b"));
    }

    @Test
    void removedTopicIsRemovedFromFollowers() {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        images.remove("t");
        for (int node : NODES) {
            await(
                    "removed from " + node,
                    () -> kit(node).broker.replicas().replicas().isEmpty());
        }
    }

    @Test
    void invalidMessagesFromPeersAreRejected() throws Exception {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        Network stranger = net.of(9);
        for (byte[] bad : new byte[][] {{1, 2, 3}, {}, new byte[1000], {(byte) 0x80}}) {
            Throwable failure = null;
            try {
                stranger.call(1, Network.Call.REPLICA, bad, 5_000).get(20, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                failure = e.getCause();
            }
            assertThat(failure, instanceOf(Network.Rejected.class));
        }
        assertThat(produce(1, "a"), instanceOf(ProduceOutcome.Appended.class));
    }

    @Test
    void aLeaderThatCannotReadResignsAndFollows() {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        SimulatedDisk disk = Objects.requireNonNull(disks.get(1));
        disk.fail(SimulatedDisk.Operation.READ, ".log");
        kit(1).fetchOne(new FetchService.FetchPosition(P, 0, 1 << 20), 0, 0);
        await("it asks to be replaced", () -> proposed.contains(List.of(2, 3)));
        assign(2, 2, List.of(2, 3));
        awaitLeads(2);
        disk.heal();
        await("the former leader follows", () -> end(1) == end(2));
        await("the new leader proposes it", () -> proposed.contains(NODES));
    }

    private static boolean isStored(BrokerKit kit) {
        return kit.broker.replicas().replica(P).isPresent();
    }

    private static java.util.Set<TopicPartition> stored(BrokerKit kit) {
        return new DirectoryStore(kit.directory).stored();
    }

    @ParameterizedTest
    @ValueSource(strings = {"follower.replication.throttled.rate", "leader.replication.throttled.rate"})
    @Execution(ExecutionMode.CONCURRENT)
    void reassignmentsKeepTheRateLimitsOfBothSides(String limit) {
        images.configure(Map.of(limit, "1"));
        start();
        net.isolate(3);
        arriving(1, 1);
        awaitLeads(1);
        // from here on the replica lags: it is not proposed before the debt is paid
        net.heal();
        await("one fetch is made on credit", () -> end(3) > 0);
        long onCredit = end(3);
        for (int i = 0; i < 20; i++) {
            assertThat(produce(1, "more " + i), instanceOf(ProduceOutcome.Appended.class));
        }
        assertThat("in-sync replicas are not limited", end(2), is(end(1)));
        assertThat("the debt takes minutes", end(3), is(onCredit));
        images.configure(Map.of());
        await("without the limit, node 3 catches up", () -> end(3) == end(1));
    }

    /** Nodes 1 and 2 are in sync; a reassignment adds node 3. */
    private void arriving(int leader, int epoch) {
        images.put(
                "t",
                TOPIC,
                new PartitionImage(0, NODES, List.of(1, 2), List.of(), leader, epoch, epoch, List.of(3), List.of()),
                configs);
    }

    @Test
    void aLeaderThatIsReassignedLeavesNoFiles() {
        start();
        assign(1, 1, NODES);
        awaitLeads(1);
        images.put("t", TOPIC, new PartitionImage(0, List.of(2, 3), List.of(2, 3), List.of(), 2, 2, 2), configs);
        awaitLeads(2);
        await("the old leader has closed it", () -> !isStored(kit(1)));
        await("its files are deleted", () -> stored(kit(1)).isEmpty());
        assertThat(stored(kit(2)), is(java.util.Set.of(P)));
    }
}
