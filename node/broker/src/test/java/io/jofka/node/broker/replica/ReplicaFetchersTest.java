package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.batch.BatchFields;
import io.jofka.node.broker.replica.proto.ReplicaFetchRequest;
import io.jofka.node.broker.replica.proto.ReplicaFetchResponse;
import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.broker.replica.proto.ReplicaPosition;
import io.jofka.node.common.Network;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.storage.Log;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which partitions a node fetches from its leader, which the test simulates. */
final class ReplicaFetchersTest {
    private static final UUID TOPIC = new UUID(9, 9);
    private static final int PARTITIONS = 150;
    private static final PartitionSettings SETTINGS =
            PartitionSettings.of(TopicSettings.of(Map.of("durability", "replicated")), 86_400_000L, true, 100);

    private final BrokerKit kit = new BrokerKit();
    private final SimulatedClock clock = new SimulatedClock();
    private final List<Throwable> bugs = new CopyOnWriteArrayList<>();
    private final List<List<ReplicaPosition>> requested = new CopyOnWriteArrayList<>();
    private final List<Integer> waits = new CopyOnWriteArrayList<>();
    private final LogStore store = new DirectoryStore(kit.directory);
    private final FollowerReplicas followers = TestFollowers.of(store, clock, Runnable::run, bugs);
    private final ReplicaFetchers fetchers =
            new ReplicaFetchers(new UUID(1, 1), followers, withHeldFlushes(store), new Leader(), clock, 10_000);
    private volatile int partitionWithRecords = -1;
    private volatile int records = 1;
    private final CompletableFuture<Boolean> diskIsDone = new CompletableFuture<>();
    private final List<Thread> senders = new CopyOnWriteArrayList<>();

    /** The real store, whose flushes complete only after {@link #diskIsDone}. */
    private LogStore withHeldFlushes(LogStore real) {
        return (LogStore) Proxy.newProxyInstance(
                LogStore.class.getClassLoader(),
                new Class<?>[] {LogStore.class},
                (_, method, arguments) -> method.getName().equals("flushSoon")
                        ? diskIsDone.thenCompose(_ -> real.flushSoon((Log) arguments[0]))
                        : method.invoke(real, arguments));
    }

    /** Has records in one partition, and sends one at a time. */
    private final class Leader implements Network {
        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            senders.add(Thread.currentThread());
            return CompletableFuture.supplyAsync(
                    () -> response(request), CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS));
        }

        private byte[] response(byte[] request) {
            ReplicaFetchResponse.Builder response = ReplicaFetchResponse.newBuilder();
            try {
                ReplicaFetchRequest parsed = ReplicaFetchRequest.parseFrom(request);
                waits.add(parsed.getMaxWaitMs());
                List<ReplicaPosition> positions = parsed.getPositionsList();
                requested.add(positions);
                for (ReplicaPosition position : positions) {
                    boolean hasRecords =
                            position.getPartition() == partitionWithRecords && position.getOffset() < records;
                    response.addParts(ReplicaFetchResult.newBuilder()
                            .setBatches(hasRecords ? batchAt(position.getOffset()) : ByteString.EMPTY));
                }
            } catch (InvalidProtocolBufferException e) {
                bugs.add(e);
            }
            return response.build().toByteArray();
        }

        @Override
        public void serve(Call call, Handler handler) {
            throw new IllegalStateException("only sends requests");
        }
    }

    @AfterEach
    void close() {
        fetchers.stop();
        followers.close().join();
        assertThat(bugs, empty());
        kit.close();
    }

    private static ByteString batchAt(long offset) {
        ByteBuffer batch = Batches.of(1, "v");
        BatchFields.setBaseOffset(batch, batch.position(), offset);
        return ByteString.copyFrom(batch);
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat("in time: " + what, System.nanoTime() - deadline < 0, is(true));
            LockSupport.parkNanos(1_000_000);
        }
    }

    private void follow(int partitions) {
        follow(partitions, SETTINGS);
    }

    private void follow(int partitions, PartitionSettings settings) {
        followers.onMoreToFetch(fetchers::changed);
        for (int i = 0; i < partitions; i++) {
            followers.follow(
                    new TopicPartition(TOPIC, i),
                    new PartitionImage(i, List.of(2, 1), List.of(2, 1), List.of(), 2, 1, 1),
                    settings);
        }
    }

    @Test
    void theThreadThatCompletesTheFlushSendsTheAcknowledgement() {
        follow(1, PartitionSettings.of(TopicSettings.of(Map.of("durability", "forced")), 86_400_000L, true, 100));
        await("the partition is fetched", () -> requested.size() > 1);
        partitionWithRecords = 0;
        await("the follower waits for its flush", () -> diskIsDone.getNumberOfDependents() > 0);
        Thread fetcher = senders.getLast();
        await("the fetcher sleeps", () -> fetcher.getState() == Thread.State.WAITING);
        assertThat(hasAcknowledged(), is(false));
        int before = senders.size();
        diskIsDone.complete(true);
        await("the record is acknowledged", this::hasAcknowledged);
        assertThat(senders.get(before), is(not(fetcher)));
    }

    private boolean hasAcknowledged() {
        return requested.stream().anyMatch(round -> round.getFirst().getOffset() == 1);
    }

    @Test
    void followerAsksLessOftenWhileNothingChanges() {
        follow(1);
        await("an idle follower lets the leader wait for longer", () -> waits.contains(1_500));
        assertThat(waits.getFirst(), is(500));
        int before = waits.size();
        partitionWithRecords = 0;
        await("after new records it soon asks for the high watermark", () -> waits.lastIndexOf(500) >= before);
    }

    @Test
    void partitionsWithNewRecordsAreFetchedMoreOftenThanIdleOnes() {
        follow(PARTITIONS);
        await("all are in one request", () -> requested.stream().anyMatch(round -> round.size() == PARTITIONS));
        clock.advanceMs(10_000);
        partitionWithRecords = 7;
        await(
                "the partition with new records is fetched alone",
                () -> new ArrayList<>(requested)
                        .stream()
                                .anyMatch(round -> round.size() == 1
                                        && round.getFirst().getPartition() == 7
                                        && round.getFirst().getOffset() == 1));
    }

    @Test
    void underLoadEvenAFewIdlePartitionsAreFetchedSeparately() {
        follow(5);
        await("all are in one request", () -> hasRequested(List.of(0, 1, 2, 3, 4)));
        requested.clear();
        clock.advanceMs(10_000);
        records = Integer.MAX_VALUE;
        partitionWithRecords = 3;
        await("the idle partitions have a request of their own", () -> hasRequested(List.of(0, 1, 2, 4)));
        await("the partition under load is fetched alone", () -> hasRequested(List.of(3)));
    }

    private boolean hasRequested(List<Integer> partitions) {
        return requested.stream()
                .map(round -> round.stream()
                        .map(ReplicaPosition::getPartition)
                        .sorted()
                        .toList())
                .anyMatch(partitions::equals);
    }
}
