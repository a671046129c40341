package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.consensus.SimulatedQuorum.Planted;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Machines stand still for a moment now and then: collections of garbage, busy neighbours. */
final class PausesTest {
    private static final List<Integer> NODES = List.of(0, 1, 2);
    private static final int ELECTION_MS = 300;
    private static final int FETCH_MS = 800;

    /** Elections while nothing happens but pauses of one node after the other. */
    private static int elections(long seed, int pauseMs) {
        SimulatedQuorum quorum = new SimulatedQuorum(seed, false, Planted.NOTHING, Optional.empty(), _ -> {});
        quorum.links.delayMs = 2;
        quorum.found(NODES, NODES, ELECTION_MS, FETCH_MS);
        quorum.nodes.forEach(SimulatedVoter::start);
        quorum.run(10_000);
        int first = term(quorum);
        for (int i = 0; i < 150; i++) {
            quorum.nodes.get(quorum.timeline.random.nextInt(NODES.size())).pause(pauseMs);
            quorum.run(2_000 + quorum.timeline.random.nextInt(1_000));
        }
        return term(quorum) - first;
    }

    private static int term(SimulatedQuorum quorum) {
        return quorum.nodes.stream()
                .mapToInt(node -> Objects.requireNonNull(node.engine())
                        .replica
                        .client()
                        .leaderAndEpoch()
                        .epoch())
                .max()
                .orElseThrow();
    }

    /** With the engine's own 500 ms for a held fetch it is one of 20 pauses or so. */
    @Test
    void fewPausesOfAQuarterOfASecondAreAnElection() {
        assertThat(elections(7, 250) + elections(8, 250), lessThan(6));
    }
}
