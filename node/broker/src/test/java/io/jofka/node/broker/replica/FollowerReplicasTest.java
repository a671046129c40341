package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.partition.AppendResponse;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.storage.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What becomes of the appends of a former leader depends on when its follower learns of them. */
final class FollowerReplicasTest {
    private static final TopicPartition P = new TopicPartition(new UUID(9, 9), 0);
    private static final PartitionImage LED_BY_2 =
            new PartitionImage(0, List.of(1, 2), List.of(1, 2), List.of(), 2, 2, 2);
    private static final PartitionSettings SETTINGS =
            PartitionSettings.of(TopicSettings.of(Map.of()), 86_400_000L, true, 100);

    private final BrokerKit kit = new BrokerKit();
    private final SimulatedClock clock = new SimulatedClock();
    private final List<Throwable> bugs = new ArrayList<>();
    private final List<Runnable> opening = new ArrayList<>();
    private final LogStore store = new DirectoryStore(kit.directory);
    private final FollowerReplicas followers = TestFollowers.of(store, clock, opening::add, bugs);

    @AfterEach
    void close() {
        assertThat(bugs, empty());
        kit.close();
    }

    private OrphanedAppend append() {
        return new OrphanedAppend(
                new CompletableFuture<>(),
                new AppendResponse.Done(5, 7, 0, false),
                clock.nanos() + TimeUnit.MINUTES.toNanos(10),
                Runnable::run);
    }

    @Test
    void followerKnowsThemBeforeItsLogIsOpen() {
        OrphanedAppend append = append();
        followers.expect(P, List.of(append));
        followers.follow(P, LED_BY_2, SETTINGS);
        assertThat("not open yet, and they wait", followers.hasOrphanedAppends(), is(true));
        opening.forEach(Runnable::run);
        followers.forgetExpected(P);
        assertThat(append.future().isDone(), is(false));
        FollowerReplica replica = java.util.Objects.requireNonNull(followers.get(P));
        replica.close();
        assertThat(append.future().join(), instanceOf(ProduceOutcome.Unknown.class));
    }

    @Test
    void withoutAFollowerTheOutcomeIsUnknown() {
        OrphanedAppend append = append();
        followers.expect(P, List.of(append));
        followers.forgetExpected(P);
        assertThat(append.future().join(), instanceOf(ProduceOutcome.Unknown.class));
    }

    /** Its log may have been cut, and filled with other records, since. */
    @Test
    void anOpenFollowerTakesNoneOver() {
        followers.follow(P, LED_BY_2, SETTINGS);
        opening.forEach(Runnable::run);
        FollowerReplica replica = java.util.Objects.requireNonNull(followers.get(P));
        OrphanedAppend append = append();
        replica.adopt(List.of(append));
        assertThat(append.future().join(), instanceOf(ProduceOutcome.Unknown.class));
        replica.close();
    }

    /** Or whoever compares replicas would compare the leader with itself. */
    @Test
    void whatAFollowerHasCanBeReadFromIt() {
        followers.follow(P, LED_BY_2, SETTINGS);
        opening.forEach(Runnable::run);
        FollowerReplica replica = java.util.Objects.requireNonNull(followers.get(P));
        replica.append(replica.position().orElseThrow(), Batches.of(1_000, "a", "b"), 0, 2, 0);
        List<FetchService.FetchOutcome> outcomes = Stream.of(0, 3)
                .map(offset -> ReplicaReads.readLocalReplica(
                        new FetchService.FetchPosition(P, offset, 1_000), replica, 1_000, true))
                .toList();
        try (LogSlice slice = ((FetchService.FetchOutcome.Data) outcomes.getFirst()).slice()) {
            assertThat(Batches.values(slice.toBuffer()), contains("a", "b"));
        }
        assertThat(((FetchService.FetchOutcome.Rejected) outcomes.getLast()).fault(), is(Fault.OFFSET_OUT_OF_RANGE));
        replica.close();
    }

    /** Kafka's tools ask every replica, not only the leader. */
    @Test
    void aFollowerKnowsTheProducersOfWhatItHas() {
        followers.follow(P, LED_BY_2, SETTINGS);
        opening.forEach(Runnable::run);
        FollowerReplica replica = java.util.Objects.requireNonNull(followers.get(P));
        assertThat(replica.followerLog().producers(), empty());
        replica.append(replica.position().orElseThrow(), Batches.producer(77, 3, 0, 1_000, "a", "b"), 0, 0, 0);
        assertThat(
                replica.followerLog().producers().stream()
                        .map(one -> one.producerId() + " " + one.epoch() + " " + one.lastSequence())
                        .toList(),
                contains("77 3 1"));
        replica.close();
    }

    /** While a replica is being closed to lead, the next image asks for the same. */
    @Test
    void aReplicaIsReleasedOnce() {
        followers.follow(P, LED_BY_2, SETTINGS);
        opening.removeFirst().run();
        FollowerReplica replica = java.util.Objects.requireNonNull(followers.get(P));
        List<String> told = new ArrayList<>();
        var first = followers.release(replica, () -> false, highWatermark -> told.add("first"));
        var second = followers.release(replica, () -> false, highWatermark -> told.add("second"));
        assertThat(opening, hasSize(1));
        assertThat(second.isDone(), is(false));
        opening.removeFirst().run();
        assertThat(told, contains("first"));
        assertThat(first.isDone() && second.isDone(), is(true));
    }
}
