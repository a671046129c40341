package io.jofka.node.metadata;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.decide.MachineFixture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * As many partitions as a cluster may have: nodes restart, drain and fail, and settings change, by decisions of which each
 * leaves room for others in one batch of the metadata log ({@link MachineFixture#step} knows what the log takes at all).
 */
@Tag("slow")
final class LargeClusterTest {
    private static final int TOPICS = 20;
    private static final long MAX_BYTES = 4 << 20;

    private final MachineFixture kit = new MachineFixture().nodes(3);

    private void fill() {
        int each = MetadataLimits.defaults().maxPartitions() / TOPICS;
        Random random = new Random(1);
        for (int t = 0; t < TOPICS; t++) {
            // half of them are forced; the others lose more with a restart, and so need larger records
            Map<String, String> configs = t % 2 == 0 ? Map.of("durability", "replicated") : Map.of();
            UUID id = new UUID(random.nextLong(), random.nextLong());
            MachineFixture.accepted(kit.create(new NewTopic("t" + t, id, each, 3, Map.of(), configs)));
        }
        kit.largestDecision = 0;
    }

    private void fence(int node, boolean fenced) {
        UUID life = kit.image.node(node).orElseThrow().incarnation();
        MachineFixture.accepted(kit.run(new FenceNode(node, life, fenced)));
    }

    private void minIsr(int number) {
        ConfigOp op = new ConfigOp(ConfigOp.Kind.SET, "min.insync.replicas", Integer.toString(number));
        kit.run(new AlterConfigs(List.of(new ConfigChange(false, "", List.of(op), Optional.empty()))));
    }

    @Test
    void everyDecisionLeavesRoomInOneBatch() {
        minIsr(1);
        fill();
        NodeImage restarted = kit.image.node(2).orElseThrow();
        MachineFixture.accepted(kit.run(RegisterNode.of(
                kit.image, new NodeImage(2, new UUID(8, 2), true, true, true, "", restarted.endpoints(), List.of()))));
        assertThat(kit.image.node(2).orElseThrow().incarnation(), is(new UUID(8, 2)));
        assertThat("others lead", kit.image.load(2).leaders(), is(0));
        kit.run(new DrainNode(1, true));
        assertThat(
                "a drained node leads nothing that another can lead",
                kit.image.load(1).leaders(),
                is(0));
        minIsr(3);
        fence(1, true);
        minIsr(1);
        long eligible = kit.image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> !partition.eligible().isEmpty())
                .count();
        assertThat("partitions with replicas that may lack something", eligible, is(0L));
        assertThat(kit.largestDecision, is(lessThan(MAX_BYTES)));
    }
}
