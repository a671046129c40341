package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionDamage.Action;
import io.jofka.node.broker.PartitionDamage.Report;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.sim.SimulatedDisk;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DamageServiceTest {
    private final TestImages images = new TestImages();
    private final SimulatedDisk disk = new SimulatedDisk();
    private final TopicPartition partition = new TopicPartition(images.create("t", 1, Map.of()), 0);

    @ParameterizedTest
    @EnumSource
    void replicaThatIsOfflineAfterAReadErrorTellsTheReason(Action action) throws IOException {
        try (BrokerKit kit = new BrokerKit(disk, images)) {
            kit.produce(partition, "a");
            assertThat(kit.broker.damage().ask(1, partition, action).join(), instanceOf(Outcome.Ok.class));
        }
        disk.deleteIfExists(BrokerKit.ROOT.resolve("clean"));
        disk.deleteIfExists(BrokerKit.ROOT.resolve("checkpoint"));
        disk.fail(SimulatedDisk.Operation.READ, ".log");
        try (BrokerKit kit = new BrokerKit(disk, images)) {
            assertThat(kit.produce(partition, "b"), instanceOf(ProduceOutcome.Rejected.class));
            Outcome.Rejected<Report> rejected = (Outcome.Rejected<Report>)
                    kit.broker.damage().ask(1, partition, action).join();
            assertThat(rejected.fault(), is(Fault.STORAGE_OFFLINE));
            assertThat(rejected.detail(), containsString("Cannot read"));
        }
    }
}
