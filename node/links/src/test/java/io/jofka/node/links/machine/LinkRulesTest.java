package io.jofka.node.links.machine;

import static io.jofka.node.metadata.decide.MachineFixture.accepted;
import static io.jofka.node.metadata.decide.MachineFixture.faultOf;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.decide.MachineFixture;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LinkRulesTest {
    private final MachineFixture cluster = new MachineFixture(new LinkRules()).nodes(2);
    private final LinkedTopicRow.Builder row = LinkedTopicRow.newBuilder()
            .setLink("old")
            .setTopicId(
                    accepted(cluster.create(cluster.topic("orders", 2, 2))).id().toString())
            .setPartitions(2);

    private Outcome<Long> store(Optional<LinkedTopicRow.Builder> value) {
        return cluster.run(new MetadataCommand.ChangeTable(
                FeatureTable.LINKS,
                cluster.image.table(FeatureTable.LINKS).revision(),
                Map.of(
                        LinkedTopics.TOPIC + "orders",
                        value.map(one -> one.build().toByteString()))));
    }

    private List<Integer> epochs() {
        return cluster.image.topic("orders").orElseThrow().partitions().stream()
                .map(PartitionImage::leaderEpoch)
                .toList();
    }

    private List<Boolean> copies() {
        return epochs().stream().map(CopyEpochs::isCopy).toList();
    }

    private Outcome<Integer> grow(int partitions) {
        return cluster.run(new MetadataCommand.GrowTopics(
                        List.of(new MetadataCommand.PartitionIncrease("orders", partitions, List.of()))))
                .getFirst();
    }

    private Outcome<String> set(String key, String value) {
        var change = new MetadataCommand.ConfigChange(
                true,
                "orders",
                List.of(new MetadataCommand.ConfigOp(MetadataCommand.ConfigOp.Kind.SET, key, value)),
                Optional.empty());
        return cluster.run(new MetadataCommand.AlterConfigs(List.of(change))).getFirst();
    }

    @Test
    void aRowSwitchesAllPartitionsAndAnElectionSwitchesNone() {
        accepted(store(Optional.of(row)));
        assertThat(copies(), contains(true, true));
        List<Integer> before = epochs();
        cluster.run(new MetadataCommand.FenceNode(1, new UUID(7, 1), true));
        assertThat(epochs(), not(before));
        assertThat(copies(), contains(true, true));
        int highest = Collections.max(epochs());
        accepted(store(Optional.of(row.setState(LinkedTopicRow.State.PROMOTED))));
        assertThat(copies(), contains(false, false));
        assertThat(Collections.max(epochs()), greaterThan(highest));
    }

    @Test
    void aCopyChangesOnlyAsItsRowSays() {
        accepted(store(Optional.of(row)));
        assertThat(faultOf(grow(3)), is(Fault.POLICY_VIOLATION));
        assertThat(faultOf(set("retention.ms", "5")), is(Fault.POLICY_VIOLATION));
        accepted(set("durability", "replicated"));
        accepted(store(Optional.of(row.setPartitions(3).putConfigs("retention.ms", "5"))));
        accepted(grow(3));
        accepted(set("retention.ms", "5"));
        assertThat(copies(), contains(true, true, true));
    }

    @Test
    void theRowOfACopyCannotBeRemoved() {
        accepted(store(Optional.of(row)));
        assertThat(faultOf(store(Optional.empty())), is(Fault.POLICY_VIOLATION));
        accepted(store(Optional.of(row.setState(LinkedTopicRow.State.PROMOTED))));
        accepted(store(Optional.empty()));
    }

    @Test
    void theRowOfAnEarlierTopicWithTheNameHasNoEffect() {
        accepted(store(Optional.of(row.setTopicId(new UUID(9, 9).toString()))));
        assertThat(copies(), contains(false, false));
    }
}
