package io.jofka.node.groups.machine;

import static io.jofka.node.groups.machine.Coordinator.partition;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupResponse.ConsumerHeartbeatResult;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ConsumerProtocolTest {
    private final Coordinator coordinator = new Coordinator(FakeTopics.NONE.with("orders", 12));

    private Consumer member(String id) {
        return new Consumer(coordinator, "g", id, Optional.empty(), "orders");
    }

    private Consumer instance(String id, String instance) {
        return new Consumer(coordinator, "g", id, Optional.of(instance), "orders");
    }

    private void settle(Consumer... members) {
        for (int round = 0; round < 4; round++) {
            for (Consumer member : members) {
                member.beat();
            }
        }
        assertThat(coordinator.ask(new DescribeGroup("g")).state(), is(GroupState.STABLE));
    }

    private static List<Integer> sizes(Consumer... members) {
        List<Integer> sizes = new ArrayList<>();
        HashSet<Object> all = new HashSet<>();
        for (Consumer member : members) {
            sizes.add(member.owned.size());
            all.addAll(member.owned.toList());
        }
        assertThat("every partition has one owner", all, hasSize(12));
        return sizes;
    }

    @Test
    void theFirstMemberGetsEverythingAtOnceAndSharesWithWhoJoinsLater() {
        Consumer a = member("a").join();
        assertThat(a.owned.size(), is(12));
        Consumer b = member("b").join();
        assertThat("nothing is free before a has let go", b.owned.toList(), is(empty()));
        a.beat();
        assertThat(a.owned.size(), is(6));
        b.beat();
        assertThat("a has not confirmed yet", b.owned.toList(), is(empty()));
        a.beat();
        b.beat();
        assertThat(sizes(a, b), is(List.of(6, 6)));
        Consumer c = member("c").join();
        settle(a, b, c);
        assertThat(sizes(a, b, c), is(List.of(4, 4, 4)));
    }

    @Test
    void whoLeavesIsReplacedAtTheNextHeartbeatOfTheOthers() {
        Consumer a = member("a").join();
        Consumer b = member("b").join();
        settle(a, b);
        b.leave(ConsumerHeartbeat.LEAVE);
        a.beat();
        assertThat(a.owned.size(), is(12));
        assertThat(b.rejected(), is(Fault.UNKNOWN_MEMBER_ID));
    }

    /** Such as a REST client that waits for records and then handles them. */
    @Test
    void whoHasWaitedMayBeSilentForAWholeSessionAfterTheAnswer() {
        Consumer a = member("a").join();
        Consumer b = member("b").join();
        settle(a, b);
        int waiting = coordinator.send(b.request(b.epoch, 3_000));
        coordinator.pass(6_000);
        assertThat(coordinator.isAnswered(waiting), is(true));
        a.beat();
        coordinator.pass(6_000);
        a.beat();
        assertThat(a.owned.size(), is(6));
        coordinator.pass(1_000);
        a.beat();
        assertThat(a.owned.size(), is(12));
    }

    @Test
    void whoIsSilentForItsSessionLosesItsPartitionsAndIsUnknownThen() {
        Consumer a = member("a").join();
        Consumer b = member("b").join();
        settle(a, b);
        coordinator.pass(6_000);
        a.beat();
        coordinator.pass(6_000);
        a.beat();
        assertThat(a.owned.size(), is(12));
        assertThat(b.rejected(), is(Fault.UNKNOWN_MEMBER_ID));
    }

    @Test
    void whoDoesNotLetGoWithinTheRebalanceTimeoutIsFenced() {
        Consumer a = member("a").join();
        Consumer b = member("b").join();
        ConsumerHeartbeat stubborn = a.request(a.epoch, 0);
        for (int i = 0; i < 6; i++) {
            coordinator.send(stubborn);
            coordinator.pass(1_000);
        }
        b.beat();
        assertThat(b.owned.size(), is(12));
        assertThat(a.rejected(), is(Fault.UNKNOWN_MEMBER_ID));
    }

    @Test
    void anAnswerThatWasLostIsRepeatedAndAnythingElseOfAnOldEpochIsFenced() {
        Consumer a = member("a").join();
        member("b").join();
        a.beat();
        int before = a.epoch;
        coordinator.ask(a.request(a.epoch, 0));
        a.beat();
        assertThat(a.epoch, greaterThan(before));
        assertThat(coordinator.rejection(a.request(a.epoch + 1, 0)), is(Fault.FENCED_MEMBER_EPOCH));
        a.owned = PartitionSet.of(partition("orders", 0), partition("orders", 11));
        assertThat(coordinator.rejection(a.request(before, 0)), is(Fault.FENCED_MEMBER_EPOCH));
    }

    @Test
    void whoHearsNoAnswerWhileTheGroupGoesOnIsNotFenced() {
        Consumer a = member("a").join();
        for (int partitions = 13; partitions <= 15; partitions++) {
            coordinator.change(coordinator.topics.with("orders", partitions));
            coordinator.ask(a.request(a.epoch, 0));
        }
        a.beat();
        a.beat();
        assertThat(a.owned.size(), is(15));
    }

    @Test
    void whoDidNotHearWhatItIsToLetGoIsToldAgain() {
        Consumer a = member("a").join();
        coordinator.change(coordinator.topics.with("more", 1).with("orders", 13));
        coordinator.ask(a.request(a.epoch, 0));
        Consumer b = member("b").join();
        coordinator.ask(a.request(a.epoch, 0));
        PartitionSet told = a.beat().owned;
        assertThat(told.size(), is(7));
        assertThat("a has not confirmed yet", b.beat().owned.toList(), is(empty()));
    }

    @Test
    void aStaticMemberThatComesBackUnderAnotherIdGoesOnWithItsPartitions() {
        Consumer a = instance("a", "one").join();
        Consumer b = member("b").join();
        settle(a, b);
        PartitionSet had = a.owned;
        assertThat(instance("a2", "one").rejectedToJoin(), is(Fault.UNRELEASED_INSTANCE_ID));
        a.leave(ConsumerHeartbeat.STATIC_LEAVE);
        int epoch = b.beat().epoch;
        Consumer again = instance("a2", "one").join();
        assertThat(again.owned, is(had));
        assertThat("nobody else was disturbed", b.beat().epoch, is(epoch));
        assertThat(a.rejected(), is(Fault.FENCED_INSTANCE_ID));
    }

    @Test
    void aHeartbeatThatMayWaitIsAnsweredAsSoonAsThereIsNews() {
        Consumer a = member("a").join();
        ConsumerHeartbeat patient = a.request(a.epoch, 3_000);
        int quiet = coordinator.send(patient);
        coordinator.pass(2_999);
        assertThat(coordinator.isAnswered(quiet), is(false));
        coordinator.pass(1);
        assertThat(coordinator.response(quiet, patient).assignment(), is(Optional.empty()));
        int told = coordinator.send(patient);
        member("b").join();
        ConsumerHeartbeatResult news = coordinator.response(told, patient);
        assertThat(news.assignment().map(PartitionSet::size), is(Optional.of(6)));
    }

    @Test
    void aMemberIsToldOfItsPartitionsUntilItHasThemAlsoWhenALateRepeatTookTheNews() {
        Consumer a = member("a").join();
        Consumer b = member("b").join();
        a.beat();
        a.beat();
        coordinator.send(b.request(ConsumerHeartbeat.JOIN, 0));
        ConsumerHeartbeat brief = b.brief();
        assertThat(coordinator.ask(brief).assignment().map(PartitionSet::size), is(Optional.of(6)));
        b.beat();
        b.beat();
        assertThat(coordinator.ask(b.brief()).assignment(), is(Optional.empty()));
    }

    @Test
    void theGroupSurvivesThatItsCoordinatorMovesInTheMiddleOfARebalance() {
        Consumer a = member("a").join();
        Consumer b = member("b").join();
        a.beat();
        coordinator.move();
        settle(a, b);
        assertThat(sizes(a, b), is(List.of(6, 6)));
    }

    /** It is told of a topic, cannot take it yet, says what it has, and the topic is deleted and made again. */
    @Test
    void aMemberIsToldWhenAPartitionThatItCouldNotTakeYetIsWithdrawn() {
        Consumer a = new Consumer(coordinator, "g", "a", Optional.empty(), "orders", "later").join();
        a.beat();
        PartitionSet had = a.owned;
        coordinator.change(coordinator.topics.with("later", 2));
        a.take(coordinator.ask(a.brief()));
        assertThat(a.owned.size(), is(14));
        a.owned = had;
        a.epoch = coordinator.ask(a.request(a.epoch, 0)).epoch();
        coordinator.change(coordinator.topics.without("later"));
        assertThat(coordinator.ask(a.brief()).assignment(), is(Optional.of(had)));
        a.beat();
        coordinator.change(coordinator.topics.with(new Topics.Topic(new UUID(7, 7), "later", 2, false)));
        a.beat();
        assertThat(a.owned.size(), is(14));
    }

    @Test
    void whoMayNotHaveHeardTheLastAnswerIsToldAgain() {
        Consumer a = member("a").join();
        a.beat();
        assertThat(coordinator.ask(a.brief()).assignment(), is(Optional.empty()));
        assertThat(coordinator.ask(a.request(a.epoch, 0)).assignment(), is(Optional.of(a.owned)));
    }
}
