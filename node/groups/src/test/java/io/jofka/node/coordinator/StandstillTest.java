package io.jofka.node.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.ClusterGroupTopics;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.coordinator.GroupKind;
import io.jofka.node.groups.coordinator.MemoryLog;
import io.jofka.node.groups.coordinator.MovingLead;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.sim.AdvancingClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process that stands still for a while, a coordinator that fails, and a log that takes nothing. */
@Timeout(20)
final class StandstillTest {
    private static final int SESSION_MS = 1_000;

    /** Keeps the loop's thread from going on. */
    private record Gate(CountDownLatch reached, CountDownLatch open) {}

    private final MemoryLog log = new MemoryLog();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile Gate gate = new Gate(new CountDownLatch(0), new CountDownLatch(0));
    private final ClusterTopics topics =
            new ClusterGroupTopics(image(), CoordinatorConfig.defaults().configs());
    private final AdvancingClock clock = new AdvancingClock();
    private final ShardCoordinator<GroupRequest<?>, GroupRecord> loop = new ShardCoordinator<>(
            0,
            new GroupKind(new CoordinatorConfig(
                    1,
                    100,
                    new GroupSettings(1_000, 60_000, SESSION_MS, 100, 100, 500, 100, 24 * 3_600_000L, 600_000, 100),
                    CoordinatorConfig.defaults().configs())),
            this::lead,
            this::topics,
            clock,
            new CoordinatorMetrics(new SimpleMeterRegistry(), "test", "topic"));

    private static ClusterImage image() {
        return new MovingLead(1).current();
    }

    private Optional<ShardLog<GroupRecord>> lead() {
        fail();
        return Optional.of(log);
    }

    private ClusterTopics topics() {
        gate.reached().countDown();
        try {
            gate.open().await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        fail();
        return topics;
    }

    private void fail() {
        if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new StackOverflowError("on purpose");
        }
    }

    @AfterEach
    void close() {
        loop.close();
    }

    private CompletableFuture<Outcome<?>> ask(GroupRequest<?> request) {
        PendingRequest<GroupRequest<?>> pending = new PendingRequest<>(request, new CompletableFuture<>());
        loop.submit(pending);
        return pending.response();
    }

    private static ConsumerHeartbeat heartbeat(int epoch) {
        return new ConsumerHeartbeat(
                "g",
                "m",
                epoch,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalInt.empty(),
                Optional.of(List.of("orders")),
                Optional.empty(),
                Optional.empty(),
                Optional.of(PartitionSet.NONE),
                0,
                new Client("c", "h"));
    }

    private static CommitOffsets commit(long offset) {
        NewOffset one = new NewOffset(new TopicPartition(MovingLead.ORDERS, 0), offset, OptionalInt.empty(), "");
        return new CommitOffsets("app", "", -1, Optional.empty(), List.of(one), false);
    }

    private static FetchOffsets fetch() {
        return new FetchOffsets("app", Optional.empty(), -1, Optional.empty());
    }

    private static long offset(Outcome<?> outcome) {
        return ((GroupResponse.Offsets) ((Outcome.Ok<?>) outcome).value())
                .offsets()
                .getFirst()
                .offset()
                .offset();
    }

    @Test
    void aHeartbeatThatWaitsIsHeardBeforeSessionsEnd() throws Exception {
        log.commitsAtOnce = true;
        loop.start();
        assertThat(ask(heartbeat(0)).get(), instanceOf(Outcome.Ok.class));
        Gate still = new Gate(new CountDownLatch(1), new CountDownLatch(1));
        gate = still;
        loop.wake();
        still.reached().await();
        CompletableFuture<Outcome<?>> waits = ask(heartbeat(1));
        clock.advance(Duration.ofSeconds(46));
        still.open().countDown();
        assertThat(waits.get(), instanceOf(Outcome.Ok.class));
    }

    @Test
    void anyFaultBeginsTheShardAnewAlsoOneOfItsBeginning() throws Exception {
        log.commitsAtOnce = true;
        failures.set(3);
        loop.start();
        assertThat(ask(commit(5)).get(), instanceOf(Outcome.Ok.class));
        failures.set(1);
        loop.wake();
        Outcome<?> outcome = ask(fetch()).get();
        if (outcome instanceof Outcome.Rejected<?>(Fault fault, String _, String _)) {
            assertThat(fault, is(Fault.OUTCOME_UNKNOWN));
            outcome = ask(fetch()).get();
        }
        assertThat(offset(outcome), is(5L));
    }

    @Test
    void offsetsAreToldWhileTheLogTakesNothing() throws Exception {
        log.commitsAtOnce = true;
        loop.start();
        assertThat(ask(commit(5)).get(), instanceOf(Outcome.Ok.class));
        log.commitsAtOnce = false;
        log.settled = new CountDownLatch(1);
        CompletableFuture<Outcome<?>> unfinished = ask(commit(6));
        MemoryLog.Append append = log.appends.poll(10, TimeUnit.SECONDS);
        log.stored.removeLast();
        java.util.Objects.requireNonNull(append).fail();
        assertThat(((Outcome.Rejected<?>) unfinished.get()).fault(), is(Fault.OUTCOME_UNKNOWN));
        CompletableFuture<Outcome<?>> later = ask(commit(7));
        assertThat(offset(ask(fetch()).get()), is(5L));
        assertThat(later.isDone(), is(false));
        log.commitsAtOnce = true;
        log.settled.countDown();
        assertThat(later.get(), instanceOf(Outcome.Ok.class));
        assertThat(offset(ask(fetch()).get()), is(7L));
    }
}
