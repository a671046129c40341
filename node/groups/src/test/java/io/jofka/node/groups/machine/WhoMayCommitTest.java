package io.jofka.node.groups.machine;

import static io.jofka.node.groups.machine.Coordinator.offset;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Committed;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Commits of members, of those who no longer are, and of strangers. */
final class WhoMayCommitTest {
    private final Coordinator coordinator = new Coordinator(FakeTopics.NONE.with("orders", 4));

    private static CommitOffsets commit(String member, int epoch, NewOffset... offsets) {
        return new CommitOffsets("g", member, epoch, Optional.empty(), List.of(offsets), false);
    }

    private static NewOffset at(TopicPartition partition, long offset) {
        return new NewOffset(partition, offset, OptionalInt.empty(), "");
    }

    private Consumer join(String id) {
        return new Consumer(coordinator, "g", id, Optional.empty(), "orders").join();
    }

    @Test
    void strangersCommitOnlyWhereThereAreNoMembers() {
        assertThat(coordinator.rejection(commit("m", 3, offset("orders", 0, 1))), is(Fault.GROUP_ID_NOT_FOUND));
        coordinator.ask(commit("", -1, offset("orders", 0, 1)));
        assertThat(coordinator.rejection(commit("m", 3, offset("orders", 0, 1))), is(Fault.UNKNOWN_MEMBER_ID));
        join("a");
        assertThat(coordinator.rejection(commit("", -1, offset("orders", 0, 1))), is(Fault.UNKNOWN_MEMBER_ID));
    }

    /** librdkafka sends the instance id of a consumer that assigns itself, franz-go a member id. */
    @Test
    void whoAssignsItselfMayNameItselfWhereThereAreNoMembers() {
        for (long next : new long[] {17, 18, 19}) {
            CommitOffsets named =
                    new CommitOffsets("g", "", -1, Optional.of("i1"), List.of(offset("orders", 2, next)), false);
            assertThat(coordinator.ask(named).results(), contains(Optional.empty()));
            coordinator.ask(commit("somebody", -1, offset("orders", 3, next)));
        }
        join("a");
        assertThat(coordinator.rejection(commit("somebody", -1, offset("orders", 3, 1))), is(Fault.UNKNOWN_MEMBER_ID));
    }

    @Test
    void aKafkaClientCommitsAnyPartitionWithItsEpochAndWithOlderOnesWhatItHasOwnedSince() {
        Consumer a = join("a");
        int alone = a.epoch;
        Consumer b = join("b");
        a.beat().beat();
        b.beat();
        TopicPartition kept = a.owned.toList().getFirst();
        TopicPartition moved = b.owned.toList().getFirst();
        assertThat(coordinator.ask(commit("a", a.epoch, at(moved, 1))).results(), contains(Optional.empty()));
        assertThat(coordinator.rejection(commit("a", alone, at(kept, 2), at(moved, 2))), is(Fault.STALE_MEMBER_EPOCH));

        int shared = a.epoch;
        b.leave(GroupRequest.ConsumerHeartbeat.LEAVE);
        assertThat(a.beat().owned.contains(moved), is(true));
        assertThat(coordinator.ask(commit("a", alone, at(kept, 3))).results(), contains(Optional.empty()));
        assertThat(
                "it had lost the partition in between",
                coordinator.rejection(commit("a", alone, at(moved, 3))),
                is(Fault.STALE_MEMBER_EPOCH));

        coordinator.move();
        assertThat(coordinator.ask(commit("a", shared, at(kept, 4))).results(), contains(Optional.empty()));
        assertThat(
                "compaction has removed its history",
                coordinator.rejection(commit("a", alone, at(moved, 4))),
                is(Fault.STALE_MEMBER_EPOCH));
    }

    @Test
    void aRestMemberCommitsWithItsEpochAndNotWhatAnotherOneHas() {
        Consumer a = new Consumer(coordinator, "g", "a", Optional.empty(), "orders");
        a.client = GroupRequest.Client.rest("127.0.0.1");
        a.join();
        int alone = a.epoch;
        Consumer b = join("b");
        a.beat();
        TopicPartition lost = b.beat().owned.isEmpty()
                ? PartitionSet.of(List.of(0, 1, 2, 3).stream()
                                .map(i -> Coordinator.partition("orders", i))
                                .toList())
                        .minus(a.owned)
                        .toList()
                        .getFirst()
                : b.owned.toList().getFirst();
        TopicPartition kept = a.owned.toList().getFirst();
        assertThat(
                "what it is letting go it still commits",
                coordinator.ask(commit("a", alone, at(lost, 5))).results(),
                contains(Optional.empty()));
        a.beat();
        b.beat();
        assertThat(b.owned.contains(lost), is(true));
        Committed late = coordinator.ask(commit("a", alone, at(kept, 6), at(lost, 6)));
        assertThat(late.results(), contains(Optional.empty(), Optional.of(Fault.STALE_MEMBER_EPOCH)));
        Committed current = coordinator.ask(commit("a", a.epoch, at(kept, 7), at(lost, 7)));
        assertThat(current.results(), contains(Optional.empty(), Optional.of(Fault.STALE_MEMBER_EPOCH)));
        assertThat(coordinator.rejection(commit("a", a.epoch + 1, at(kept, 8))), is(Fault.STALE_MEMBER_EPOCH));
        assertThat(
                coordinator.rejection(new FetchOffsets("g", Optional.of("a"), a.epoch + 1, Optional.empty())),
                is(Fault.STALE_MEMBER_EPOCH));
    }

    @Test
    void aClassicMemberCommitsInItsGenerationUntilTheNextOneBegins() {
        Classic a = new Classic(coordinator, "a", Optional.empty());
        Classic b = new Classic(coordinator, "b", Optional.empty());
        int join = a.join();
        coordinator.pass(200);
        GroupResponse.Joined joined = a.joined(join);
        assertThat(coordinator.rejection(commit("a", 1, offset("orders", 0, 1))), is(Fault.REBALANCE_IN_PROGRESS));
        a.sync(joined.members());
        coordinator.ask(commit("a", 1, offset("orders", 0, 1)));
        int other = b.join();
        coordinator.ask(commit("a", 1, offset("orders", 0, 2)));
        a.joined(a.join());
        b.joined(other);
        assertThat(coordinator.rejection(commit("a", 1, offset("orders", 0, 3))), is(Fault.ILLEGAL_GENERATION));
    }

    @Test
    void aClassicMemberThatCommitsLives() {
        Classic a = new Classic(coordinator, "a", Optional.empty());
        int join = a.join();
        coordinator.pass(200);
        a.sync(a.joined(join).members());
        for (long next = 1; next <= 5; next++) {
            coordinator.pass(a.sessionMs - 1_000);
            coordinator.ask(commit("a", 1, offset("orders", 0, next)));
        }
        coordinator.ask(a.beat());
        coordinator.pass(a.sessionMs + 1);
        assertThat(coordinator.rejection(a.beat()), is(Fault.UNKNOWN_MEMBER_ID));
    }

    @Test
    void offsetsOfAClassicGroupAreReadByWhoIsNoMemberAnyMore() {
        Classic a = new Classic(coordinator, "a", Optional.empty());
        int join = a.join();
        coordinator.pass(200);
        a.sync(a.joined(join).members());
        coordinator.ask(commit("a", 1, offset("orders", 1, 42)));
        assertThat(
                coordinator
                        .ask(new FetchOffsets("g", Optional.of("gone"), 7, Optional.empty()))
                        .offsets()
                        .getFirst()
                        .offset(),
                is(offset("orders", 1, 42)));
    }
}
