package io.jofka.node.transactions.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.MemoryLog;
import io.jofka.node.groups.coordinator.MovingLead;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionAction.Cause;
import io.jofka.node.transactions.machine.TransactionAction.WriteMarkers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MarkerGateTest {
    private final List<Runnable> writing = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final MarkerGate gate = new MarkerGate((_, _, done) -> writing.add(done), (_, later) -> timers.add(later));

    private void decide(String group, Cause cause) {
        PartitionSet partitions = PartitionSet.of(new TopicPartition(MovingLead.ORDERS, 0));
        gate.write(
                new WriteMarkers(group, 1, new ProducerEpoch(7, (short) 0), true, partitions, Set.of(group), cause),
                new MemoryLog(),
                () -> {});
    }

    @Test
    void aHoldWaitsForMarkersThatHaveBegunAndKeepsBackTheOthers() {
        decide("before", Cause.PRODUCER);
        gate.watch(1);
        decide("watched", Cause.PRODUCER);
        var held = gate.hold(1, 250);
        decide("held", Cause.PRODUCER);

        writing.removeFirst().run();
        assertThat(held.isDone(), is(false));
        writing.removeFirst().run();

        assertThat(held.resultNow(), is(Optional.of(Set.of("before", "watched"))));
        assertThat(writing, hasSize(0));
        assertThat(gate.release(1), is(true));
        assertThat(writing, hasSize(1));
    }

    @Test
    void aHoldThatExpiresLetsCommitsGoOnAndCannotBeRepeated() {
        gate.watch(1);
        assertThat(gate.hold(1, 250).resultNow().isPresent(), is(true));
        decide("held", Cause.PRODUCER);

        timers.getLast().run();

        assertThat(writing, hasSize(1));
        assertThat(gate.hold(1, 250).resultNow().isPresent(), is(false));
        assertThat(gate.release(1), is(false));
    }

    @Test
    void theDecisionOfAnEarlierCoordinatorEndsAHold() {
        gate.watch(1);
        assertThat(gate.hold(1, 250).resultNow().isPresent(), is(true));

        decide("half written", Cause.EARLIER_DECISION);

        assertThat(gate.release(1), is(false));
    }
}
