package io.jofka.node.lab;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.lab.InjectedFault.Scope;
import io.jofka.node.peer.MessageFaults;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedSeed;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ActiveFaultsTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final ActiveFaults faults = new ActiveFaults(clock, new SimulatedSeed(1), 3);

    private void begin(long ttlMs, InjectedFault... what) {
        assertThat(faults.begin(List.of(what), ttlMs), is(true));
    }

    @Test
    void anIsolatedNodeNeitherSendsNorHearsUntilItsTimeIsOver() {
        begin(10_000, InjectedFault.isolated(2));
        assertThat(faults.delayOrLoss(2, 1), is(MessageFaults.LOST));
        assertThat(faults.delayOrLoss(3, 2), is(MessageFaults.LOST));
        assertThat(faults.delayOrLoss(1, 3), is(0));
        clock.advanceMs(9_999);
        assertThat(faults.delayOrLoss(2, 1), is(MessageFaults.LOST));
        assertThat(faults.sweep(), empty());
        clock.advanceMs(1);
        assertThat("over without anybody doing anything", faults.delayOrLoss(2, 1), is(0));
        assertThat(faults.active(), empty());
        assertThat(faults.sweep(), contains(InjectedFault.isolated(2)));
        assertThat(faults.sweep(), empty());
    }

    @Test
    void aJumpOfTheWallClockNeitherShortensNorProlongsAFault() {
        begin(1_000, InjectedFault.isolated(2));
        clock.jumpWallMs(-3_600_000);
        assertThat(faults.delayOrLoss(2, 1), is(MessageFaults.LOST));
        clock.advanceMs(1_000);
        assertThat(faults.delayOrLoss(2, 1), is(0));
    }

    @Test
    void aLinkIsDisturbedInOneDirectionAndTheNewerFaultTakesThePlaceOfTheOlder() {
        begin(10_000, InjectedFault.link(1, 2, 0, 100));
        assertThat(faults.delayOrLoss(1, 2), is(MessageFaults.LOST));
        assertThat(faults.delayOrLoss(2, 1), is(0));
        begin(10_000, InjectedFault.link(1, 2, 250, 0));
        assertThat(faults.delayOrLoss(1, 2), is(250));
        assertThat(faults.active(), hasSize(1));
    }

    @Test
    void aShareOfMessagesIsLost() {
        begin(10_000, InjectedFault.link(1, 2, 0, 30));
        long lost = IntStream.range(0, 10_000)
                .filter(_ -> faults.delayOrLoss(1, 2) == MessageFaults.LOST)
                .count();
        assertThat(lost, greaterThan(2_800L));
        assertThat(lost, lessThan(3_200L));
    }

    @Test
    void beyondTheLimitNothingBegins() {
        begin(10_000, InjectedFault.link(1, 2, 0, 100), InjectedFault.link(1, 3, 0, 100));
        assertThat(faults.begin(List.of(InjectedFault.isolated(1), InjectedFault.slowDisk(1, 5)), 1_000), is(false));
        assertThat(faults.active(), hasSize(2));
        assertThat(faults.diskDelayMs(), is(0));
    }

    @Test
    void healingANodeEndsAllThatConcernsItButNotItsPause() {
        begin(10_000, InjectedFault.link(1, 2, 0, 100), InjectedFault.slowDisk(1, 70), InjectedFault.paused(2));
        assertThat(faults.diskDelayMs(), is(70));
        assertThat(faults.end(Scope.of(2)), contains(InjectedFault.link(1, 2, 0, 100)));
        assertThat(faults.end(Scope.link(1, 2)), empty());
        assertThat(faults.end(Scope.pauseOf(2)), contains(InjectedFault.paused(2)));
        assertThat(faults.end(Scope.ALL), contains(InjectedFault.slowDisk(1, 70)));
        assertThat(faults.diskDelayMs(), is(0));
    }
}
