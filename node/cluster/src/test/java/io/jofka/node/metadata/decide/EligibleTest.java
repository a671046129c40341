package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Who may lead from outside the in-sync set when the number changes below which nothing is committed. */
final class EligibleTest {
    private static final String MIN_ISR = "min.insync.replicas";

    private final MachineFixture kit = new MachineFixture().nodes(3);

    private void create(Map<String, String> configs) {
        MachineFixture.accepted(
                kit.create(new NewTopic("t", kit.freshId(), -1, -1, Map.of(0, List.of(1, 2, 3)), configs)));
    }

    private Outcome<String> set(boolean topic, String resource, String value) {
        ConfigOp op = new ConfigOp(ConfigOp.Kind.SET, MIN_ISR, value);
        return kit.run(new AlterConfigs(List.of(new ConfigChange(topic, resource, List.of(op), Optional.empty()))))
                .getFirst();
    }

    private void fence(int node, boolean fenced) {
        UUID life = kit.image.node(node).orElseThrow().incarnation();
        MachineFixture.accepted(kit.run(new FenceNode(node, life, fenced)));
    }

    private String state() {
        PartitionImage p = kit.image.topic("t").orElseThrow().partitions().getFirst();
        return "leader " + p.leader() + " isr " + p.isr() + " eligible " + p.eligible();
    }

    /** Node 1 commits alone from the change on; node 2 returns and does not have that. */
    private void onlyTheLastLeaderMayLeadAgain() {
        assertThat(state(), is("leader 1 isr [1] eligible []"));
        fence(1, true);
        fence(2, false);
        assertThat(state(), is("leader -1 isr [1] eligible []"));
        fence(1, false);
        assertThat(state(), is("leader 1 isr [1] eligible []"));
    }

    private void twoOfThreeDie() {
        fence(3, true);
        fence(2, true);
        assertThat(state(), is("leader 1 isr [1] eligible [2]"));
    }

    @Test
    void nobodyIsEligibleAnyMoreWhenTheTopicAsksForFewerInSync() {
        create(Map.of(MIN_ISR, "2"));
        twoOfThreeDie();
        MachineFixture.accepted(set(true, "t", "1"));
        onlyTheLastLeaderMayLeadAgain();
    }

    @Test
    void nobodyIsEligibleAnyMoreWhenTheDefaultOfAllNodesAsksForFewer() {
        MachineFixture.accepted(set(false, "", "2"));
        create(Map.of());
        twoOfThreeDie();
        MachineFixture.accepted(set(false, "", "1"));
        onlyTheLastLeaderMayLeadAgain();
    }

    @Test
    void whoIsEligibleStaysSoWhileNothingCanBeCommitted() {
        create(Map.of(MIN_ISR, "3"));
        twoOfThreeDieOneByOne();
        MachineFixture.accepted(set(true, "t", "2"));
        assertThat(state(), is("leader 1 isr [1] eligible [3, 2]"));
    }

    private void twoOfThreeDieOneByOne() {
        fence(3, true);
        fence(2, true);
        assertThat(state(), is("leader 1 isr [1] eligible [3, 2]"));
    }

    @Test
    void theNumberIsOneForAllNodes() {
        create(Map.of());
        assertThat(MachineFixture.faultOf(set(false, "1", "2")), is(Fault.INVALID_CONFIG));
        assertThat(kit.image.nodeConfigs("1"), is(Map.of()));
        MachineFixture.accepted(set(false, "1", "1"));
        MachineFixture alone = new MachineFixture().nodes(1);
        ConfigOp op = new ConfigOp(ConfigOp.Kind.SET, MIN_ISR, "2");
        MachineFixture.accepted(
                alone.run(new AlterConfigs(List.of(new ConfigChange(false, "1", List.of(op), Optional.empty()))))
                        .getFirst());
    }

    /** The controller's own node, 1, asks for more than the one that leads. */
    @Test
    void aNumberThatASingleNodeHasKeptDoesNotCountForOthers() {
        MachineFixture.accepted(
                kit.create(new NewTopic("t", kit.freshId(), -1, -1, Map.of(0, List.of(2, 3)), Map.of())));
        kit.replay(new MetadataRecord.NodeConfig("1", Map.of(MIN_ISR, Optional.of("2"))));
        fence(3, true);
        assertThat(state(), is("leader 2 isr [2] eligible []"));
    }

    @Test
    void ofAPagedTopicAnEligibleReplicaLeadsWhenTheLastLeaderWasStartedAnew() {
        create(Map.of(MIN_ISR, "2", "durability", "replicated"));
        twoOfThreeDie();
        fence(2, false);
        restart(1);
        assertThat("node 1 may have lost its page cache", state(), is("leader 2 isr [2] eligible []"));
    }

    @Test
    void theLastEligibleReplicaLeadsAfterItsRestartIfNoneIsInSync() {
        create(Map.of(MIN_ISR, "2", "durability", "replicated"));
        twoOfThreeDie();
        fence(3, false);
        TopicImage topic = kit.image.topic("t").orElseThrow();
        PartitionImage p = topic.partitions().getFirst();
        IsrChange resignation = new IsrChange(topic.id(), 0, p.leaderEpoch(), p.partitionEpoch(), List.of(), Map.of());
        kit.run(new AlterIsr(1, kit.image.node(1).orElseThrow().incarnation(), List.of(resignation)));
        assertThat(state(), is("leader -1 isr [] eligible [2]"));
        restart(2);
        fence(2, false);
        assertThat(state(), is("leader 2 isr [2] eligible []"));
    }

    private void restart(int node) {
        NodeImage last = kit.image.node(node).orElseThrow();
        MachineFixture.accepted(kit.run(RegisterNode.of(
                kit.image,
                new NodeImage(
                        node, new UUID(9, node), true, true, true, "", last.endpoints(), last.logDirectories()))));
    }

    @Test
    void whatChangesManyPartitionsIsDecidedInPartsAndTheSettingComesLast() {
        MachineFixture small = new MachineFixture(new MetadataLimits(100, 1_000, 3, 100, 1 << 20, 3)).nodes(2);
        small.create(new NewTopic("t", small.freshId(), 8, 2, Map.of(), Map.of(MIN_ISR, "2")));
        small.run(new FenceNode(2, new UUID(7, 2), true));
        AlterConfigs lower = new AlterConfigs(List.of(
                new ConfigChange(true, "t", List.of(new ConfigOp(ConfigOp.Kind.SET, MIN_ISR, "1")), Optional.empty())));
        Decision<List<Outcome<String>>> first = small.step(lower);
        assertThat(first.unfinished(), is(true));
        assertThat(first.records(), hasSize(3));
        assertThat(small.image.topic("t").orElseThrow().configs().get(MIN_ISR), is("2"));
        small.run(lower);
        TopicImage after = small.image.topic("t").orElseThrow();
        assertThat(after.configs().get(MIN_ISR), is("1"));
        assertThat(after.partitions().stream().allMatch(p -> p.eligible().isEmpty()), is(true));
    }
}
