package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import com.google.protobuf.ByteString;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.RemoteReads;
import io.jofka.node.broker.forward.ClusterServices;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Retention;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.Log.TimestampedOffset;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.MemorySlice;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three partitions have uploaded offset 0, and only the last still has it locally. Node 1 leads, node 2 forwards. */
final class RemoteFetchTest {
    private static final RemoteLog POINTER = new RemoteLog("", 0, 1, new RemoteLog.ManifestRef(1, "m", 0, 1, 1));
    private static final LogSlice REMOTE = new MemorySlice(List.of(Batches.of(0, "remote")), 0, 1, () -> {});

    private final BrokerKit kit = new BrokerKit();
    private final UUID topic = kit.images.create("t", 3, Map.of());
    private final Store store = new Store();

    /** Every read shares one load; nothing else is ever answered. */
    private static final class Store implements RemoteReads {
        final CompletableFuture<LogSlice> load = new CompletableFuture<>();
        final Set<String> directories = ConcurrentHashMap.newKeySet();
        final AtomicInteger readsUntilLoaded = new AtomicInteger(Integer.MAX_VALUE);

        @Override
        public CompletableFuture<RemoteReads.Batches> read(
                RemoteLog log, long offset, int maxBytes, boolean atLeastOne) {
            directories.add(log.directory());
            if (readsUntilLoaded.decrementAndGet() == 0) {
                var _ = load.completeAsync(() -> REMOTE);
            }
            return load.thenApply(slice -> new RemoteReads.Batches(slice, List.of()));
        }

        @Override
        public CompletableFuture<Optional<TimestampedOffset>> findByTimestamp(RemoteLog log, long timestampMs) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Optional<TimestampedOffset>> maxTimestamp(RemoteLog log) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Long> firstRetained(RemoteLog log, Retention limits, long nowMs, long pendingBytes) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<NavigableMap<Integer, Long>> epochs(RemoteLog log) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Optional<StateSnapshot>> producers(RemoteLog log) {
            return new CompletableFuture<>();
        }
    }

    private record Link(Map<Call, Handler> leader) implements Network {
        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            return Objects.requireNonNull(leader.get(call)).handle(2, request);
        }

        @Override
        public void serve(Call call, Handler handler) {
            leader.putIfAbsent(call, handler);
        }
    }

    @BeforeEach
    void upload() {
        kit.broker.setRemoteStorage(store, _ -> new CompletableFuture<>());
        for (int partition = 0; partition < 3; partition++) {
            kit.produce(new TopicPartition(topic, partition), "first");
            kit.produce(new TopicPartition(topic, partition), "second");
        }
        kit.images.putTable(
                TierTables.STATE,
                Map.of(
                        TierTables.GENERATION,
                        ByteString.copyFromUtf8("g"),
                        TierTables.TOPIC + topic,
                        ByteString.copyFromUtf8("1")));
        kit.images.putTable(
                TierTables.POINTERS, Map.of("1/0", POINTER.encode(), "1/1", POINTER.encode(), "1/2", POINTER.encode()));
        log(0).advanceStart(1);
        log(1).advanceStart(1);
    }

    @AfterEach
    void stop() {
        kit.close();
    }

    private Log log(int partition) {
        return kit.broker.tieredLeaders().stream()
                .filter(leader -> leader.partition().partition() == partition)
                .findAny()
                .orElseThrow()
                .log();
    }

    private PartitionServices node(int id) {
        Link link = new Link(new ConcurrentHashMap<>());
        var _ = ClusterServices.of(BrokerKit.NODE, kit.images, kit.broker.services(), link, kit.clock());
        return ClusterServices.of(id, kit.images, kit.broker.services(), link, kit.clock());
    }

    private FetchRequest request(int waitMs, int... partitions) {
        List<FetchPosition> positions = IntStream.of(partitions)
                .mapToObj(partition -> new FetchPosition(new TopicPartition(topic, partition), 0, 1_000))
                .toList();
        return new FetchRequest(positions, Math.min(1, waitMs), 10_000, waitMs, Isolation.READ_COMMITTED);
    }

    private static List<String> shown(List<FetchOutcome> outcomes) {
        List<String> shown = outcomes.stream()
                .map(outcome -> switch (outcome) {
                    case FetchOutcome.Data data ->
                        String.join(" ", Batches.values(data.slice().toBuffer()));
                    case FetchOutcome.Rejected rejected ->
                        rejected.isLoading() ? "loading" : rejected.fault().name();
                    case FetchOutcome.Diverged _ -> "diverged";
                })
                .toList();
        FetchOutcome.close(outcomes);
        return shown;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void allRemotePartitionsOfAFetchLoadAtOnceAndOutliveItsTimeout(int id) {
        assertThat(shown(node(id).fetch().fetch(request(20, 0, 1))), contains("loading", "loading"));
        assertThat(store.directories.size(), is(2));
        assertThat(store.load.complete(REMOTE), is(true));
        assertThat(shown(node(id).fetch().fetch(request(0, 0, 1))), contains("remote", "remote"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aReaderWithoutAWaitTimeStillGetsRemoteRecords(int id) {
        store.readsUntilLoaded.set(1 + id);
        assertThat(shown(node(id).fetch().fetchLoaded(request(0, 0))), contains("remote"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void localPartitionsDoNotWaitForTheStore(int id) {
        assertThat(shown(node(id).fetch().fetchLoaded(request(60_000, 0, 2))), contains("", "first second"));
        store.load.completeExceptionally(new IOException("down"));
        assertThat(
                shown(node(id).fetch().fetchLoaded(request(60_000, 0, 2))),
                contains("REMOTE_UNAVAILABLE", "first second"));
        assertThat(Integer.MAX_VALUE - store.readsUntilLoaded.get(), is(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFailureIsReportedOnlyAfterAWaitAndAnotherAttempt(int id) {
        store.load.completeExceptionally(new IOException("down"));
        assertThat(shown(node(id).fetch().fetch(request(60_000, 0))), contains("REMOTE_UNAVAILABLE"));
        assertThat(
                Integer.MAX_VALUE - store.readsUntilLoaded.get(),
                both(greaterThan(1)).and(lessThan(6)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theEndsOfBothPartsAreKnownWhileTheStoreHangs(int id) {
        Map.<Query, TimestampedOffset>of(
                        new Query.Earliest(),
                        new TimestampedOffset(0, -1, -1),
                        new Query.Latest(),
                        new TimestampedOffset(2, -1, 1),
                        Query.Tiered.EARLIEST_LOCAL,
                        new TimestampedOffset(1, -1, 1),
                        Query.Tiered.LATEST_REMOTE,
                        new TimestampedOffset(0, -1, 1),
                        Query.Tiered.EARLIEST_PENDING,
                        new TimestampedOffset(1, -1, 1))
                .forEach((query, expected) -> assertThat(
                        node(id).offsets().find(new TopicPartition(topic, 0), query, Isolation.READ_COMMITTED, -1),
                        is(new Outcome.Ok<>(expected))));
    }

    @Test
    void aReadThatLocalRetentionOvertakesGoesToTheStore() {
        store.load.complete(REMOTE);
        Log log = log(2);
        Thread reader = Thread.currentThread();
        kit.disk.besides(() -> {
            if (reader.equals(Thread.currentThread()) && log.logStartOffset() == 0) {
                log.advanceStart(1);
            }
        });
        assertThat(shown(kit.broker.fetch().fetch(request(0, 2))), contains("remote"));
    }

    @Test
    void aGapAtTheEndOfTheRemotePartLeadsToTheLocalLog() {
        store.load.complete(LogSlice.empty(1));
        assertThat(shown(kit.broker.fetch().fetch(request(0, 0))), contains("second"));
    }

    @Test
    void smallBatchesUseTheReserveAndThenWaitForUnsentResponses() {
        store.load.complete(REMOTE);
        long roomForOne = 8L * REMOTE.sizeBytes() - RemoteFetch.RESERVE_BYTES;
        MemoryBudget.Account free = MemoryBudget.ofHeap().account(MemoryBudget.Part.REMOTE_RESPONSES);
        free.add(free.available() - roomForOne);
        Supplier<FetchOutcome> read = () -> new RemoteFetch(free)
                .read(
                        new RemotePart(store, POINTER),
                        0,
                        1,
                        1,
                        true,
                        Isolation.READ_COMMITTED,
                        PartitionOffsets.UNKNOWN);
        FetchOutcome first = read.get();
        assertThat(shown(List.of(first, first, read.get())), contains("remote", "remote", "loading"));
        assertThat(free.available(), is(roomForOne));
    }
}
