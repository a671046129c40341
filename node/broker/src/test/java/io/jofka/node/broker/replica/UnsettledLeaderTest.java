package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.sim.LocalNet;
import io.jofka.node.sim.SimulatedDisk;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A leader whose log ends above the high watermark that it knows, and whose in-sync follower, node 3, never fetches. */
final class UnsettledLeaderTest {
    private static final UUID TOPIC = new UUID(7, 7);
    private static final TopicPartition P = new TopicPartition(TOPIC, 0);
    private static final int LONG_MS = 60_000;

    private final TestImages images = new TestImages();
    private final LocalNet net = new LocalNet();
    private int partitionEpoch;

    @SuppressWarnings("NullAway.Init")
    private BrokerKit kit;

    @SuppressWarnings("NullAway.Init")
    private BrokerKit former;

    /** Node 1 takes over from node 2. It knows that the batches [a, b], [c] and [d, e] are committed, but not [f]. */
    private void lead(int highWatermarkWaitMs) {
        kit = start(1, BrokerKit.withHighWatermarkWait(highWatermarkWaitMs));
        former = start(2, BrokerConfig.defaults());
        assign(2, 1, List.of(1, 2));
        former.produce(P, "a", "b");
        former.produce(P, "c");
        former.produce(P, "d", "e");
        assign(2, 1, List.of(1, 2, 3));
        former.send(P, Batches.of(kit.now(), "f"), Acks.LEADER).join();
        await(() ->
                kit.broker.replicas().replica(P).orElseThrow().offsets().equals(new PartitionOffsets(0, 5, 5, 6, 1)));
        assign(1, 3, List.of(1, 3));
        await(() -> kit.broker.offsets().find(P, new Query.Earliest(), Isolation.READ_UNCOMMITTED, 3)
                instanceof Outcome.Ok);
    }

    private BrokerKit start(int node, BrokerConfig config) {
        return new BrokerKit(node, new SimulatedDisk(), images, config, net.of(node), (_, _, _, _, _, _) -> {});
    }

    private void assign(int leader, int epoch, List<Integer> isr) {
        images.put(
                "t",
                TOPIC,
                new PartitionImage(0, List.of(1, 2, 3), isr, List.of(), leader, epoch, ++partitionEpoch),
                Map.of("min.insync.replicas", "1"));
    }

    private void removeFollower() {
        assign(1, 3, List.of(1));
    }

    @AfterEach
    void close() {
        for (BrokerKit one : List.of(kit, former)) {
            assertThat(one.bugs, empty());
            one.close();
        }
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat("in time", System.nanoTime() < deadline);
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Starts a call on another thread, and returns when it waits for the partition. */
    private static <T> CompletableFuture<T> waiting(Supplier<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().start(() -> result.complete(call.get()));
        await(() -> result.isDone() || LockSupport.getBlocker(thread) instanceof FetchWaiter);
        assertThat("it waits", result.isDone(), is(false));
        return result.orTimeout(20, TimeUnit.SECONDS);
    }

    private FetchOutcome fetch(long offset, int waitMs) {
        return kit.fetchOne(new FetchPosition(P, offset, 1 << 20), waitMs > 0 ? 1 : 0, waitMs);
    }

    private static Fault fault(FetchOutcome outcome) {
        return ((FetchOutcome.Rejected) outcome).fault();
    }

    private static Fault fault(Outcome<?> result) {
        return ((Outcome.Rejected<?>) result).fault();
    }

    private static List<String> values(FetchOutcome outcome) {
        try (var slice = ((FetchOutcome.Data) outcome).slice()) {
            return Batches.values(slice.toBuffer());
        }
    }

    @Test
    void aFetchThatCannotWaitIsRejected() {
        lead(LONG_MS);
        for (long offset : List.of(0L, 5L, 99L)) {
            assertThat(fault(fetch(offset, 0)), is(Fault.LEADER_NOT_AVAILABLE));
        }
    }

    @Test
    void aFetchWaitsForTheHighWatermark() {
        lead(LONG_MS);
        CompletableFuture<FetchOutcome> fetch = waiting(() -> fetch(0, LONG_MS));
        removeFollower();
        assertThat(values(fetch.join()), contains("a", "b", "c", "d", "e", "f"));
    }

    @Test
    void aFetchStopsWaitingWhenTheLeaderIsReplaced() {
        lead(LONG_MS);
        CompletableFuture<FetchOutcome> fetch = waiting(() -> fetch(0, LONG_MS));
        assign(2, 4, List.of(1, 2));
        assertThat(fault(fetch.join()), is(Fault.NOT_LEADER));
    }

    @Test
    void afterTheWaitCommittedRecordsAreServedButNoReaderReachesTheEnd() {
        lead(300);
        FetchOutcome first = inTime(() -> fetch(0, LONG_MS));
        assertThat(((FetchOutcome.Data) first).slice().nextOffset(), is(3L));
        assertThat(values(first), contains("a", "b", "c"));
        for (long offset = 3; offset <= 6; offset++) {
            assertThat(fault(fetch(offset, 0)), is(Fault.NOT_ENOUGH_REPLICAS));
        }
        CompletableFuture<FetchOutcome> rest = waiting(() -> fetch(3, LONG_MS));
        removeFollower();
        assertThat(values(rest.join()), contains("d", "e", "f"));
    }

    private static <T> T inTime(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call)
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }

    @Test
    void lookupsOfTheEndAreRejectedEvenAfterTheWait() {
        lead(0);
        assertThat(fault(kit.broker.offsets().offsets(P, -1)), is(Fault.LEADER_NOT_AVAILABLE));
        removeFollower();
        await(() -> kit.broker.offsets().offsets(P, -1) instanceof Outcome.Ok);
        assertThat(kit.broker.offsets().offsets(P, -1), is(new Outcome.Ok<>(new PartitionOffsets(0, 6, 6, 6, 3))));
    }

    @Test
    void recordsAreDeletedOnlyBelowTheKnownHighWatermark() {
        lead(0);
        OffsetService offsets = kit.broker.offsets();
        assertThat(fault(offsets.deleteRecords(P, -1).join()), is(Fault.LEADER_NOT_AVAILABLE));
        assertThat(fault(offsets.deleteRecords(P, 6).join()), is(Fault.LEADER_NOT_AVAILABLE));
        var deleted = offsets.deleteRecords(P, 5);
        removeFollower();
        assertThat(deleted.join(), is(new Outcome.Ok<>(5L)));
    }

    @Test
    void aCoordinatorWaitsForTheHighWatermark() {
        lead(0);
        PartitionLeadership leadership = kit.broker.leadership(P).join().orElseThrow();
        CompletableFuture<Long> settled = waiting(() -> {
            leadership.awaitKnownHighWatermark();
            return leadership.offsets().highWatermark();
        });
        removeFollower();
        assertThat(settled.join(), is(6L));
    }
}
