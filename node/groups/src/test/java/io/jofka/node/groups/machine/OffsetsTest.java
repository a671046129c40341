package io.jofka.node.groups.machine;

import static io.jofka.node.groups.machine.Coordinator.offset;
import static io.jofka.node.groups.machine.Coordinator.partition;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.DeleteOffsets;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class OffsetsTest {
    private final Coordinator coordinator = new Coordinator(FakeTopics.NONE.with("orders", 3));

    private static CommitOffsets commit(boolean forwardOnly, NewOffset... offsets) {
        return new CommitOffsets("g", "", -1, Optional.empty(), List.of(offsets), forwardOnly);
    }

    private List<NewOffset> committed() {
        return coordinator.ask(new FetchOffsets("g", Optional.empty(), -1, Optional.empty())).offsets().stream()
                .map(GroupResponse.CommittedOffset::offset)
                .toList();
    }

    @Test
    void offsetsOfAGroupWithoutMembersAreKeptAlsoWhenTheCoordinatorMoves() {
        NewOffset first = new NewOffset(partition("orders", 0), 17, OptionalInt.of(3), "note");
        assertThat(
                coordinator.ask(commit(false, first, offset("orders", 1, 4))).results(),
                contains(Optional.empty(), Optional.empty()));
        assertThat(committed(), containsInAnyOrder(first, offset("orders", 1, 4)));
        coordinator.move();
        assertThat(committed(), containsInAnyOrder(first, offset("orders", 1, 4)));
    }

    @Test
    void eachPartitionHasItsOwnResult() {
        NewOffset chatty = new NewOffset(partition("orders", 2), 1, OptionalInt.empty(), "x".repeat(101));
        assertThat(
                coordinator
                        .ask(commit(
                                false, offset("orders", 0, 1), offset("orders", 3, 1), offset("gone", 0, 1), chatty))
                        .results(),
                contains(
                        Optional.empty(),
                        Optional.of(Fault.UNKNOWN_TOPIC_OR_PARTITION),
                        Optional.of(Fault.UNKNOWN_TOPIC_OR_PARTITION),
                        Optional.of(Fault.OFFSET_METADATA_TOO_LARGE)));
        assertThat(committed(), contains(offset("orders", 0, 1)));
    }

    /** kafkajs resets a group to one of the ends by committing -2 or -1. */
    @Test
    void negativeOffsetsAreStoredButAreNoPositions() {
        coordinator.ask(commit(false, offset("orders", 0, 31), offset("orders", 1, 32), offset("orders", 2, 33)));
        assertThat(
                coordinator
                        .ask(commit(false, offset("orders", 0, -2), offset("orders", 1, -1), offset("orders", 2, -3)))
                        .results(),
                contains(Optional.empty(), Optional.empty(), Optional.empty()));
        coordinator.move();
        assertThat(
                committed(),
                containsInAnyOrder(offset("orders", 0, -2), offset("orders", 1, -1), offset("orders", 2, -3)));
        assertThat(
                coordinator
                        .ask(new FetchOffsets("g", Optional.empty(), -1, Optional.empty()))
                        .positions(),
                is(empty()));
    }

    @Test
    void aRepeatThatComesLateDoesNotPutAnOffsetBackWhereOnlyForwardIsAskedFor() {
        coordinator.ask(commit(true, offset("orders", 0, 20)));
        coordinator.ask(commit(true, offset("orders", 0, 10)));
        assertThat(committed(), contains(offset("orders", 0, 20)));
        coordinator.ask(commit(false, offset("orders", 0, 10)));
        assertThat(committed(), contains(offset("orders", 0, 10)));
    }

    @Test
    void aGroupIsDeletedWithItsOffsetsAndOffsetsOneByOne() {
        coordinator.ask(commit(false, offset("orders", 0, 20), offset("orders", 1, 20)));
        coordinator.ask(new DeleteOffsets("g", List.of(partition("orders", 0))));
        assertThat(committed(), contains(offset("orders", 1, 20)));
        coordinator.ask(new DeleteGroup("g"));
        coordinator.move();
        assertThat(committed(), is(empty()));
        assertThat(coordinator.rejection(new DeleteGroup("g")), is(Fault.GROUP_ID_NOT_FOUND));
    }
}
