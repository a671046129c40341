package io.jofka.node.resilience;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;

import io.jofka.api.model.Resilience;
import io.jofka.node.controller.QuorumAdmin.Controllers;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.decide.MachineFixture;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes, of which the first two share a rack. */
final class ResilienceCheckTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final MachineFixture kit = new MachineFixture().nodes(0);

    @BeforeEach
    void start() {
        for (int id : ALL) {
            NodeImage node = new NodeImage(
                    id,
                    new UUID(0, id),
                    true,
                    true,
                    true,
                    id < 3 ? "a" : "b",
                    NodeImage.withLevel(Map.of()),
                    List.of());
            kit.run(MetadataCommand.RegisterNode.of(kit.image, node));
            kit.run(new MetadataCommand.FenceNode(id, node.incarnation(), false));
        }
        kit.create(kit.topic("t", 3, 3));
    }

    private Resilience check(List<Integer> voters, List<Integer> running, int minInSync) {
        return new ResilienceCheck(kit.image, new Controllers(voters, ALL, Set.of(3)), Set.copyOf(running))
                .run(_ -> minInSync);
    }

    private static List<String> risks(Resilience found) {
        return found.risks().stream()
                .map(risk -> risk.cause() + " " + risk.nodes() + risk.racks())
                .toList();
    }

    @Test
    void aRackWithTwoOfThreeNodesIsNamed() {
        Resilience found = check(ALL, ALL, 2);
        assertThat(found.summary(), is("The cluster survives the loss of any one node, but not of rack a."));
        assertThat(risks(found), contains("voters [][a]", "racks [][a]"));
    }

    @Test
    void listedControllersThatDoNotVoteDoNotCount() {
        Resilience found = check(List.of(1), List.of(1), 1);
        assertThat(risks(found), contains("voters [1][a]", "settings [][]", "settings [][]"));
        assertThat(found.risks().getLast().command(), is("jofka raft add 3"));
    }

    @Test
    void whileOneNodeIsDownNoOtherMayFail() {
        kit.run(new MetadataCommand.FenceNode(3, new UUID(0, 3), true));
        Resilience found = check(ALL, List.of(1, 2), 2);
        assertThat(found.summary(), is("The cluster does not survive the loss of node 1 or 2."));
        assertThat(risks(found), hasItems("voters [1, 2][]", "out-of-sync [1, 2][]"));
    }

    private List<Integer> neededForNow(List<Integer> voters, List<Integer> running) {
        ResilienceCheck check =
                new ResilienceCheck(kit.image, new Controllers(voters, voters, Set.of()), Set.copyOf(running));
        var _ = check.run(_ -> 2);
        return ALL.stream().filter(check::isNeededForNow).toList();
    }

    @Test
    void aRestartWaitsForOtherNodesButNotForALastingRisk() {
        kit.create(kit.topic("single", 3, 1));
        assertThat(neededForNow(List.of(1), List.of(1)), is(List.of()));
        assertThat("a voter is down", neededForNow(ALL, List.of(1, 3)), is(List.of(1, 3)));

        kit.run(new MetadataCommand.FenceNode(3, new UUID(0, 3), true));

        assertThat("a replica is down", neededForNow(List.of(1), List.of(1)), is(List.of(1, 2)));
    }

    @Test
    void aMinimumThatNeedsAllReplicasIsLowered() {
        Resilience found = check(ALL, ALL, 3);
        assertThat(found.survivesAnyNode(), is(false));
        assertThat(found.risks().getLast().command(), is("jofka config set --topic t min.insync.replicas=2"));
    }

    @Test
    void allRisksAreCountedAndTheFirstListed() {
        IntStream.range(0, 120).forEach(number -> kit.create(kit.topic("single-" + number, 3, 1)));
        Resilience found = check(ALL, ALL, 1);
        assertThat(found.totalRisks(), is(121));
        assertThat(found.risks().size(), is(100));
        assertThat(found.risks().getLast().cause(), is("replicas"));
    }

    @Test
    void withoutAMajorityNothingIsSurvivable() {
        Resilience found = check(ALL, List.of(1), 1);
        assertThat(found.hasQuorum(), is(false));
        assertThat(risks(found), contains("voters [1, 2, 3][a, b]"));
    }
}
