package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.DescribeStreams;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupRequest.TaskOffset;
import io.jofka.node.groups.message.GroupResponse.Notice;
import io.jofka.node.groups.message.GroupResponse.StreamsDescription;
import io.jofka.node.groups.message.GroupResponse.StreamsHeartbeatResult;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.groups.message.StreamsSettings;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.Subtopology;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Streams groups (KIP-1071). */
final class StreamsGroupTest {
    private static final FakeTopics LINES = FakeTopics.NONE.with("lines", 4);
    private static final FakeTopics ALL = LINES.with("changes", 4);

    private final Coordinator coordinator = new Coordinator(ALL);
    private final StreamsMember one = new StreamsMember(coordinator, "one", "p1");
    private final StreamsMember two = new StreamsMember(coordinator, "two", "p2");

    private static void settle(StreamsMember... members) {
        for (int i = 0; i < 6; i++) {
            for (StreamsMember member : members) {
                member.beat();
            }
        }
    }

    @Test
    void aTaskMovesWhenItsOwnerHasRevokedIt() {
        one.join();
        assertThat(one.active(), is(List.of(0, 1, 2, 3)));
        two.join();
        assertThat(two.active(), empty());
        one.beat();
        assertThat(one.active(), is(List.of(0, 1)));
        two.beat();
        assertThat("the first member has not confirmed it yet", two.active(), empty());
        one.beat();
        two.beat();
        assertThat(two.active(), is(List.of(2, 3)));
        assertThat(coordinator.ask(new DescribeGroup("g")).state(), is(GroupState.STABLE));
    }

    @Test
    void tasksAndEpochsSurviveAMoveOfTheCoordinator() {
        one.join();
        two.join();
        settle(one, two);
        int epoch = one.epoch;
        coordinator.move();
        settle(one, two);
        assertThat(one.epoch, is(epoch));
        assertThat(one.active(), is(List.of(0, 1)));
        assertThat(two.active(), is(List.of(2, 3)));
    }

    @Test
    void aMemberWithoutHeartbeatsLosesItsTasks() {
        one.join();
        two.join();
        settle(one, two);
        coordinator.pass(6_000);
        two.beat();
        coordinator.pass(6_000);
        settle(two);
        assertThat(two.active(), is(List.of(0, 1, 2, 3)));
        assertThat(one.rejected(one.epoch), is(Fault.UNKNOWN_MEMBER_ID));
    }

    @Test
    void onlyTheCurrentEpochIsAccepted() {
        one.join();
        assertThat(one.rejected(one.epoch + 1), is(Fault.FENCED_MEMBER_EPOCH));
        assertThat(two.rejected(1), is(Fault.UNKNOWN_MEMBER_ID));
        assertThat(one.rejected(-3), is(Fault.INVALID_PARAMETER));
    }

    @Test
    void onlyAGroupWithoutOtherMembersTakesAnotherTopology() {
        one.join();
        two.topology = new Topology(
                0, List.of(new Subtopology("0", List.of("lines"), List.of(), List.of(), List.of(), List.of())));
        assertThat(two.rejected(ConsumerHeartbeat.JOIN), is(Fault.INVALID_PARAMETER));
        one.leave(ConsumerHeartbeat.LEAVE);
        two.join();
        assertThat(two.active(), is(List.of(0, 1, 2, 3)));
        coordinator.move();
        StreamsDescription group = coordinator.ask(new DescribeStreams("g"));
        assertThat(group.topology(), is(two.topology));
    }

    @Test
    void missingTopicsAreNamedUntilTheyAreThere() {
        coordinator.change(FakeTopics.NONE);
        StreamsHeartbeatResult response = one.join();
        assertThat(response.notices().getFirst().code(), is(Notice.MISSING_SOURCE_TOPICS));
        assertThat(coordinator.ask(new DescribeGroup("g")).state(), is(GroupState.NOT_READY));
        coordinator.change(LINES);
        response = one.beat();
        assertThat(response.notices().getFirst().code(), is(Notice.MISSING_INTERNAL_TOPICS));
        assertThat(response.missing().getFirst().partitions(), is(4));
        coordinator.change(LINES.with("changes", 3));
        assertThat(one.beat().notices().getFirst().code(), is(Notice.INCORRECTLY_PARTITIONED_TOPICS));
        coordinator.change(ALL);
        assertThat(one.beat().notices(), empty());
        assertThat(one.active(), is(List.of(0, 1, 2, 3)));
    }

    @Test
    void offsetsAreCheckedByEpochAndTask() {
        one.join();
        two.join();
        settle(one, two);
        CommitOffsets mine = commit(two, two.epoch, 3);
        assertThat(coordinator.ask(mine).results(), contains(Optional.empty()));
        assertThat(coordinator.ask(commit(one, one.epoch - 1, 0)).results(), contains(Optional.empty()));
        assertThat(coordinator.rejection(commit(one, one.epoch - 1, 3)), is(Fault.STALE_MEMBER_EPOCH));
        assertThat(coordinator.rejection(commit(one, one.epoch, 3)), is(Fault.STALE_MEMBER_EPOCH));
        assertThat(coordinator.rejection(commit(two, two.epoch - 5, 3)), is(Fault.STALE_MEMBER_EPOCH));
        FetchOffsets fetch = new FetchOffsets("g", Optional.of("two"), two.epoch, Optional.empty());
        assertThat(coordinator.ask(fetch).offsets().size(), is(2));
        assertThat(
                coordinator.rejection(new FetchOffsets("g", Optional.of("two"), two.epoch - 5, Optional.empty())),
                is(Fault.STALE_MEMBER_EPOCH));
    }

    private static CommitOffsets commit(StreamsMember member, int epoch, int partition) {
        return new CommitOffsets(
                "g", member.id, epoch, Optional.empty(), List.of(Coordinator.offset("lines", partition, 7)), false);
    }

    @Test
    void membersOfOtherProtocolsJoinOnlyWhenTheGroupIsEmpty() {
        one.join();
        Consumer consumer = new Consumer(coordinator, "g", "c", Optional.empty(), "lines");
        assertThat(consumer.rejectedToJoin(), is(Fault.GROUP_ID_NOT_FOUND));
        one.leave(ConsumerHeartbeat.LEAVE);
        consumer.join();
        assertThat(consumer.owned.size(), is(4));
        assertThat(one.rejected(ConsumerHeartbeat.JOIN), is(Fault.GROUP_ID_NOT_FOUND));
        consumer.leave(ConsumerHeartbeat.LEAVE);
        one.join();
        assertThat(one.active().size(), is(4));
    }

    @Test
    void aStaticMemberKeepsItsTasksWhileItIsAway() {
        StreamsMember first = new StreamsMember(coordinator, "a", "p1", Optional.of("i"));
        StreamsMember again = new StreamsMember(coordinator, "b", "p1", Optional.of("i"));
        first.join();
        two.join();
        settle(first, two);
        assertThat(again.rejected(ConsumerHeartbeat.JOIN), is(Fault.UNRELEASED_INSTANCE_ID));
        List<Integer> had = first.active();
        first.leave(ConsumerHeartbeat.STATIC_LEAVE);
        two.beat();
        assertThat(two.active().size(), is(2));
        again.join();
        assertThat(again.active(), is(had));
        assertThat(first.rejected(first.epoch), is(Fault.FENCED_INSTANCE_ID));
    }

    @Test
    void oneMemberStopsAll() {
        one.join();
        two.join();
        one.stops = true;
        one.beat();
        assertThat(two.beat().notices().getLast().code(), is(Notice.SHUTDOWN_APPLICATION));
    }

    @Test
    void copiesAreOnOtherProcesses() {
        coordinator.change(ALL.with(new StreamsSettings(OptionalInt.empty(), OptionalInt.empty(), 1, 0, 0, 1_000)));
        StreamsMember thread = new StreamsMember(coordinator, "thread", "p1");
        one.join();
        thread.join();
        two.join();
        settle(one, thread, two);
        settle(one, thread, two);
        assertThat(two.standby().size() + two.active().size(), is(4));
        assertThat(
                one.active().size() + thread.active().size(), is(two.standby().size()));
        assertThat(
                one.standby().size() + thread.standby().size(), is(two.active().size()));
        assertThat(coordinator.ask(new DescribeGroup("g")).state(), is(GroupState.STABLE));
    }

    @Test
    void aTaskMovesWhenItsCopyIsComplete() {
        one.restored = Optional.of(List.of());
        two.restored = Optional.of(List.of());
        one.join();
        two.join();
        settle(one, two);
        assertThat("the first member goes on", one.active(), is(List.of(0, 1, 2, 3)));
        assertThat(two.warmup(), is(List.of(2, 3)));
        two.restored = Optional.of(List.of(new TaskOffset("0", 3, 95_000), new TaskOffset("0", 2, 5)));
        settle(two, one);
        assertThat(one.active(), is(List.of(0, 1, 2)));
        assertThat(two.active(), is(List.of(3)));
        assertThat(two.warmup(), is(List.of(2)));
    }

    @Test
    void groupsAreListedDescribedAndDeleted() {
        one.join();
        assertThat(
                coordinator
                        .ask(new ListGroups(Set.of(), Set.of(GroupType.STREAMS)))
                        .groups()
                        .size(),
                is(1));
        assertThat(
                "the partitions behind its tasks",
                coordinator
                        .ask(new DescribeGroup("g"))
                        .members()
                        .getFirst()
                        .assigned()
                        .size(),
                is(4));
        assertThat(coordinator.rejection(new DeleteGroup("g")), is(Fault.NON_EMPTY_GROUP));
        one.leave(ConsumerHeartbeat.LEAVE);
        coordinator.ask(new DeleteGroup("g"));
        coordinator.move();
        assertThat(coordinator.rejection(new DescribeStreams("g")), is(Fault.GROUP_ID_NOT_FOUND));
        assertThat(coordinator.ask(new ListGroups(Set.of(), Set.of())).groups(), empty());
    }
}
