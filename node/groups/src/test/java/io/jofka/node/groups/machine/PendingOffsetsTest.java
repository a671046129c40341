package io.jofka.node.groups.machine;

import static io.jofka.node.groups.machine.Coordinator.offset;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.EndTransaction;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.WhilePending;
import io.jofka.node.groups.message.GroupResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PendingOffsetsTest {
    private static final long PRODUCER = 7;

    private final Coordinator coordinator = new Coordinator(FakeTopics.NONE.with("orders", 3));

    private static CommitOffsets commit(NewOffset... offsets) {
        return new CommitOffsets("g", "", -1, Optional.empty(), List.of(offsets), false);
    }

    private static CommitInTransaction pending(long transaction, NewOffset... offsets) {
        return new CommitInTransaction(commit(offsets), PRODUCER, transaction);
    }

    private void end(long transaction, boolean commits) {
        coordinator.ask(new EndTransaction("g", PRODUCER, transaction, commits));
    }

    private static FetchOffsets fetch(boolean stable) {
        return new FetchOffsets(
                "g", Optional.empty(), -1, Optional.empty(), stable ? WhilePending.REFUSE : WhilePending.IGNORE);
    }

    private List<NewOffset> committed() {
        return coordinator.ask(fetch(false)).offsets().stream()
                .map(GroupResponse.CommittedOffset::offset)
                .toList();
    }

    @Test
    void offsetCountsOnceItsTransactionIsCommitted() {
        coordinator.ask(commit(offset("orders", 0, 1)));
        coordinator.ask(pending(1, offset("orders", 0, 5)));
        assertThat(committed(), contains(offset("orders", 0, 1)));
        assertThat(coordinator.rejection(fetch(true)), is(Fault.UNSTABLE_OFFSET_COMMIT));
        coordinator.move();
        end(1, true);
        assertThat(committed(), contains(offset("orders", 0, 5)));
        coordinator.ask(fetch(true));
    }

    @Test
    void onlyRequestedPartitionsWithPendingOffsetsAreReportedAsUnstable() {
        coordinator.ask(commit(offset("orders", 1, 2)));
        coordinator.ask(pending(1, offset("orders", 0, 5), offset("orders", 2, 5)));
        List<TopicPartition> asked = List.of(Coordinator.partition("orders", 0), Coordinator.partition("orders", 1));
        GroupResponse.Offsets response =
                coordinator.ask(new FetchOffsets("g", Optional.empty(), -1, Optional.of(asked), WhilePending.REPORT));
        assertThat(response.unstable().toList(), contains(asked.getFirst()));
        assertThat(response.offsets().getFirst().offset(), is(offset("orders", 1, 2)));
    }

    @Test
    void offsetOfAnAbortedTransactionIsForgotten() {
        coordinator.ask(pending(1, offset("orders", 0, 5)));
        end(1, false);
        assertThat(committed(), empty());
        assertThat(coordinator.ask(new DeleteGroup("g")), is(new GroupResponse.DeletedGroup()));
    }

    @Test
    void laterCommitOutsideOfTheTransactionWins() {
        coordinator.ask(pending(1, offset("orders", 0, 5)));
        coordinator.ask(commit(offset("orders", 0, 3)));
        end(1, true);
        assertThat(committed(), contains(offset("orders", 0, 3)));
    }

    /** Kept as pending, it would never be decided, and consumers that require stable offsets could not start. */
    @Test
    void requestAfterTheEndOfItsTransactionIsRefused() {
        end(1, true);
        assertThat(coordinator.rejection(pending(1, offset("orders", 0, 5))), is(Fault.INVALID_TXN_STATE));
        coordinator.ask(pending(2, offset("orders", 0, 6)));
        end(1, true);
        assertThat("repeated", committed(), empty());
        end(2, true);
        assertThat(committed(), contains(offset("orders", 0, 6)));
    }

    /** Without an append, a former coordinator could answer, while the next one has offsets of the transaction. */
    @Test
    void endOfATransactionIsAppendedAlsoWithoutOffsets() {
        int before = coordinator.logSize();
        end(1, true);
        assertThat(coordinator.logSize(), is(before + 1));
        coordinator.move();
        assertThat(committed(), empty());
    }

    @Test
    void producerWithoutMembershipMayCommitWhileTheGroupHasMembers() {
        new io.jofka.node.groups.machine.Consumer(coordinator, "g", "m", Optional.empty(), "orders").join();
        coordinator.ask(pending(1, offset("orders", 0, 5)));
        assertThat(coordinator.rejection(commit(offset("orders", 0, 5))), is(Fault.UNKNOWN_MEMBER_ID));
        assertThat(
                coordinator.rejection(new CommitInTransaction(
                        new CommitOffsets("g", "other", 1, Optional.empty(), List.of(), false), PRODUCER, 1)),
                is(Fault.UNKNOWN_MEMBER_ID));
    }
}
