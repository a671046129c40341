package io.jofka.node.groups.machine;

import static io.jofka.node.groups.machine.Coordinator.offset;
import static io.jofka.node.groups.machine.Coordinator.partition;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.DeleteOffsets;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What administrators see and do; and members that ask for what cannot be. */
final class GroupAdministrationTest {
    private final Coordinator coordinator =
            new Coordinator(FakeTopics.NONE.with("orders", 2).with("other", 1));
    private final Consumer member = new Consumer(coordinator, "g", "m", Optional.empty(), "orders");

    private void commit(String group, String id, int epoch) {
        coordinator.ask(new CommitOffsets(
                group, id, epoch, Optional.empty(), List.of(offset("orders", 0, 1), offset("other", 0, 1)), false));
    }

    @Test
    void groupsAreListedByStateAndType() {
        member.join();
        commit("offsets", "", -1);
        Listed consumers = new Listed("g", GroupType.CONSUMER, GroupState.STABLE, "consumer");
        Listed offsets = new Listed("offsets", GroupType.CLASSIC, GroupState.EMPTY, "");
        assertThat(
                coordinator.ask(new ListGroups(Set.of(), Set.of())).groups(), containsInAnyOrder(consumers, offsets));
        assertThat(
                coordinator
                        .ask(new ListGroups(Set.of(GroupState.STABLE), Set.of()))
                        .groups(),
                contains(consumers));
        assertThat(
                coordinator
                        .ask(new ListGroups(Set.of(), Set.of(GroupType.CLASSIC)))
                        .groups(),
                contains(offsets));
    }

    @Test
    void aMemberIsDescribedWithWhatItHas() {
        member.join();
        Description group = coordinator.ask(new DescribeGroup("g"));
        MemberDescription described = group.members().getFirst();
        assertThat(group.protocol(), is("uniform"));
        assertThat(described.topics(), is(List.of("orders")));
        assertThat(described.assigned(), is(PartitionSet.of(partition("orders", 0), partition("orders", 1))));
        assertThat(described.target(), is(described.assigned()));
        assertThat(described.epoch(), is(group.epoch()));
    }

    @Test
    void aGroupThatHasOnlyOffsetsHasNoAssignor() {
        coordinator.ask(new GroupRequest.CommitOffsets(
                "plain", "", -1, Optional.empty(), List.of(Coordinator.offset("orders", 0, 3)), false));
        assertThat(coordinator.ask(new DescribeGroup("plain")).protocol(), is(""));
    }

    @Test
    void onlyWhatNobodyReadsCanBeDeleted() {
        member.join();
        commit("g", "m", member.epoch);
        assertThat(coordinator.rejection(new DeleteGroup("g")), is(Fault.NON_EMPTY_GROUP));
        assertThat(
                coordinator
                        .ask(new DeleteOffsets("g", List.of(partition("orders", 0), partition("other", 0))))
                        .results(),
                contains(Optional.of(Fault.GROUP_SUBSCRIBED_TO_TOPIC), Optional.empty()));
        Classic worker = new Classic(coordinator, "w", Optional.empty());
        coordinator.ask(member.request(ConsumerHeartbeat.LEAVE, 0));
        worker.join();
        assertThat(
                coordinator.rejection(new DeleteOffsets("g", List.of(partition("orders", 0)))),
                is(Fault.NON_EMPTY_GROUP));
        assertThat(coordinator.rejection(new DeleteOffsets("no", List.of())), is(Fault.GROUP_ID_NOT_FOUND));
    }

    private static ConsumerHeartbeat join(String group, String id, int sessionMs, int rebalanceMs) {
        return new ConsumerHeartbeat(
                group,
                id,
                ConsumerHeartbeat.JOIN,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.of(rebalanceMs),
                OptionalInt.of(sessionMs),
                Optional.of(List.of("orders")),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                new GroupRequest.Client("c", "h"));
    }

    @Test
    void limitsHoldForMembersOfTheConsumerProtocol() {
        assertThat(coordinator.rejection(join("", "x", 10_000, 1_000)), is(Fault.INVALID_GROUP_ID));
        assertThat(coordinator.rejection(join("g", "x", 999, 1_000)), is(Fault.INVALID_SESSION_TIMEOUT));
        assertThat(coordinator.rejection(join("g", "x", 60_001, 1_000)), is(Fault.INVALID_SESSION_TIMEOUT));

        for (int i = 0; i < 5; i++) {
            coordinator.ask(join("g", "m" + i, 10_000, 1_000));
        }
        assertThat(coordinator.rejection(join("g", "x", 10_000, 1_000)), is(Fault.GROUP_MAX_SIZE_REACHED));
        coordinator.ask(join("g", "m0", 10_000, 1_000));
    }
}
