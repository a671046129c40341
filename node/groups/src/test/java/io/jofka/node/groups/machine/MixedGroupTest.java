package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.shard.PartitionSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Classic members and members of the consumer protocol in one group. */
final class MixedGroupTest {
    private final Coordinator coordinator = new Coordinator(FakeTopics.NONE.with("orders", 12));
    private final Consumer modern = new Consumer(coordinator, "g", "m", Optional.empty(), "orders");

    /** A classic group in which the leader gives everything to itself. */
    private void startClassic(OldConsumer leader, OldConsumer follower) {
        int first = leader.join();
        int second = follower.join();
        coordinator.pass(200);
        Joined joined = leader.classic.joined(first);
        follower.classic.joined(second);
        PartitionSet all = PartitionSet.of(IntStream.range(0, 12)
                .mapToObj(i -> Coordinator.partition("orders", i))
                .toList());
        coordinator.ask(new GroupRequest.SyncGroup(
                "g",
                joined.member(),
                joined.generation(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(new GroupRequest.MemberAssignment(
                        joined.member(), KafkaBytes.assignment(all, coordinator.topics)))));
        leader.take();
        follower.take();
        assertThat(leader.owned, is(all));
    }

    private void run(OldConsumer... members) {
        for (int round = 0; round < 6; round++) {
            for (OldConsumer member : members) {
                if (member.isCalled()) {
                    member.follow();
                }
            }
            modern.beat();
            assertDisjoint(members);
        }
    }

    private void assertDisjoint(OldConsumer... members) {
        Set<TopicPartition> all = new HashSet<>(modern.owned.toList());
        int sum = modern.owned.size();
        for (OldConsumer member : members) {
            all.addAll(member.owned.toList());
            sum += member.owned.size();
        }
        assertThat("nothing is read twice", all.size(), is(sum));
    }

    @Test
    void whenAModernMemberJoinsTheCoordinatorAssignsForAll() {
        for (boolean cooperative : List.of(true, false)) {
            OldConsumer a = new OldConsumer(coordinator, "a" + cooperative, cooperative);
            OldConsumer b = new OldConsumer(coordinator, "b" + cooperative, cooperative);
            startClassic(a, b);
            modern.join();
            assertThat("nothing is free yet", modern.owned.isEmpty());
            run(a, b);
            assertThat(List.of(a.owned.size(), b.owned.size(), modern.owned.size()), is(List.of(4, 4, 4)));
            assertThat(coordinator.ask(new DescribeGroup("g")).state(), is(GroupState.STABLE));
            modern.leave(ConsumerHeartbeat.LEAVE);
            assertThat(a.isCalled() && b.isCalled(), is(true));
            int first = a.join();
            int second = b.join();
            Joined joined = a.classic.joined(first);
            assertThat(
                    joined.members().size() + b.classic.joined(second).members().size(), is(2));
            assertThat(coordinator.ask(new DescribeGroup("g")).type(), is(GroupType.CLASSIC));
            coordinator.ask(a.classic.leave());
            coordinator.ask(b.classic.leave());
        }
    }

    @Test
    void aClassicMemberJoinsAGroupOfModernOnesAtOnce() {
        modern.join();
        OldConsumer a = new OldConsumer(coordinator, "a", true);
        a.follow();
        run(a);
        assertThat(List.of(a.owned.size(), modern.owned.size()), is(List.of(6, 6)));
        coordinator.move();
        run(a);
        assertThat(List.of(a.owned.size(), modern.owned.size()), is(List.of(6, 6)));
    }

    @Test
    void aClassicMemberThatDoesNotFollowIsRemoved() {
        OldConsumer a = new OldConsumer(coordinator, "a", true);
        OldConsumer b = new OldConsumer(coordinator, "b", true);
        startClassic(a, b);
        modern.join();
        for (int i = 0; i < 19; i++) {
            assertThat(a.isCalled() && b.isCalled(), is(true));
            modern.beat();
            coordinator.pass(1_000);
        }
        b.follow();
        modern.beat();
        coordinator.pass(1_000);
        modern.beat();
        assertThat(modern.owned.size(), is(greaterThan(5)));
        assertThat(coordinator.rejection(a.classic.beat()), is(Fault.UNKNOWN_MEMBER_ID));
    }

    @Test
    void groupsThatShareOtherThingsThanPartitionsStayAmongThemselves() {
        Classic worker = new Classic(coordinator, "w", Optional.empty());
        worker.join();
        coordinator.pass(200);
        assertThat(modern.rejectedToJoin(), is(Fault.INCONSISTENT_GROUP_PROTOCOL));
    }

    @Test
    void aMemberThatSharesOtherThingsCannotJoinConsumers() {
        modern.join();
        Classic worker = new Classic(coordinator, "w", Optional.empty());
        assertThat(coordinator.rejection(worker.join(), worker.joinRequest()), is(Fault.INCONSISTENT_GROUP_PROTOCOL));
    }
}
