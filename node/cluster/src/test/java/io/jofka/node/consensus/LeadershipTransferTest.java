package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.consensus.SimulatedQuorum.Planted;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The voter that a leader names when it resigns leads the next term. */
final class LeadershipTransferTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void theSuccessorWinsTheFirstElection(int voters) {
        List<Integer> ids = IntStream.range(0, voters).boxed().toList();
        SimulatedQuorum quorum = new SimulatedQuorum(voters, false, Planted.NOTHING, Optional.empty(), _ -> {});
        quorum.links.delayMs = 2;
        quorum.found(ids, ids, 300, 1_000);
        quorum.nodes.forEach(SimulatedVoter::start);
        quorum.run(10_000);
        for (int i = 0; i < 20; i++) {
            LeaderAndEpoch before = replica(quorum, 0).client().leaderAndEpoch();
            int leader = before.leaderId().orElseThrow();
            int successor = (leader + 1 + quorum.timeline.random.nextInt(voters - 1)) % voters;
            replica(quorum, leader).transfer(before.epoch(), successor);
            quorum.run(3_000);
            LeaderAndEpoch after = replica(quorum, 0).client().leaderAndEpoch();
            assertThat("leader after transfer " + i, after.leaderId().orElse(-1), is(successor));
            assertThat(after.epoch(), is(before.epoch() + 1));
        }
    }

    private static RaftReplica replica(SimulatedQuorum quorum, int id) {
        return Objects.requireNonNull(quorum.nodes.get(id).engine()).replica;
    }
}
