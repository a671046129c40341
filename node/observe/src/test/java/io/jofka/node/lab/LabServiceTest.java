package io.jofka.node.lab;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Network;
import io.jofka.node.peer.FaultyNetwork;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LabServiceTest {
    /** Prints what it is asked for, and fails: its arguments are no files. */
    private static final String FAILS = "/bin/ls";

    private static final String SUCCEEDS = "/bin/echo";

    private TestLabs labs = new TestLabs("", 1, 2, 3);

    @AfterEach
    void close() {
        labs.close();
    }

    private void supervisedBy(String program) {
        labs.close();
        labs = new TestLabs(program, 1, 2, 3);
    }

    private static List<InjectedFault> faults(LabOutcome outcome) {
        if (outcome instanceof LabOutcome.Done(LabState state)) {
            return state.faults().stream().map(LabState.Running::fault).toList();
        }
        throw new AssertionError(outcome.toString());
    }

    private static LabOutcome.Rejected rejected(LabOutcome outcome) {
        if (outcome instanceof LabOutcome.Rejected rejected) {
            return rejected;
        }
        throw new AssertionError(outcome.toString());
    }

    private byte[] call(int from, int to, int timeoutMs) throws Exception {
        return labs.parts(from)
                .net()
                .call(to, Network.Call.COMMAND, new byte[] {1}, timeoutMs)
                .get();
    }

    private void assertHeard(int from, int to) throws Exception {
        assertThat(call(from, to, 60_000), is(new byte[] {1}));
    }

    private void assertUnheard(int from, int to) {
        ExecutionException failure = assertThrows(ExecutionException.class, () -> call(from, to, 200));
        assertThat(failure.getCause(), instanceOf(Network.NetFailure.class));
    }

    private void serve() {
        for (int id = 1; id <= 3; id++) {
            labs.parts(id)
                    .net()
                    .serve(Network.Call.COMMAND, (_, request) -> CompletableFuture.completedFuture(request));
        }
    }

    @Test
    void aNodeIsIsolatedAtTheRequestOfAnotherAndHealedByAThird() throws Exception {
        serve();
        assertHeard(1, 2);
        assertThat(faults(labs.lab(1).isolate(2, 30)), contains(InjectedFault.isolated(2)));
        assertUnheard(1, 2);
        assertUnheard(2, 3);
        assertHeard(1, 3);
        assertThat(faults(labs.lab(3).heal(2)), empty());
        assertHeard(1, 2);
        assertHeard(2, 3);
        assertThat(labs.events.toString(), containsString("2 lab.begun Failure lab: isolation of node 2"));
        assertThat(labs.events.toString(), containsString("2 lab.healed"));
    }

    @Test
    void aFaultEndsByItselfAndIsTold() throws Exception {
        serve();
        labs.lab(1).isolate(2, 30);
        labs.clock.advanceMs(30_000);
        assertHeard(2, 1);
        assertThat(labs.lab(1).state().faults(), empty());
        labs.parts(2).sweep();
        assertThat(labs.events.toString(), containsString("2 lab.expired"));
    }

    @Test
    void aLinkIsCutBothWaysByOneNodeAndHealedInOneDirection() throws Exception {
        serve();
        labs.lab(3).link(1, 2, 0, 100, true, 30);
        assertUnheard(1, 2);
        assertUnheard(2, 1);
        assertHeard(2, 3);
        assertThat(faults(labs.lab(3).healLink(2, 1)), contains(InjectedFault.link(1, 2, 0, 100)));
        // a request still has no answer
        assertUnheard(2, 1);
        labs.lab(2).healLink(1, 2);
        assertHeard(2, 1);
    }

    @Test
    void aPauseIsRememberedByAllOthers() {
        labs.lab(1).pause(2, 30);
        assertThat(labs.signals, contains("pause 2 30000"));
        labs.network.down(2);
        LabState state = labs.lab(3).state();
        assertThat(state.silent(), contains(2));
        assertThat(state.faults().stream().map(LabState.Running::fault).toList(), contains(InjectedFault.paused(2)));
        assertThat("it takes a supervisor", rejected(labs.lab(3).heal(2)).fault(), is(Fault.FEATURE_OFF));
        assertThat(labs.lab(3).state().faults().size(), is(1));
    }

    @Test
    void theSupervisorWakesWhoStandsStill() {
        supervisedBy(SUCCEEDS);
        labs.lab(1).pause(2, 30);
        assertThat(faults(labs.lab(3).resume(2)), empty());
        assertThat(labs.signals, contains("pause 2 30000", "resumed 2"));
        assertThat(labs.lab(1).state().faults(), empty());
        assertThat(faults(labs.lab(1).restart(2)), empty());
    }

    @Test
    void theWordsOfTheSupervisorAreTold() {
        supervisedBy(FAILS);
        LabOutcome.Rejected rejected = rejected(labs.lab(1).restart(2));
        assertThat(rejected.fault(), is(Fault.SUPERVISOR_FAILED));
        assertThat(rejected.detail(), containsString("restart"));
        supervisedBy("/no/such/program");
        assertThat(rejected(labs.lab(1).restart(2)).detail(), containsString("/no/such/program cannot be run"));
    }

    @Test
    void whoDoesNotRunCannotBeDisturbed() {
        labs.lab(1).kill(2);
        assertThat(labs.signals, hasItem("kill 2"));
        labs.network.down(2);
        LabOutcome.Rejected rejected = rejected(labs.lab(1).isolate(2, 30));
        assertThat(rejected.fault(), is(Fault.NODE_SILENT));
        assertThat(rejected.detail(), containsString("Node 2 is not running"));
    }

    @Test
    void whoStandsStillFollowsNoOrderWhenItGoesOn() {
        List<byte[]> orders = new CopyOnWriteArrayList<>();
        labs.halted.put(2, orders);
        assertThat(rejected(labs.lab(1).isolate(2, 30)).detail(), containsString("is not responding"));
        assertThat("it was only asked how it is", orders.size(), is(1));
        assertThat(orders.getFirst(), is(LabWire.REPORT.toByteArray()));
    }

    @Test
    void ordersThatCannotBeReadOrLastTooLongAreRefused() throws Exception {
        Network net = labs.parts(1).net();
        byte[] tooLong =
                LabWire.begin(List.of(InjectedFault.isolated(2)), 3_600_001).toByteArray();
        var report =
                LabWire.report(net.call(2, FaultyNetwork.LAB, tooLong, 1_000).get());
        assertThat(report.orElseThrow().getRefused().isEmpty(), is(false));
        byte[] endless = LabWire.pause(0).toByteArray();
        assertThat(
                LabWire.report(net.call(2, FaultyNetwork.LAB, endless, 1_000).get())
                        .orElseThrow()
                        .getRefused()
                        .isEmpty(),
                is(false));
        assertThat(labs.lab(1).state().faults(), empty());
        assertThat(labs.signals, empty());
    }
}
