package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand.DecommissionNode;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.decide.ReassignmentPlanner.DecommissionPlan;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A node is to go, and while its replicas move another one dies for good: that ends while enough nodes live. */
final class SimDeparture {
    private static final int ROUNDS = 30;

    private final SimCluster sim;
    private final MachineFixture kit;
    private final Random random;
    private final int leaving;
    private final int dead;

    SimDeparture(SimCluster sim, MachineFixture kit, Random random) {
        this.sim = sim;
        this.kit = kit;
        this.random = random;
        this.leaving = 1 + random.nextInt(SimCommands.NODES);
        this.dead = 1 + (leaving + random.nextInt(SimCommands.NODES - 1)) % SimCommands.NODES;
    }

    void run() {
        for (int node = 1; node <= SimCommands.NODES; node++) {
            sim.fence(node, false);
            sim.run(new DrainNode(node, false), 1);
        }
        acceptLosses();
        if (sim.run(new DecommissionNode(leaving), 1) instanceof Outcome.Rejected<?> no) {
            assertThat(no.detail(), isStuck(Set.of()), is(true));
            return;
        }
        for (int round = random.nextInt(4); round > 0; round--) {
            move(Set.of());
            sim.catchUp(false);
        }
        sim.fence(dead, true);
        if (random.nextBoolean()) {
            sim.fence(leaving, true);
        }
        Set<Integer> gone = Set.of(dead);
        for (int round = 0; round < ROUNDS && kit.image.load(leaving).replicas() > 0; round++) {
            acceptLosses();
            move(gone);
            sim.catchUp(true);
        }
        DecommissionPlan left = ReassignmentPlanner.planDecommission(kit.image, leaving, 100, gone);
        if (left.held() == 0) {
            sim.fence(leaving, true);
            assertThat(sim.run(new UnregisterNode(leaving), 1), instanceOf(Outcome.Ok.class));
        } else {
            assertThat(left + " of " + kit.image.topics(), isStuck(gone), is(true));
        }
    }

    /** Whether some partition needs more nodes than there are without the one that goes. */
    private boolean isStuck(Set<Integer> gone) {
        return kit.image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.replicas().contains(leaving))
                .anyMatch(partition -> {
                    List<Integer> target = PartitionDraft.without(partition.replicas(), partition.removing());
                    long needed = target.stream()
                            .filter(node -> node == leaving
                                    || (gone.contains(node)
                                            && partition.adding().contains(node)))
                            .count();
                    long free = kit.image.nodes().stream()
                            .map(NodeImage::id)
                            .filter(node -> node != leaving && !gone.contains(node) && !target.contains(node))
                            .count();
                    return needed > free;
                });
    }

    /** As the active controller does. */
    private void move(Set<Integer> gone) {
        List<Move> moves = ReassignmentPlanner.planDecommission(kit.image, leaving, 3, gone).steps().stream()
                .map(step -> new Move(
                        new TopicPartition(
                                kit.image.topic(step.topic()).orElseThrow().id(), step.partition()),
                        Optional.of(step.replicas())))
                .toList();
        moves.forEach(move -> sim.run(new MoveReplicas(List.of(move)), 1));
    }

    /** An operator gives up what only dead nodes have. */
    private void acceptLosses() {
        for (TopicImage topic : kit.image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.leader() < 0) {
                    TopicPartition key = new TopicPartition(topic.id(), partition.partition());
                    sim.run(new ElectLeaders(ElectLeaders.Election.UNCLEAN, List.of(key)), 1);
                }
            }
        }
    }
}
