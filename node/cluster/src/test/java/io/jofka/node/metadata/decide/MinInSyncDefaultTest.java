package io.jofka.node.metadata.decide;

import static io.jofka.node.metadata.decide.MachineFixture.accepted;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MinInSyncDefaultTest {
    private static final String KEY = "min.insync.replicas";
    private static final String UNSET = "unset";

    private final MachineFixture kit = new MachineFixture().nodes(4);

    private TopicImage topic() {
        return kit.image.topic("t").orElseThrow();
    }

    private String minimum() {
        return topic().configs().getOrDefault(KEY, UNSET);
    }

    private void create(List<Integer> replicas, Map<String, String> configs) {
        accepted(kit.create(new NewTopic("t", kit.freshId(), -1, -1, Map.of(0, replicas), configs)));
    }

    /** The empty name is the cluster. */
    private void configure(String name, String key, String value) {
        ConfigOp op = new ConfigOp(value.equals(UNSET) ? ConfigOp.Kind.DELETE : ConfigOp.Kind.SET, key, value);
        accepted(kit.run(new AlterConfigs(
                        List.of(new ConfigChange(!name.isEmpty(), name, List.of(op), Optional.empty()))))
                .getFirst());
    }

    private void beginMove(List<Integer> target) {
        Move move = new Move(new TopicPartition(topic().id(), 0), Optional.of(target));
        accepted(kit.run(new MoveReplicas(List.of(move))).getFirst());
    }

    private void catchUp() {
        PartitionImage now = topic().partitions().getFirst();
        var change = new IsrChange(
                topic().id(),
                0,
                now.leaderEpoch(),
                now.partitionEpoch(),
                now.replicas(),
                MachineFixture.lives(kit.image));
        accepted(kit.run(new AlterIsr(1, new UUID(7, 1), List.of(change))).getFirst());
    }

    @ParameterizedTest
    @CsvSource({"1, unset", "2, unset", "3, 2", "4, 2", "-1, 2"})
    void aNewTopicGetsItByItsReplicas(int replicas, String expected) {
        configure("", "default.replication.factor", "3");
        var created = accepted(kit.create(kit.topic("t", 2, replicas)));
        assertThat(minimum(), is(expected));
        assertThat(created.configs(), is(topic().configs()));
    }

    @Test
    void anAssignmentGetsItTooAndAResetRestoresIt() {
        create(List.of(1, 2, 3), Map.of());
        assertThat(minimum(), is("2"));
        configure("t", KEY, "1");
        assertThat(minimum(), is("1"));
        configure("t", KEY, UNSET);
        assertThat(minimum(), is("2"));
    }

    @Test
    void aDefaultOfTheClusterAppliesUntilItIsRemoved() {
        configure("", KEY, "3");
        create(List.of(1, 2, 3), Map.of());
        assertThat(minimum(), is(UNSET));
        configure("", KEY, UNSET);
        assertThat(minimum(), is("2"));
    }

    @Test
    void itComesWhenTheThirdReplicaIsInSync() {
        create(List.of(1, 2), Map.of());
        beginMove(List.of(1, 3));
        catchUp();
        beginMove(List.of(1, 3, 4));
        assertThat(minimum(), is(UNSET));
        catchUp();
        assertThat(minimum(), is("2"));
    }

    @Test
    void aChosenValueSurvivesMoreReplicas() {
        create(List.of(1), Map.of(KEY, "1"));
        beginMove(List.of(1, 2, 3));
        catchUp();
        assertThat(minimum(), is("1"));
    }

    @Test
    void aTopicThatHasHadThreeReplicasWithoutItKeepsItsValue() {
        create(List.of(1, 2, 3), Map.of());
        kit.replay(new MetadataRecord.TopicConfig(topic().id(), Map.of(KEY, Optional.empty())));
        configure("t", "retention.ms", "-1");
        beginMove(List.of(1, 2, 4));
        catchUp();
        assertThat(minimum(), is(UNSET));
    }
}
