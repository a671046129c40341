package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupRequest.MemberAssignment;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Acknowledged;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Members with an instance id in classic groups (KIP-345). */
final class StaticMembersTest {
    private final Coordinator coordinator = new Coordinator(FakeTopics.NONE);
    private final Classic one = new Classic(coordinator, "one-1", Optional.of("one"));
    private final Classic two = new Classic(coordinator, "two-1", Optional.of("two"));
    private final Classic oneAgain = new Classic(coordinator, "one-2", Optional.of("one"));

    private void start() {
        int first = one.join();
        int second = two.join();
        coordinator.pass(200);
        Joined leader = one.joined(first);
        two.joined(second);
        one.sync(leader.members());
        two.synced(two.sync(List.of()));
    }

    @Test
    void anInstanceThatComesBackTakesItsPartAndDisturbsNobody() {
        start();
        Joined back = oneAgain.joined(oneAgain.join());
        assertThat(back.generation(), is(1));
        assertThat("it leads, and need not assign again", back.formerLeader(), is(Optional.of("one-1")));
        assertThat(oneAgain.synced(oneAgain.sync(List.of())), is("part of one-1 in 1"));
        assertThat(
                "both are in the first generation",
                coordinator.ask(new DescribeGroup("g")).members().stream()
                        .map(GroupResponse.MemberDescription::epoch)
                        .toList(),
                is(List.of(1, 1)));
        assertThat(coordinator.ask(two.beat()), is(new Acknowledged()));
        assertThat(coordinator.rejection(one.beat()), is(Fault.FENCED_INSTANCE_ID));
        assertThat(coordinator.rejection(one.joinRequest()), is(Fault.FENCED_INSTANCE_ID));
    }

    @Test
    void aCommitWithoutAMemberIdIsRejectedButDoesNotFenceTheInstance() {
        start();
        assertThat(
                coordinator.rejection(new CommitOffsets("g", "", 1, Optional.of("one"), List.of(), false)),
                is(Fault.UNKNOWN_MEMBER_ID));
        assertThat(
                coordinator.rejection(new CommitOffsets("g", "one-0", 1, Optional.of("one"), List.of(), false)),
                is(Fault.FENCED_INSTANCE_ID));
    }

    /** A leader sees only the changes since it is back: nobody else would ever assign the new partitions. */
    @Test
    void aLeaderThatWasAwayWhenATopicGrewAssignsAnew() {
        coordinator.change(coordinator.topics.with("orders", 2));
        ImmutableBytes subscription =
                KafkaBytes.subscription(List.of("orders"), PartitionSet.NONE, -1, coordinator.topics);
        Classic third = new Classic(coordinator, "one-3", Optional.of("one"));
        for (Classic life : List.of(one, oneAgain, third)) {
            life.type = "consumer";
            life.protocols = List.of(new Protocol("range", subscription));
        }
        int first = one.join();
        coordinator.pass(200);
        one.joined(first);
        PartitionSet both = PartitionSet.of(Coordinator.partition("orders", 0), Coordinator.partition("orders", 1));
        ImmutableBytes part = KafkaBytes.assignment(both, coordinator.topics);
        coordinator.ask(new SyncGroup(
                "g",
                one.id,
                one.generation,
                Optional.of("one"),
                Optional.empty(),
                Optional.empty(),
                List.of(new MemberAssignment(one.id, part))));

        oneAgain.joined(oneAgain.join());
        assertThat(
                "nothing has changed",
                coordinator.ask(oneAgain.syncRequest(List.of())).assignment(),
                is(part));

        coordinator.change(coordinator.topics.with("orders", 3));
        third.joined(third.join());
        assertThat(coordinator.rejection(third.syncRequest(List.of())), is(Fault.REBALANCE_IN_PROGRESS));
        Joined anew = third.joined(third.join());
        assertThat(anew.generation(), is(2));
        assertThat(anew.skipAssignment(), is(false));
    }

    @Test
    void anInstanceThatComesBackWithAnotherAssignorCallsEverybody() {
        one.protocols = Classic.protocols("a", "b");
        two.protocols = Classic.protocols("a", "b");
        start();
        oneAgain.protocols = Classic.protocols("b");
        int back = oneAgain.join();
        assertThat(coordinator.isAnswered(back), is(false));
        assertThat(coordinator.rejection(two.beat()), is(Fault.REBALANCE_IN_PROGRESS));
        two.join();
        assertThat(oneAgain.joined(back).protocol(), is("b"));
    }

    @Test
    void anInstanceThatIsReplacedWhileItWaitsIsToldSo() {
        int waits = one.join();
        int other = oneAgain.join();
        assertThat(coordinator.rejection(waits, one.joinRequest()), is(Fault.FENCED_INSTANCE_ID));
        coordinator.pass(200);
        assertThat(oneAgain.joined(other).leader(), is("one-2"));
    }

    @Test
    void anInstanceMayBeAwayForItsSessionAlsoDuringARebalance() {
        one.sessionMs = 60_000;
        start();
        int late = new Classic(coordinator, "three", Optional.of("three")).join();
        int again = two.join();
        coordinator.pass(20_000);
        assertThat(
                "the others do not wait longer than the rebalance time-out", coordinator.isAnswered(again), is(true));
        assertThat(coordinator.isAnswered(late), is(true));
        assertThat(coordinator.ask(new DescribeGroup("g")).members().size(), is(3));
    }

    @Test
    void anAdministratorRemovesAnInstanceByItsName() {
        start();
        LeaveGroup remove = new LeaveGroup(
                "g", List.of(new LeavingMember("", Optional.of("two")), new LeavingMember("", Optional.of("no"))));
        assertThat(
                coordinator.ask(remove).results(), is(List.of(Optional.empty(), Optional.of(Fault.UNKNOWN_MEMBER_ID))));
        assertThat(coordinator.ask(new DescribeGroup("g")).members().size(), is(1));
        assertThat(coordinator.rejection(one.beat()), is(Fault.REBALANCE_IN_PROGRESS));
    }
}
