package io.jofka.node.partition;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.partition.LeaderEvent.Ack;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 leads and has deleted three of five records. Node 2 is in sync, node 3 is not. */
final class DeletionsTest {
    private static final long DEADLINE = 1_000;

    private final Leader leader = new Leader(Leader.replicated(), Set.of(1, 2), 3, 0);

    @BeforeEach
    void delete() {
        leader.append("a", Headers.plain(5), Ack.ALL);
        fetch(2, 0);
        leader.step(new LeaderEvent.StartMoved<>(3));
        leader.step(new LeaderEvent.DeleteRequested<>("d", 3, DEADLINE));
    }

    private void fetch(int node, long logStart) {
        leader.step(new LeaderEvent.FollowerFetched<>(
                node, Leader.LIFE, 7, 5, 0, LeaderEvent.Joining.WHEN_CAUGHT_UP, logStart));
    }

    private List<String> responses() {
        return leader.last.stream()
                .<String>mapMulti((effect, responses) -> {
                    if (effect instanceof LeaderEffect.StartConfirmed<String> confirmed) {
                        responses.accept("starts at " + confirmed.offset());
                    } else if (effect instanceof LeaderEffect.StartRejected<String> rejected) {
                        responses.accept(rejected.fault().name());
                    }
                })
                .toList();
    }

    @Test
    void theAnswerWaitsForTheInSyncFollower() {
        assertThat(responses(), is(empty()));
        fetch(2, 2);
        assertThat(responses(), is(empty()));
        fetch(2, 3);
        assertThat(responses(), contains("starts at 3"));
        assertThat(leader.machine.isWaiting(), is(false));
    }

    @Test
    void aFollowerThatLeavesIsNotWaitedFor() {
        leader.step(new LeaderEvent.IsrCommitted<>(new CommittedReplicas(1, Set.of(1), Set.of(1, 2, 3))));
        assertThat(responses(), contains("starts at 3"));
    }

    @Test
    void theAnswerWaitsWhileAReplicaThatIsNotInSyncCanBeElected() {
        leader.step(new LeaderEvent.RulesChanged<>(new LeaderRules(false, 2, false)));
        leader.step(new LeaderEvent.IsrCommitted<>(new CommittedReplicas(1, Set.of(1), Set.of(1, 2, 3))));
        assertThat(responses(), is(empty()));
        fetch(3, 3);
        assertThat(responses(), is(empty()));
        leader.step(new LeaderEvent.IsrCommitted<>(new CommittedReplicas(2, Set.of(1, 3), Set.of(1, 2, 3))));
        assertThat(responses(), contains("starts at 3"));
    }

    @Test
    void aSilentFollowerLeavesAlthoughNothingIsWritten() {
        leader.step(new LeaderEvent.IsrReviewed<>(100, 100));
        assertThat(leader.proposed, is(empty()));
        leader.step(new LeaderEvent.IsrReviewed<>(101, 100));
        assertThat(leader.proposed, contains(Set.of(1)));
    }

    @Test
    void aReplicaJoinsOnlyWithoutTheDeletedRecords() {
        fetch(3, 0);
        assertThat(leader.proposed, is(empty()));
        fetch(3, 3);
        assertThat(leader.proposed, contains(Set.of(1, 2, 3)));
    }

    @Test
    void theOutcomeIsUnknownAtTheDeadline() {
        assertThat(leader.machine.isWaiting(), is(true));
        leader.step(new LeaderEvent.TimePassed<>(DEADLINE - 1));
        assertThat(responses(), is(empty()));
        leader.step(new LeaderEvent.TimePassed<>(DEADLINE));
        assertThat(responses(), contains("OUTCOME_UNKNOWN"));
    }

    @Test
    void theCallerIsSentToTheNextLeader() {
        leader.step(new LeaderEvent.Stopped<>(Fault.NOT_LEADER, "moved"));
        assertThat(responses(), contains("NOT_LEADER"));
    }
}
