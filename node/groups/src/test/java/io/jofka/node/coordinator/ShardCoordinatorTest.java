package io.jofka.node.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.ClusterGroupTopics;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.coordinator.GroupKind;
import io.jofka.node.groups.coordinator.MemoryLog;
import io.jofka.node.groups.coordinator.MovingLead;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
final class ShardCoordinatorTest {
    private static final ClusterTopics TOPICS = new ClusterGroupTopics(
            new MovingLead(1).current(), CoordinatorConfig.defaults().configs());

    private final MemoryLog log = new MemoryLog();
    private final CompletableFuture<Optional<ShardLog<GroupRecord>>> led = new CompletableFuture<>();
    private final ShardCoordinator<GroupRequest<?>, GroupRecord> loop = new ShardCoordinator<>(
                    0,
                    new GroupKind(CoordinatorConfig.defaults()),
                    led::join,
                    () -> TOPICS,
                    new SystemClock(),
                    new CoordinatorMetrics(new SimpleMeterRegistry(), "test", "topic"))
            .start();

    @AfterEach
    void close() {
        loop.close();
    }

    private CompletableFuture<Outcome<?>> ask(GroupRequest<?> request) {
        PendingRequest<GroupRequest<?>> pending = new PendingRequest<>(request, new CompletableFuture<>());
        loop.submit(pending);
        return pending.response();
    }

    private static CommitOffsets commit(int partition, long offset) {
        NewOffset one =
                new NewOffset(new TopicPartition(MovingLead.ORDERS, partition), offset, OptionalInt.empty(), "");
        return new CommitOffsets("g", "", -1, Optional.empty(), List.of(one), false);
    }

    private static FetchOffsets fetch() {
        return new FetchOffsets("g", Optional.empty(), -1, Optional.empty());
    }

    private static List<Long> offsets(Outcome<?> outcome) {
        return ((GroupResponse.Offsets) ((Outcome.Ok<?>) outcome).value())
                .offsets().stream().map(one -> one.offset().offset()).sorted().toList();
    }

    private MemoryLog.Append nextAppend() throws InterruptedException {
        return Objects.requireNonNull(log.appends.poll(10, TimeUnit.SECONDS), "an append in time");
    }

    @Test
    void answersWhenTheRecordsAreCommittedAndReadsDoNotOvertakeThem() throws Exception {
        led.complete(Optional.of(log));
        CompletableFuture<Outcome<?>> commit = ask(commit(0, 5));
        MemoryLog.Append append = nextAppend();
        CompletableFuture<Outcome<?>> fetch = ask(fetch());
        assertThat("nothing was told yet", commit.isDone() || fetch.isDone(), is(false));
        append.commit();
        assertThat(commit.get(), instanceOf(Outcome.Ok.class));
        assertThat(offsets(fetch.get()), contains(5L));
    }

    @Test
    void requestsWaitUntilTheGroupsAreLoaded() throws Exception {
        log.commitsAtOnce = true;
        CompletableFuture<Outcome<?>> commit = ask(commit(0, 5));
        assertThat(commit.isDone(), is(false));
        led.complete(Optional.of(log));
        assertThat(commit.get(), instanceOf(Outcome.Ok.class));
    }

    @Test
    void whatManyAskWhileAppendsAreUnderWayIsAppendedTogether() throws Exception {
        led.complete(Optional.of(log));
        List<MemoryLog.Append> underWay = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            var _ = ask(commit(i, i));
            underWay.add(nextAppend());
        }
        CompletableFuture<Outcome<?>> last = null;
        for (int i = 4; i < 12; i++) {
            last = ask(commit(i, i));
        }
        underWay.forEach(MemoryLog.Append::commit);
        MemoryLog.Append together = nextAppend();
        assertThat(together.records(), hasSize(8));
        together.commit();
        assertThat(Objects.requireNonNull(last).get(), instanceOf(Outcome.Ok.class));
    }

    private Outcome<?> await(GroupRequest<?> request) throws Exception {
        return ask(request).get();
    }

    @Test
    void anAppendWithoutAnEndLeavesTheOutcomeOpenAndTheGroupsAreLoadedAnew() throws Exception {
        led.complete(Optional.of(log));
        CompletableFuture<Outcome<?>> commit = ask(commit(0, 5));
        nextAppend().fail();
        assertThat(((Outcome.Rejected<?>) commit.get()).fault(), is(Fault.OUTCOME_UNKNOWN));
        assertThat("it was in the log", offsets(await(fetch())), contains(5L));
    }

    @Test
    void aLaterAppendAnswersNobodyWhoWaitsForAnEarlierOne() throws Exception {
        led.complete(Optional.of(log));
        CompletableFuture<Outcome<?>> earlier = ask(commit(0, 5));
        MemoryLog.Append first = nextAppend();
        var _ = ask(commit(1, 6));
        nextAppend().commit();
        first.fail();
        assertThat(((Outcome.Rejected<?>) earlier.get()).fault(), is(Fault.OUTCOME_UNKNOWN));
    }

    /** It may not know that the transaction has ended, and would keep the offset pending for ever. */
    @Test
    void refusesOffsetsOfATransactionThatWereMeantForAFormerCoordinator() throws Exception {
        log.commitsAtOnce = true;
        led.complete(Optional.of(log));
        Outcome<?> late = await(new CommitInTransaction(commit(0, 5), 7, 1, OptionalInt.of(log.epoch() - 1)));
        assertThat(((Outcome.Rejected<?>) late).fault(), is(Fault.NOT_COORDINATOR));
        assertThat(
                await(new CommitInTransaction(commit(0, 5), 7, 1, OptionalInt.of(log.epoch()))),
                instanceOf(Outcome.Ok.class));
    }

    @Test
    void refusesEverybodyWhenTheLeadIsGone() throws Exception {
        CompletableFuture<Outcome<?>> waiting = ask(fetch());
        loop.close();
        led.complete(Optional.empty());
        assertThat(((Outcome.Rejected<?>) waiting.get()).fault(), is(Fault.NOT_COORDINATOR));
        assertThat(((Outcome.Rejected<?>) await(fetch())).fault(), is(Fault.NOT_COORDINATOR));
    }
}
