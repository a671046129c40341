package io.jofka.node.backup.machine;

import static io.jofka.node.metadata.decide.MachineFixture.accepted;
import static io.jofka.node.metadata.decide.MachineFixture.faultOf;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.decide.MachineFixture;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreDecisionsTest {
    private static final UUID ID = new UUID(77, 77);

    private final MachineFixture cluster = new MachineFixture(new RestoreDecisions()).nodes(2);

    private Outcome<Long> restore(long revision) {
        return cluster.run(new MetadataCommand.Restore(
                revision,
                List.of(
                        new MetadataRecord.ProducerIdBlock(-1, 0, 5_000),
                        new MetadataRecord.Topic("a.b", ID, false, -1, -1),
                        new MetadataRecord.Partition(
                                ID, new PartitionImage(0, List.of(7, 8, 9), List.of(), List.of(), -1, 42, 0)))));
    }

    @Test
    void aPartitionKeepsItsEpochOnTheBrokersThatExist() {
        accepted(restore(0));
        PartitionImage partition =
                cluster.image.partition(new TopicPartition(ID, 0)).orElseThrow();
        assertThat(partition.isr(), containsInAnyOrder(1, 2));
        assertThat(partition.leaderEpoch(), is(42));
        assertThat(accepted(cluster.run(new MetadataCommand.TakeProducerIds(1, 10))), is(5_000L));
    }

    @Test
    void aStepFencesOtherRestores() {
        long revision = accepted(cluster.run(new MetadataCommand.Restore(0, List.of())));
        assertThat(faultOf(restore(0)), is(Fault.PRECONDITION_FAILED));
        accepted(restore(revision));
    }

    @Test
    void aProducerThatCameFirstPreventsTheWholeStep() {
        accepted(cluster.run(new MetadataCommand.TakeProducerIds(1, 10)));
        assertThat(faultOf(restore(0)), is(Fault.PRECONDITION_FAILED));
        assertThat(cluster.image.topics(), empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.b", "a_b"})
    void aTopicThatCameFirstStays(String name) {
        accepted(cluster.create(cluster.topic(name, 1, 1)));
        assertThat(faultOf(restore(0)), is(Fault.TOPIC_ALREADY_EXISTS));
    }
}
