package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.DecommissionNode;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.GrowTopics;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.decide.ReassignmentPlanner.DecommissionPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What else happens to a partition while its replicas move. */
final class MoveDecisionsTest {
    private final MachineFixture kit = new MachineFixture().nodes(5);

    private void create(List<Integer> replicas, Map<String, String> configs) {
        MachineFixture.accepted(kit.create(new NewTopic("t", kit.freshId(), -1, -1, Map.of(0, replicas), configs)));
    }

    private TopicPartition key() {
        return new TopicPartition(kit.image.topic("t").orElseThrow().id(), 0);
    }

    private PartitionImage partition(int number) {
        return kit.image.topic("t").orElseThrow().partitions().get(number);
    }

    private void move(List<Integer> target) {
        MachineFixture.accepted(kit.run(new MoveReplicas(List.of(new Move(key(), Optional.of(target)))))
                .getFirst());
    }

    private void fence(int node) {
        MachineFixture.accepted(kit.run(new FenceNode(node, new UUID(7, node), true)));
    }

    private void inSync(Integer... nodes) {
        PartitionImage p = partition(0);
        IsrChange change = new IsrChange(
                key().topicId(),
                0,
                p.leaderEpoch(),
                p.partitionEpoch(),
                List.of(nodes),
                MachineFixture.lives(kit.image));
        MachineFixture.accepted(kit.run(new AlterIsr(p.leader(), new UUID(7, p.leader()), List.of(change)))
                .getFirst());
    }

    @Test
    void aNodeIsLeftAlthoughTheOneThatTakesOverDiesForGood() {
        create(List.of(1, 2, 4), Map.of());
        MachineFixture.accepted(kit.run(new DecommissionNode(4)));
        move(ReassignmentPlanner.planDecommission(kit.image, 4, 100, Set.of())
                .steps()
                .getFirst()
                .replicas());
        assertThat(partition(0).adding(), contains(3));
        fence(3);
        DecommissionPlan waiting = ReassignmentPlanner.planDecommission(kit.image, 4, 100, Set.of());
        assertThat("it may be starting anew", waiting.steps(), is(empty()));
        assertThat(waiting.waitsFor().orElse(""), containsString("node 3, which is not running"));
        move(ReassignmentPlanner.planDecommission(kit.image, 4, 100, Set.of(3))
                .steps()
                .getFirst()
                .replicas());
        inSync(1, 2, 4, 5);
        assertThat(partition(0).replicas(), contains(1, 2, 5));
        fence(4);
        MachineFixture.accepted(kit.run(new UnregisterNode(4)));
        MachineFixture.accepted(kit.run(new UnregisterNode(3)));
    }

    @Test
    void aNodeThatIsToGoItselfTakesNothingOver() {
        create(List.of(1, 2, 4), Map.of());
        kit.run(new DecommissionNode(4));
        move(List.of(1, 2, 3));
        kit.run(new DecommissionNode(3));
        assertThat(
                ReassignmentPlanner.planDecommission(kit.image, 4, 100, Set.of())
                        .steps()
                        .getFirst()
                        .replicas(),
                contains(1, 2, 5));
    }

    @Test
    void aPartitionWithoutLeaderIsNamedAsWhatANodeWaitsFor() {
        create(List.of(4), Map.of());
        kit.run(new DecommissionNode(4));
        move(List.of(1));
        fence(4);
        DecommissionPlan leaving = ReassignmentPlanner.planDecommission(kit.image, 4, 100, Set.of(4));
        assertThat(leaving.waitsFor().orElse(""), containsString("t-0 has no leader"));
    }

    @Test
    void anUncleanElectionEndsAMoveThatWaitedForNobodyElse() {
        create(List.of(3), Map.of());
        move(List.of(1));
        fence(3);
        MachineFixture.accepted(kit.run(new ElectLeaders(ElectLeaders.Election.UNCLEAN, List.of(key())))
                .getFirst());
        assertThat(partition(0).replicas(), contains(1));
        assertThat(partition(0).isMoving(), is(false));
        MachineFixture.accepted(kit.run(new UnregisterNode(3)));
    }

    /** The leader does not wait for those that come in, so nobody who leaves has everything. */
    @Test
    void whoComesInDoesNotRaiseTheNumberBelowWhichNothingIsCommitted() {
        create(List.of(1), Map.of("min.insync.replicas", "2"));
        move(List.of(2, 3));
        inSync(1, 2);
        fence(2);
        assertThat(partition(0).isr(), contains(1));
        assertThat(partition(0).eligible(), is(empty()));
    }

    @Test
    void addedPartitionsHaveAsManyReplicasAsTheTopicAfterTheMove() {
        create(List.of(1, 2), Map.of());
        move(List.of(4, 5));
        MachineFixture.accepted(kit.run(new GrowTopics(List.of(new PartitionIncrease("t", 2, List.of()))))
                .getFirst());
        assertThat(partition(1).replicas(), hasSize(2));
        MachineFixture.accepted(kit.run(new GrowTopics(List.of(new PartitionIncrease("t", 3, List.of(List.of(1, 2))))))
                .getFirst());
    }

    @Test
    void internalTopicsKeepTheNumberByWhichNodesFindTheirState() {
        MachineFixture.accepted(kit.create(kit.topic("__consumer_offsets", 3, 1)));
        Outcome<Integer> grown = kit.run(
                        new GrowTopics(List.of(new PartitionIncrease("__consumer_offsets", 4, List.of()))))
                .getFirst();
        assertThat(MachineFixture.faultOf(grown), is(Fault.INVALID_TOPIC));
        assertThat(kit.image.topic("__consumer_offsets").orElseThrow().partitions(), hasSize(3));
    }

    @Test
    void aMoveKeepsAReplicaThatIsNeededForTheMinimumInSync() {
        create(List.of(1, 2, 3), Map.of("min.insync.replicas", "2"));
        fence(3);
        move(List.of(1, 3));
        assertThat(partition(0).isr(), contains(1, 2));
        assertThat(partition(0).removing(), contains(2));
        MachineFixture.accepted(kit.run(new FenceNode(3, new UUID(7, 3), false)));
        inSync(1, 2, 3);
        assertThat(partition(0).replicas(), contains(1, 3));
        assertThat(partition(0).isMoving(), is(false));
    }

    @Test
    void aMoveToFewerReplicasThanTheMinimumInSyncEnds() {
        create(List.of(1, 2, 3), Map.of("min.insync.replicas", "2"));
        fence(3);
        move(List.of(1));
        assertThat(partition(0).replicas(), contains(1));
    }

    @Test
    void aDecommissionNamesTheReplicaThatItWaitsForAndReplacesItWhenItIsGone() {
        create(List.of(2, 3), Map.of("min.insync.replicas", "2"));
        fence(3);
        MachineFixture.accepted(kit.run(new DecommissionNode(2)));
        move(List.of(4, 3));
        inSync(2, 4);
        assertThat(partition(0).isr(), contains(4, 2));
        assertThat(
                ReassignmentPlanner.planDecommission(kit.image, 2, 100, Set.of())
                        .waitsFor()
                        .orElse(""),
                containsString("node 3, which is not running"));
        move(ReassignmentPlanner.planDecommission(kit.image, 2, 100, Set.of(3))
                .steps()
                .getFirst()
                .replicas());
        inSync(1, 2, 4);
        assertThat(partition(0).replicas(), contains(4, 1));
    }

    @Test
    void aMoveEndsWhenALowerMinimumNoLongerNeedsItsOldReplica() {
        create(List.of(1, 2, 3), Map.of("min.insync.replicas", "2"));
        fence(3);
        move(List.of(1, 3));
        ConfigOp lower = new ConfigOp(ConfigOp.Kind.SET, "min.insync.replicas", "1");
        ConfigChange change = new ConfigChange(true, "t", List.of(lower), Optional.empty());
        MachineFixture.accepted(kit.run(new AlterConfigs(List.of(change))).getFirst());
        assertThat(partition(0).replicas(), contains(1, 3));
    }
}
