package io.jofka.node.partition;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.partition.LeaderEvent.Ack;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A leader whose partition's replicas move. */
final class MovingPartitionTest {
    @Test
    void aPartitionCanBeWrittenWhileItMoves() {
        Leader leader = new Leader(new LeaderRules(false, 2, false), Set.of(1), 1, 0);
        leader.step(new LeaderEvent.IsrCommitted<>(new CommittedReplicas(1, Set.of(1), Set.of(1, 2, 3), Set.of(2, 3))));
        leader.append("a", Headers.plain(1), Ack.ALL);
        assertThat(leader.done("a").baseOffset(), is(0L));
        leader.step(new LeaderEvent.IsrCommitted<>(new CommittedReplicas(2, Set.of(1), Set.of(1, 2, 3))));
        leader.append("b", Headers.plain(1), Ack.ALL);
        assertThat(
                "all count from the end of the move on",
                leader.rejection("b"),
                is(Optional.of(Fault.NOT_ENOUGH_REPLICAS)));
    }
}
