package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.decide.ReassignmentPlanner.DecommissionPlan;
import io.jofka.node.metadata.decide.ReassignmentPlanner.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Plans of moves: what they come to, and that the machine takes them. */
final class ReassignmentPlannerTest {
    private final MachineFixture kit = new MachineFixture();

    private void assign(String name, Map<Integer, List<Integer>> assignment) {
        MachineFixture.accepted(kit.create(kit.assigned(name, assignment)));
    }

    /** Carries the plan out: every move is taken by the machine, and all that come are at once in sync. */
    private void carryOut(List<Step> steps) {
        for (Step step : steps) {
            TopicImage topic = kit.image.topic(step.topic()).orElseThrow();
            TopicPartition key = new TopicPartition(topic.id(), step.partition());
            MachineFixture.accepted(kit.run(new MoveReplicas(List.of(new Move(key, Optional.of(step.replicas())))))
                    .getFirst());
            PartitionImage moving =
                    kit.image.topic(step.topic()).orElseThrow().partitions().get(step.partition());
            NodeImage leader = kit.image.node(moving.leader()).orElseThrow();
            MachineFixture.accepted(kit.run(new MetadataCommand.AlterIsr(
                            leader.id(),
                            leader.incarnation(),
                            List.of(new MetadataCommand.IsrChange(
                                    topic.id(),
                                    step.partition(),
                                    moving.leaderEpoch(),
                                    moving.partitionEpoch(),
                                    moving.replicas(),
                                    MachineFixture.lives(kit.image)))))
                    .getFirst());
        }
    }

    private Map<Integer, Integer> count() {
        Map<Integer, Integer> count = new TreeMap<>();
        kit.image.nodes().forEach(node -> count.put(node.id(), 0));
        kit.image
                .topics()
                .forEach(topic -> topic.partitions()
                        .forEach(p -> p.replicas().forEach(node -> count.merge(node, 1, Integer::sum))));
        return count;
    }

    @Test
    void aNodeIsLeftForOtherRacksFirst() {
        kit.nodes(4, "a", "b", "b", "c");
        assign("t", Map.of(0, List.of(1, 2), 1, List.of(2, 1)));
        DecommissionPlan leaving = ReassignmentPlanner.planDecommission(kit.image, 1, 100, Set.of());
        assertThat(leaving.stuck(), is(0));
        assertThat(
                "rack b is there already",
                leaving.steps(),
                is(List.of(new Step("t", 0, List.of(4, 2)), new Step("t", 1, List.of(2, 4)))));
        carryOut(leaving.steps());
        assertThat(
                ReassignmentPlanner.planDecommission(kit.image, 1, 100, Set.of())
                        .steps(),
                is(empty()));
        assertThat(count().get(1), is(0));
    }

    @Test
    void aNodeThatNobodyCanReplaceIsNotLeft() {
        kit.nodes(3);
        assign("s", Map.of(0, List.of(1, 2)));
        assign("t", Map.of(0, List.of(1, 2, 3)));
        DecommissionPlan leaving = ReassignmentPlanner.planDecommission(kit.image, 1, 100, Set.of());
        assertThat(leaving.stuck(), is(1));
        assertThat(leaving.firstStuck(), is(Optional.of("t-0")));
        assertThat(leaving.steps(), is(List.of(new Step("s", 0, List.of(3, 2)))));
    }
}
