package io.jofka.node.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TestMetadata;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.coordinator.GroupKind;
import io.jofka.node.groups.coordinator.MemoryLog;
import io.jofka.node.groups.coordinator.MovingLead;
import io.jofka.node.groups.coordinator.NoChanges;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.Offsets;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.sim.LocalNet;
import io.jofka.node.sim.SimulatedContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two nodes; callers are at node 1, the coordinator begins at node 2. */
@Timeout(20)
final class ShardRouterTest {
    private static final int TIMEOUT_MS = 15_000;
    private static final GroupKind KIND = new GroupKind(CoordinatorConfig.defaults());

    private final LocalNet net = new LocalNet();
    private final MovingLead metadata = new MovingLead(2);
    private final MemoryLog first = new MemoryLog();
    private final MemoryLog second = new MemoryLog();
    private final ShardedTopic<GroupRequest<?>, GroupRecord> here = shards(1, second);
    private final ShardedTopic<GroupRequest<?>, GroupRecord> there = shards(2, first);
    private final ShardRouter<GroupRequest<?>> caller = router(1, here);

    private ShardedTopic<GroupRequest<?>, GroupRecord> shards(int node, ShardLog<GroupRecord> log) {
        return new ShardedTopic<>(
                SimulatedContext.of(node, new SystemClock()),
                TestMetadata.of(node, metadata, new NoChanges()),
                KIND,
                _ -> Optional.of(log),
                1,
                2);
    }

    private ShardRouter<GroupRequest<?>> router(int node, ShardedTopic<GroupRequest<?>, GroupRecord> shards) {
        return shards.router(new ShardClient<>(node, net.of(node), KIND, shards.localCoordinators()::ask));
    }

    @BeforeEach
    void start() {
        second.commitsAtOnce = true;
        router(2, there).start();
        caller.start();
    }

    @AfterEach
    void close() {
        here.close();
        there.close();
    }

    private CompletableFuture<Outcome<?>> commit(boolean forwardOnly) {
        NewOffset offset = new NewOffset(new TopicPartition(MovingLead.ORDERS, 0), 5, OptionalInt.empty(), "");
        return caller.ask(new CommitOffsets("g", "", -1, Optional.empty(), List.of(offset), forwardOnly), TIMEOUT_MS);
    }

    private MemoryLog.Append nextAppend() throws InterruptedException {
        return Objects.requireNonNull(first.appends.poll(10, TimeUnit.SECONDS), "an append in time");
    }

    @Test
    void theCoordinatorOfAnotherNodeAnswers() throws Exception {
        CompletableFuture<Outcome<?>> commit = commit(false);
        nextAppend().commit();
        assertThat(commit.get(), instanceOf(Outcome.Ok.class));
        Outcome<?> unknown = caller.ask(new DescribeGroup("nobody"), TIMEOUT_MS).get();
        assertThat(((Outcome.Rejected<?>) unknown).fault(), is(Fault.GROUP_ID_NOT_FOUND));
    }

    @Test
    void whoeverOnlyAsksMakesNoTopic() throws Exception {
        metadata.withoutOffsets();
        Outcome<?> unknown = caller.ask(new DescribeGroup("nobody"), TIMEOUT_MS).get();
        assertThat(((Outcome.Rejected<?>) unknown).fault(), is(Fault.GROUP_ID_NOT_FOUND));
        FetchOffsets offsets = new FetchOffsets("nobody", Optional.empty(), -1, Optional.empty());
        assertThat(caller.ask(offsets, TIMEOUT_MS).get(), is(new Outcome.Ok<>(new Offsets(List.of()))));
    }

    @Test
    void whoIsCutOffAndReplacedIsNotWaitedForAndTheNextOneIsAsked() throws Exception {
        CompletableFuture<Outcome<?>> commit = commit(true);
        nextAppend();
        net.isolate(2);
        metadata.move(1);
        assertThat(commit.get(), instanceOf(Outcome.Ok.class));
    }

    @Test
    void aCommitThatMayBeDoneIsNotRepeatedSinceItCouldUndoALaterOne() throws Exception {
        CompletableFuture<Outcome<?>> commit = commit(false);
        nextAppend();
        metadata.move(1);
        assertThat(((Outcome.Rejected<?>) commit.get()).fault(), is(Fault.OUTCOME_UNKNOWN));
    }

    @Test
    void aCallToAPartitionThatTheGroupsTopicHasGainedIsAnsweredWhenTheImageBeforeIsReportedLate() throws Exception {
        ClusterImage before = metadata.current();
        metadata.grow(2, 2);
        assertThat("the group's partition is new", ShardCoordinators.of("g", 2), is(1));
        CompletableFuture<Outcome<?>> commit = commit(false);
        MemoryLog.Append append = nextAppend();
        caller.changed(before, metadata.current());
        append.commit();
        assertThat(commit.get(), instanceOf(Outcome.Ok.class));
    }

    private static ConsumerHeartbeat heartbeat(String member, int epoch, Optional<PartitionSet> owned) {
        return new ConsumerHeartbeat(
                "g",
                member,
                epoch,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalInt.empty(),
                epoch == 0 ? Optional.of(List.of("orders")) : Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                owned,
                0,
                new Client("c", "h"));
    }

    @Test
    void aHeartbeatThatDoesNotSayWhatTheMemberHasIsNotRepeatedSinceItCouldFenceTheMember() throws Exception {
        first.commitsAtOnce = true;
        PartitionSet all = PartitionSet.of(new TopicPartition(MovingLead.ORDERS, 0));
        var _ = caller.ask(heartbeat("a", 0, Optional.of(PartitionSet.NONE)), TIMEOUT_MS)
                .get();
        var _ = caller.ask(heartbeat("a", 1, Optional.of(all)), TIMEOUT_MS).get();
        var _ = caller.ask(heartbeat("b", 0, Optional.of(PartitionSet.NONE)), TIMEOUT_MS)
                .get();
        first.commitsAtOnce = false;
        CompletableFuture<Outcome<?>> heartbeat = caller.ask(heartbeat("a", 1, Optional.empty()), TIMEOUT_MS);
        nextAppend();
        second.stored.addAll(first.stored);
        metadata.move(1);
        assertThat(((Outcome.Rejected<?>) heartbeat.get()).fault(), is(Fault.OUTCOME_UNKNOWN));
        assertThat(caller.ask(heartbeat("a", 1, Optional.of(all)), TIMEOUT_MS).get(), instanceOf(Outcome.Ok.class));
    }

    @Test
    void aCoordinatorThatMayHaveBeenReplacedTellsNoOffsetsToAnybody() throws Exception {
        first.commitsAtOnce = true;
        var _ = commit(false).get();
        metadata.contact = MetadataImages.ControllerContact.LOST;
        FetchOffsets offsets = new FetchOffsets("g", Optional.empty(), -1, Optional.empty());
        assertThat(((Outcome.Rejected<?>) caller.ask(offsets, 300).get()).fault(), is(Fault.COORDINATOR_NOT_AVAILABLE));
    }

    @Test
    void anAnswerThatCannotBeReadIsAnOutcome() throws Exception {
        net.of(3).serve(GroupKind.CALL, (from, bytes) -> CompletableFuture.completedFuture(new byte[] {99}));
        metadata.move(3);
        assertThat(
                ((Outcome.Rejected<?>) caller.ask(new DescribeGroup("g"), 300).get()).fault(),
                is(Fault.OUTCOME_UNKNOWN));
    }
}
