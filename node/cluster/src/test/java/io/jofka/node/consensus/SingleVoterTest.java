package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class SingleVoterTest {
    @Test
    void anAcknowledgedRecordSurvivesAPowerCutAtAnyStepOfItsAppend() {
        int acknowledged = 0;
        for (int seed = 0; seed < 40; seed++) {
            var quorum = new SimulatedQuorum(seed, false, SimulatedQuorum.Planted.NOTHING, Optional.empty(), _ -> {});
            quorum.found(List.of(0), List.of(0), 1_000, 2_000);
            SimulatedVoter node = quorum.nodes.getFirst();
            node.start();
            quorum.run(1_000);
            CompletableFuture<Long> index = node.append(node.applied.led, List.of(new byte[] {'x'}));
            node.crash(1 + seed % 5, true);
            quorum.run(1_000);
            if (index.state() == Future.State.SUCCESS) {
                acknowledged++;
                assertThat("seed " + seed, node.disk.log.endOffset().offset(), greaterThan(index.join()));
            }
        }
        assertThat(acknowledged, greaterThan(0));
    }
}
