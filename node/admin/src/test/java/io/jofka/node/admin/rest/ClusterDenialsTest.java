package io.jofka.node.admin.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.Verdict;
import io.jofka.node.rest.JsonBroadcast;
import io.jofka.node.security.AccessDenial;
import io.jofka.node.security.DenialLog;
import io.jofka.node.sim.LocalNet;
import io.jofka.node.sim.SimulatedClock;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Denials of several nodes in one list. */
final class ClusterDenialsTest {
    private static final Resource TOPIC = new Resource(ResourceType.TOPIC, "orders");

    private final SimulatedClock clock = new SimulatedClock();
    private final LocalNet net = new LocalNet();

    private ClusterDenials node(int id, DenialLog log) {
        return new ClusterDenials(id, log, net.of(id), () -> List.of(1, 2, 3));
    }

    private static AccessDenial denial(Verdict verdict) {
        Caller caller = Caller.of(Login.ANONYMOUS, "10.0.0.1");
        return new AccessDenial(caller, "FETCH", AclOperation.READ, TOPIC, verdict, true);
    }

    @Test
    void theListHasTheDenialsOfAllNodesThatAnswer() {
        // initializes JSON-B, which can take longer than a node waits for another
        var _ = JsonBroadcast.bytes(List.of());
        DenialLog first = new DenialLog(clock, (_, _) -> {});
        DenialLog second = new DenialLog(clock, (_, _) -> {});
        ClusterDenials here = node(1, first);
        ClusterDenials there = node(2, second);
        AclRule deny = new AclRule(
                TOPIC, PatternType.LITERAL, AclRule.EVERYBODY, AclRule.ANY_HOST, AclOperation.READ, Permission.DENY);
        first.accept(denial(new Verdict.Missing(AclOperation.READ, TOPIC)));
        clock.advanceMs(5);
        second.accept(denial(new Verdict.Matched(deny)));

        for (ClusterDenials asked : List.of(here, there)) {
            assertThat(
                    asked.all().stream()
                            .map(denial ->
                                    denial.node() + " " + (denial.rule() == null) + " " + (denial.missing() == null))
                            .toList(),
                    is(List.of("2 false true", "1 true false")));
        }
    }
}
