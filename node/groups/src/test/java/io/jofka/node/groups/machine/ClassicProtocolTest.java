package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupResponse.Acknowledged;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.groups.message.GroupState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClassicProtocolTest {
    private final Coordinator coordinator = new Coordinator(FakeTopics.NONE);
    private final Classic a = new Classic(coordinator, "a", Optional.empty());
    private final Classic b = new Classic(coordinator, "b", Optional.empty());
    private final Classic c = new Classic(coordinator, "c", Optional.empty());

    /** Joins all at once, lets the leader assign, and checks that everybody got its part. */
    private void together(Classic... members) {
        List<Integer> joins = new ArrayList<>();
        for (Classic member : members) {
            joins.add(member.join());
        }
        coordinator.pass(1_000);
        share(joins, members);
    }

    private void share(List<Integer> joins, Classic... members) {
        List<Joined> joined = new ArrayList<>();
        for (int i = 0; i < members.length; i++) {
            joined.add(members[i].joined(joins.get(i)));
        }
        List<Integer> syncs = new ArrayList<>();
        for (int i = 0; i < members.length; i++) {
            syncs.add(members[i].sync(joined.get(i).members()));
        }
        for (int i = 0; i < members.length; i++) {
            assertThat(
                    members[i].synced(syncs.get(i)), is("part of " + members[i].id + " in " + members[i].generation));
        }
        assertThat(state(), is(GroupState.STABLE));
    }

    private GroupState state() {
        return coordinator.ask(new DescribeGroup("g")).state();
    }

    @Test
    void membersThatStartTogetherBeginInOneGenerationWellWithinASecond() {
        long start = coordinator.nowMs;
        int first = a.join();
        coordinator.pass(60);
        int second = b.join();
        coordinator.pass(60);
        int third = c.join();
        coordinator.pass(99);
        assertThat(coordinator.isAnswered(first), is(false));
        coordinator.pass(1);
        share(List.of(first, second, third), a, b, c);
        assertThat(List.of(a.generation, b.generation, c.generation), is(List.of(1, 1, 1)));
        assertThat(coordinator.nowMs - start, is(lessThanOrEqualTo(300L)));
    }

    @Test
    void onlyTheLeaderHearsOfTheOthers() {
        int first = a.join();
        int second = b.join();
        coordinator.pass(200);
        Joined leader = a.joined(first);
        assertThat(leader.leader(), is("a"));
        assertThat(leader.members(), hasSize(2));
        assertThat(Classic.text(leader.members().getFirst().metadata()), is("metadata of even"));
        assertThat(b.joined(second).members(), is(empty()));
    }

    @Test
    void whoJoinsLaterCallsTheOthersTogetherByTheirHeartbeats() {
        together(a, b);
        int late = c.join();
        assertThat(coordinator.rejection(a.beat()), is(Fault.REBALANCE_IN_PROGRESS));
        int again = a.join();
        assertThat(coordinator.isAnswered(again), is(false));
        int all = b.join();
        share(List.of(again, all, late), a, b, c);
        assertThat(a.generation, is(2));
        assertThat(coordinator.ask(a.beat()), is(new Acknowledged()));
    }

    @Test
    void aJoinWhoseAnswerWasLostIsAnsweredAgain() {
        int lost = a.join();
        int other = b.join();
        coordinator.pass(200);
        a.joined(lost);
        b.joined(other);
        Joined again = a.joined(a.join());
        assertThat(again.generation(), is(1));
        assertThat(again.members(), hasSize(2));
        assertThat(state(), is(GroupState.COMPLETING_REBALANCE));
    }

    @Test
    void aJoinThatIsRepeatedWhileItWaitsTakesTheFirstOnesPlace() {
        int first = a.join();
        int again = a.join();
        assertThat(coordinator.rejection(first, a.joinRequest()), is(Fault.REBALANCE_IN_PROGRESS));
        coordinator.pass(200);
        share(List.of(again), a);
    }

    @Test
    void aFollowerThatAsksForItsPartBeforeTheLeaderWaitsAndOneAfterItDoesNot() {
        int first = a.join();
        int second = b.join();
        int third = c.join();
        coordinator.pass(200);
        Joined leader = a.joined(first);
        b.joined(second);
        c.joined(third);
        int early = b.sync(List.of());
        assertThat(coordinator.isAnswered(early), is(false));
        a.sync(leader.members());
        assertThat(b.synced(early), is("part of b in 1"));
        assertThat(c.synced(c.sync(List.of())), is("part of c in 1"));
    }

    @Test
    void aMemberToWhomTheLeaderGaveNothingGetsAnEmptyAssignment() {
        int first = a.join();
        int second = b.join();
        coordinator.pass(200);
        Joined leader = a.joined(first);
        b.joined(second);
        a.sync(leader.members().subList(0, 1));
        assertThat(b.synced(b.sync(List.of())), is(""));
    }

    @Test
    void whenTheLeaderDiesBeforeItAssignedTheOthersGoOnWithoutIt() {
        a.sessionMs = 2_000;
        int first = a.join();
        int second = b.join();
        coordinator.pass(200);
        a.joined(first);
        b.joined(second);
        int waits = b.sync(List.of());
        coordinator.pass(2_100);
        assertThat(coordinator.rejection(waits, b.syncRequest(List.of())), is(Fault.REBALANCE_IN_PROGRESS));
        share(List.of(b.join()), b);
        assertThat(coordinator.rejection(a.beat()), is(Fault.UNKNOWN_MEMBER_ID));
    }

    @Test
    void whoDoesNotComeToARebalanceIsLeftBehind() {
        together(a, b);
        int late = c.join();
        int again = a.join();
        for (int i = 0; i < 5; i++) {
            coordinator.pass(4_000);
            coordinator.send(b.beat());
        }
        share(List.of(again, late), a, c);
        assertThat(coordinator.rejection(b.beat()), is(Fault.UNKNOWN_MEMBER_ID));
    }

    @Test
    void whoLeavesWhileOthersWaitForItLetsThemGoOn() {
        together(a, b);
        int late = c.join();
        int again = a.join();
        assertThat(coordinator.ask(b.leave()).results(), contains(Optional.empty()));
        share(List.of(again, late), a, c);
    }

    @Test
    void theLastOneToLeaveLeavesAnEmptyGroupThatCanBeJoinedAgain() {
        together(a);
        coordinator.ask(a.leave());
        assertThat(state(), is(GroupState.EMPTY));
        assertThat(coordinator.rejection(a.beat()), is(Fault.UNKNOWN_MEMBER_ID));
        b.type = "other work";
        together(b);
        assertThat(b.generation, is(3));
    }

    @Test
    void anExpectedMemberMayLeaveAndIsUnknownThenAsIsOneThatTookTooLong() {
        assertThat(coordinator.rejection(a.joinRequest()), is(Fault.MEMBER_ID_REQUIRED));
        assertThat(
                coordinator
                        .ask(new LeaveGroup("g", List.of(new LeavingMember("a", Optional.empty()))))
                        .results(),
                contains(Optional.empty()));
        a.id = "a";
        assertThat(coordinator.rejection(a.joinRequest()), is(Fault.UNKNOWN_MEMBER_ID));
        assertThat(coordinator.rejection(b.joinRequest()), is(Fault.MEMBER_ID_REQUIRED));
        coordinator.pass(10_001);
        b.id = "b";
        assertThat(coordinator.rejection(b.joinRequest()), is(Fault.UNKNOWN_MEMBER_ID));
        assertThat(coordinator.rejection(new DescribeGroup("g")), is(Fault.GROUP_ID_NOT_FOUND));
    }

    @Test
    void membersShareAProtocolTypeAndAnAssignor() {
        a.protocols = Classic.protocols("new", "old");
        b.protocols = Classic.protocols("old", "older");
        int first = a.join();
        int second = b.join();
        coordinator.pass(200);
        assertThat(a.joined(first).protocol(), is("old"));
        b.joined(second);
        c.protocols = Classic.protocols("new");
        assertThat(
                "before it gets an id", coordinator.rejection(c.joinRequest()), is(Fault.INCONSISTENT_GROUP_PROTOCOL));
        c.protocols = a.protocols;
        c.type = "other";
        assertThat(coordinator.rejection(c.joinRequest()), is(Fault.INCONSISTENT_GROUP_PROTOCOL));
        c.type = a.type;
        c.protocols = List.of();
        assertThat(coordinator.rejection(c.joinRequest()), is(Fault.INCONSISTENT_GROUP_PROTOCOL));
    }

    @Test
    void aSessionTimeoutOutOfBoundsAndOneMemberTooManyAreRefused() {
        a.sessionMs = 999;
        assertThat(coordinator.rejection(a.joinRequest()), is(Fault.INVALID_SESSION_TIMEOUT));
        a.sessionMs = 60_001;
        assertThat(coordinator.rejection(a.joinRequest()), is(Fault.INVALID_SESSION_TIMEOUT));
        for (int i = 0; i < 5; i++) {
            new Classic(coordinator, "m" + i, Optional.empty()).join();
        }
        assertThat(coordinator.rejection(b.joinRequest()), is(Fault.GROUP_MAX_SIZE_REACHED));
    }

    @Test
    void aFollowerThatJoinsAgainWithNothingNewDisturbsNobodyAndTheLeaderHasAllAssignedAnew() {
        together(a, b);
        assertThat(b.joined(b.join()).generation(), is(1));
        assertThat(b.synced(b.sync(List.of())), is("part of b in 1"));
        assertThat(coordinator.ask(a.beat()), is(new Acknowledged()));
        int again = a.join();
        assertThat(coordinator.rejection(b.beat()), is(Fault.REBALANCE_IN_PROGRESS));
        share(List.of(again, b.join()), a, b);
        assertThat(a.generation, is(2));
    }

    @Test
    void whoAsksForAnAssignmentOfAnotherKindOrGenerationIsRefused() {
        together(a);
        a.type = "other";
        assertThat(coordinator.rejection(a.syncRequest(List.of())), is(Fault.INCONSISTENT_GROUP_PROTOCOL));
        a.type = "work";
        a.generation = 2;
        assertThat(coordinator.rejection(a.syncRequest(List.of())), is(Fault.ILLEGAL_GENERATION));
        assertThat(coordinator.rejection(a.beat()), is(Fault.ILLEGAL_GENERATION));
    }

    @Test
    void theGroupGoesOnWhereItWasWhenItsCoordinatorMoves() {
        together(a, b);
        coordinator.move();
        assertThat(coordinator.ask(a.beat()), is(new Acknowledged()));
        assertThat(a.synced(a.sync(List.of())), is("part of a in 1"));
        int late = c.join();
        coordinator.move();
        assertThat(
                "the call to come together is not forgotten",
                coordinator.rejection(a.beat()),
                is(Fault.REBALANCE_IN_PROGRESS));
        assertThat(coordinator.isAnswered(late), is(false));
        share(List.of(a.join(), b.join(), c.join()), a, b, c);
    }
}
