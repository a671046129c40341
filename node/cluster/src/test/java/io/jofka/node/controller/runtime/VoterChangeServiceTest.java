package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Outcome;
import io.jofka.node.consensus.MetadataLog.VoterChange;
import io.jofka.node.consensus.MetadataLog.VoterOutcome;
import io.jofka.node.controller.QuorumAdmin.Quorum;
import io.jofka.node.controller.QuorumAdmin.Voter;
import io.jofka.node.controller.proto.QuorumResponse;
import io.jofka.node.controller.proto.VoterChangeRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class VoterChangeServiceTest implements VoterChangeService.Removals {
    private static final long RUNS = 100;
    private static final long SILENT = 60_000;

    private final ScriptedLog log = new ScriptedLog();
    private final Set<Integer> removed = new HashSet<>();
    private final VoterChangeService wishes = new VoterChangeService(log, List.of(1, 2, 3, 4), this);

    @Override
    public Set<Integer> nodes() {
        return removed;
    }

    @Override
    public Outcome<Long> set(int node, boolean isRemoved) {
        assertThat(isRemoved ? removed.add(node) : removed.remove(node), is(true));
        return new Outcome.Ok<>(1L);
    }

    private static Voter node(int id, long fetchedMsAgo) {
        return new Voter(id, new UUID(0, id).toString(), 10, 0, fetchedMsAgo, fetchedMsAgo);
    }

    /** Node 1 leads. */
    private static Quorum quorum(List<Voter> voters, Voter... observers) {
        return new Quorum(1, 5, 10, voters, List.of(observers));
    }

    private static final Quorum THREE =
            quorum(List.of(node(1, 0), node(2, RUNS), node(3, RUNS)), node(4, RUNS), node(5, SILENT));

    private static VoterChangeRequest wish(int node, boolean votes) {
        return VoterChangeRequest.newBuilder().setNode(node).setVotes(votes).build();
    }

    private String rejected(Quorum quorum, int node, boolean votes) {
        QuorumResponse response = wishes.handle(() -> quorum, wish(node, votes));
        assertThat(log.voterChanges, is(empty()));
        return response.getRefused().getFault() + ": " + response.getRefused().getDetail();
    }

    @Test
    void whoFollowsIsMadeAVoterWithItsFolder() {
        assertThat(wishes.handle(() -> THREE, wish(4, true)).getDone(), is(true));
        assertThat(log.voterChanges, is(List.of(new VoterChange(true, 4, new UUID(0, 4)))));
    }

    @Test
    void aVoterIsRemovedAndWhatIsSoAlreadyIsDone() {
        assertThat(wishes.handle(() -> THREE, wish(2, true)).getDone(), is(true));
        assertThat(wishes.handle(() -> THREE, wish(4, false)).getDone(), is(true));
        assertThat(log.voterChanges, is(empty()));
        assertThat(wishes.handle(() -> THREE, wish(3, false)).getDone(), is(true));
        assertThat(log.voterChanges, is(List.of(new VoterChange(false, 3, new UUID(0, 3)))));
    }

    @Test
    void ofTwoFoldersTheOneThatIsInUseIsAdded() {
        Voter lost = new Voter(4, new UUID(9, 9).toString(), 10, 0, 1_500, 1_500);
        Quorum both = quorum(List.of(node(1, 0), node(2, RUNS), node(3, RUNS)), lost, node(4, RUNS));
        assertThat(wishes.handle(() -> both, wish(4, true)).getDone(), is(true));
        assertThat(log.voterChanges, is(List.of(new VoterChange(true, 4, new UUID(0, 4)))));
    }

    @Test
    void aDryRunChangesNothing() {
        VoterChangeRequest dry = wish(4, true).toBuilder().setDryRun(true).build();
        assertThat(wishes.handle(() -> THREE, dry).getDone(), is(true));
        assertThat(log.voterChanges, is(empty()));
    }

    @Test
    void aRemovalIsRememberedUntilTheNodeIsAdded() {
        for (int node : List.of(3, 4, 9)) {
            assertThat(wishes.handle(() -> THREE, wish(node, false)).getDone(), is(true));
        }
        assertThat(removed, is(Set.of(3, 4)));
        assertThat(wishes.handle(() -> THREE, wish(4, true)).getDone(), is(true));
        assertThat(removed, is(Set.of(3)));
    }

    @Test
    void whatWouldLeaveNoMajorityIsRefused() {
        Quorum oneAway = quorum(List.of(node(1, 0), node(2, RUNS), node(3, SILENT)));
        assertThat(
                rejected(oneAway, 2, false),
                is("POLICY_VIOLATION: The quorum would have no majority: of 2 voters, only [1] are running and up to"
                        + " date."));
        assertThat(rejected(oneAway, 1, false), containsString("no majority"));
        assertThat(rejected(quorum(List.of(node(1, 0))), 1, false), containsString("the only voter"));
        assertThat(wishes.handle(() -> oneAway, wish(3, false)).getDone(), is(true));
    }

    @Test
    void whoIsSilentOrUnknownIsNotAdded() {
        assertThat(rejected(THREE, 5, true), containsString("NODE_SILENT: Node 5 is not running"));
        assertThat(rejected(THREE, 9, true), containsString("NODE_SILENT: Node 9 is not running"));
    }

    @Test
    void whatTheEngineSaysIsToldInWords() {
        log.voterOutcome = VoterOutcome.NO_CONTROLLER;
        assertThat(
                wishes.handle(() -> THREE, wish(4, true)).getRefused().getDetail(),
                containsString("its own server.cluster.peers must list it"));
        log.voterOutcome = VoterOutcome.UNKNOWN;
        assertThat(wishes.handle(() -> THREE, wish(4, true)).getRefused().getFault(), is("OUTCOME_UNKNOWN"));
        log.voterOutcome = VoterOutcome.NOT_LEADER;
        assertThat(wishes.handle(() -> THREE, wish(4, true)).getRefused().getFault(), is("NOT_CONTROLLER"));
    }
}
