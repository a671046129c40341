package io.jofka.node.admin.rest;

import io.jofka.api.model.Denial;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Verdict;
import io.jofka.node.common.Network;
import io.jofka.node.rest.JsonBroadcast;
import io.jofka.node.security.AccessDenial;
import io.jofka.node.security.DenialLog;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** The last denials of all nodes. */
public final class ClusterDenials {
    /** Lists the last requests that a node denied. */
    private static final Network.Call CALL = new Network.Call("DENIALS", Network.Lane.CONTROL);

    private static final int REQUEST_TIMEOUT_MS = 1_000;

    private final int self;
    private final DenialLog log;
    private final JsonBroadcast<Denial[]> all;

    /** @param members ids of all registered nodes */
    public ClusterDenials(int self, DenialLog log, Network net, Supplier<List<Integer>> members) {
        this.self = self;
        this.log = log;
        this.all = new JsonBroadcast<>(self, net, CALL, members, Denial[].class);
        all.serve(_ -> localDenials());
    }

    /** Returns the denials of all nodes that respond, newest first. */
    List<Denial> all() {
        return all.ask(new byte[0], REQUEST_TIMEOUT_MS, this::localDenials).stream()
                .flatMap(Arrays::stream)
                .sorted(Comparator.comparing(Denial::lastAt).reversed())
                .toList();
    }

    private Denial[] localDenials() {
        return log.recent().stream().map(this::view).toArray(Denial[]::new);
    }

    private Denial view(DenialLog.Recent recent) {
        AccessDenial denial = recent.denial();
        String principal = denial.caller().principals().getFirst();
        AclRule allowing = new AclRule(
                denial.resource(),
                PatternType.LITERAL,
                principal,
                AclRule.ANY_HOST,
                denial.operation(),
                Permission.ALLOW);
        AclRule denying = denial.verdict() instanceof Verdict.Matched matched ? matched.acl() : null;
        return new Denial(
                Instant.ofEpochMilli(recent.lastMs()),
                self,
                recent.count(),
                denial.rejected(),
                principal,
                denial.caller().address(),
                denial.request(),
                denying == null ? null : AclViews.view(denying),
                denying == null ? AclViews.view(allowing) : null);
    }
}
