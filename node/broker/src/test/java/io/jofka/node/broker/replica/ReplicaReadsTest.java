package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.replica.proto.ReplicaFetchRequest;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.storage.LogSlice;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Node 1 leads and node 2 follows. The clock stands still, so a fetch that waits ends only if it is woken. */
@Timeout(60)
final class ReplicaReadsTest {
    private static final UUID ID = new UUID(9, 9);
    private static final TopicPartition P = new TopicPartition(ID, 0);
    private static final PartitionImage IMAGE = new PartitionImage(0, List.of(1, 2), List.of(1, 2), List.of(), 1, 0, 1);
    private static final PartitionSettings SETTINGS =
            PartitionSettings.of(TopicSettings.of(Map.of("durability", "replicated")), 86_400_000L, true, 100);

    private final SimulatedClock clock = new SimulatedClock();
    private final List<Throwable> bugs = new ArrayList<>();
    private final TestImages images = new TestImages();
    private final ServedCall calls = new ServedCall();
    private final Node one = new Node(1);
    private final Node two = new Node(2);
    private final LeaderReplica leader =
            one.opener.open(P, one.store.open(P, SETTINGS.log()), IMAGE, SETTINGS, PreviousRole.NONE);

    private final class Node implements PartitionLookup {
        final BrokerKit kit = new BrokerKit();
        final LogStore store = new DirectoryStore(kit.directory);
        final BrokerContext context = TestFollowers.context(store, clock, bugs);
        final BrokerMetrics metrics = new BrokerMetrics(new SimpleMeterRegistry());
        final int id;
        final LeaderOpener opener;
        final FollowerReplicas followers;

        Node(int id) {
            this.id = id;
            opener = new LeaderOpener(id, context, (_, _) -> false);
            followers = new FollowerReplicas(store, opener, Runnable::run, (_, _, _) -> {}, bugs::add);
        }

        @Override
        public Found find(TopicPartition partition) {
            return id == 1 ? new Found.Here(leader) : new Found.NotHere(Fault.NOT_LEADER, "");
        }

        void rack(String rack) {
            images.put(new NodeImage(id, ID, true, true, false, rack, Map.of(), List.of()));
        }

        String read(long offset) {
            return read(offset, 0);
        }

        /** What a consumer in the rack of node 2 gets. */
        String read(long offset, int waitMs) {
            var reads = new ReplicaReads(
                    id,
                    new LocalFetchService(this, context, metrics, MemoryBudget.ofHeap()),
                    this,
                    followers,
                    images,
                    clock,
                    metrics);
            var request = new FetchRequest(
                    List.of(new FetchPosition(P, offset, 1_000)), 1, 1_000, waitMs, Isolation.READ_COMMITTED);
            FetchOutcome outcome =
                    reads.fetchRackAware(request, node -> node == 2).getFirst();
            if (outcome instanceof FetchOutcome.Rejected rejected) {
                return rejected.readReplica() < 0 ? rejected.fault().name() : "go to " + rejected.readReplica();
            }
            try (LogSlice slice = ((FetchOutcome.Data) outcome).slice()) {
                return String.join("", Batches.values(slice.toBuffer()));
            }
        }
    }

    @BeforeEach
    void replicateTwoRecords() throws Exception {
        images.put("t", ID, IMAGE, Map.of());
        one.rack("a");
        two.rack("b");
        new FollowerFetchHandler(one, images, one.context).serve(calls);
        two.followers.follow(P, IMAGE, SETTINGS);
        append("x");
        append("y");
        replicate();
    }

    @AfterEach
    void close() {
        leader.close(Fault.SHUTTING_DOWN, "over").join();
        two.followers.close().join();
        one.kit.close();
        two.kit.close();
        assertThat(bugs, empty());
    }

    private void append(String value) {
        ByteBuffer batch = Batches.of(1, value);
        leader.append(batch, List.of(BatchHeader.read(batch, 0)), LeaderEvent.Ack.LEADER, Long.MAX_VALUE)
                .join();
    }

    private void replicate() throws InvalidProtocolBufferException {
        for (int i = 0; i < 3; i++) {
            round(0);
        }
    }

    private void round(int waitMs) throws InvalidProtocolBufferException {
        ReplicaFetch fetch = ReplicaFetch.with(1, two.followers);
        fetch.applyResponse(
                        calls.handler()
                                .handle(2, fetch.request(ID, waitMs, true))
                                .join(),
                        two.store)
                .flushed()
                .join();
    }

    @Test
    void aNewHighWatermarkReachesTheFollowerAndItsWaitingConsumerAtOnce() throws Exception {
        assertThat(one.read(2), is("go to 2"));
        append("z");
        round(0);
        assertThat("not committed", two.read(2), is(""));
        var waiting = CompletableFuture.supplyAsync(() -> two.read(2, 30_000), Thread::startVirtualThread);
        while (two.metrics.fetchWaits.sum() == 0 && !waiting.isDone()) {
            Thread.onSpinWait();
        }
        round(10_000);
        assertThat(waiting.get(20, TimeUnit.SECONDS), is("z"));
    }

    @Test
    void offsetsThatOnlyTheLeaderHasAreNeverRedirectedInBothDirections() throws Exception {
        Objects.requireNonNull(Objects.requireNonNull(two.followers.get(P)).log())
                .advanceStart(1);
        assertThat(
                "forwarded until the leader knows",
                List.of(one.read(0), two.read(0)),
                contains("go to 2", "NOT_LEADER"));
        round(0);
        assertThat(List.of(one.read(0), two.read(0)), contains("xy", "go to 1"));
        assertThat(List.of(one.read(1), two.read(1)), contains("go to 2", "y"));
    }

    @Test
    void onlyTheLeaderResetsAConsumer() {
        assertThat(List.of(one.read(3), two.read(3)), contains("OFFSET_OUT_OF_RANGE", "NOT_LEADER"));
    }

    @Test
    void aFollowerThatIsCutOffReturnsConsumersAfterTheLeaderHasStoppedSendingThem() throws Exception {
        clock.advanceMs(2_500);
        assertThat(List.of(one.read(0), two.read(0)), contains("xy", "xy"));
        clock.advanceMs(500);
        assertThat(List.of(one.read(0), two.read(0)), contains("xy", "go to 1"));
        replicate();
        assertThat(List.of(one.read(0), two.read(0)), contains("go to 2", "xy"));
    }

    @Test
    void aFollowerThatIsOutOfSyncServesNobody() throws Exception {
        images.put("t", ID, new PartitionImage(0, List.of(1, 2), List.of(1), List.of(), 1, 0, 2), Map.of());
        round(0);
        assertThat(List.of(one.read(0), two.read(0)), contains("xy", "go to 1"));
    }

    /** The messages are then those of versions without follower reads. */
    @Test
    void withoutRacksNothingIsAnnouncedOrRedirected() throws Exception {
        one.rack("");
        two.rack("");
        replicate();
        byte[] request = ReplicaFetch.with(1, two.followers).request(ID, 0, true);
        assertThat(ReplicaFetchRequest.parseFrom(request).getPositions(0).hasReadable(), is(false));
        assertThat(List.of(one.read(0), two.read(0)), contains("xy", "go to 1"));
    }
}
