package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.ControlRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedDisk.Operation;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.EpochEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A follower's next fetch is its acknowledgement, so it says nothing of what a power cut could still take. */
final class FollowerForceTest {
    private static final TopicPartition P = new TopicPartition(new UUID(9, 9), 0);
    private static final PartitionImage LED_BY_2 =
            new PartitionImage(0, List.of(1, 2), List.of(1, 2), List.of(), 2, 2, 2);

    private final BrokerKit kit = new BrokerKit();
    private final SimulatedClock clock = new SimulatedClock();
    private final List<Throwable> bugs = new ArrayList<>();
    private final LogStore store = new DirectoryStore(kit.directory);
    private final FollowerReplicas followers = TestFollowers.of(store, clock, Runnable::run, bugs);

    @AfterEach
    void close() {
        followers.close().join();
        assertThat(bugs, empty());
        kit.close();
    }

    private FollowerReplica follow(Map<String, String> configs) {
        followers.follow(P, LED_BY_2, PartitionSettings.of(TopicSettings.of(configs), 86_400_000L, true, 100));
        return Objects.requireNonNull(followers.get(P));
    }

    private static void append(FollowerReplica replica, String... values) {
        replica.append(replica.position().orElseThrow(), Batches.of(1, values), 0, 0, 0);
    }

    private static Log log(FollowerReplica replica) {
        return Objects.requireNonNull(replica.log());
    }

    @Test
    void whatIsNotForcedIsForcedBeforeItIsTold() {
        FollowerReplica replica = follow(Map.of("durability", "forced"));
        append(replica, "a", "b");
        CompletableFuture<Void> forces =
                ReplicaFetch.with(2, followers).startFlushes(store).orElseThrow();
        forces.join();
        assertThat(log(replica).flushedOffset(), is(2L));
        assertThat(ReplicaFetch.with(2, followers).startFlushes(store).isPresent(), is(false));
    }

    @Test
    void pageCacheIsEnoughWhereTheTopicSaysSo() {
        append(follow(Map.of("durability", "replicated")), "a");
        assertThat(ReplicaFetch.with(2, followers).startFlushes(store).isPresent(), is(false));
    }

    @Test
    void checkpointKeepsTheProducersOfWhatIsThere() {
        FollowerReplica replica = follow(Map.of("durability", "replicated"));
        append(replica, "a", "b");
        replica.followerLog().checkpoint();
        assertThat(log(replica).latestSnapshot().orElseThrow().offset(), is(2L));
        replica.diverged(replica.position().orElseThrow(), new EpochEnd(-1, 0), 0, false, false);
        assertThat(log(replica).latestSnapshot().isPresent(), is(false));
    }

    @Test
    void aDiskThatFailsAtTheEndLeavesNoLogOpen() {
        FollowerReplica replica = follow(Map.of("durability", "replicated"));
        append(replica, "a");
        kit.disk.fail(Operation.FORCE, "");
        followers.release(replica, () -> false, highWatermark -> {}).join();
        Log again = store.open(P, replica.followerLog().settings().log());
        assertThat(again.logEndOffset(), is(1L));
        again.close();
    }

    @Test
    void markerIsForcedEvenWhereThePageCacheIsEnough() {
        FollowerReplica replica = follow(Map.of("durability", "replicated"));
        replica.append(
                replica.position().orElseThrow(), Batches.transactional(7, (short) 0, 0, 1, List.of("a")), 0, 0, 0);
        assertThat(ReplicaFetch.with(2, followers).startFlushes(store).isPresent(), is(false));
        ControlRecord commit = new ControlRecord(ControlRecord.Outcome.COMMIT, 0);
        replica.append(replica.position().orElseThrow(), commit.toBatch(1, 0, 7, (short) 0, 1), 0, 0, 0);
        ReplicaFetch.with(2, followers).startFlushes(store).orElseThrow().join();
        assertThat(log(replica).flushedOffset(), is(2L));
    }
}
