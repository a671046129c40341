package io.jofka.node.lab;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class BitFlipsTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final TestLabs labs = new TestLabs("", 1, 2, 3);

    @AfterEach
    void close() {
        labs.close();
    }

    private void inSync(Integer... isr) {
        PartitionImage partition =
                new PartitionImage(ReplicaKit.PARTITION.partition(), ALL, List.of(isr), List.of(), isr[0], 0, 0);
        labs.topics.add(
                new TopicImage("orders", ReplicaKit.PARTITION.topicId(), false, List.of(partition), Map.of(), 0, 0));
    }

    private void fill(Integer... nodes) {
        List.of(nodes).forEach(node -> labs.logs(node).append(3, "a", "b", "c", "d", "e", "f", "g"));
    }

    private void assertRejected(int node, String why) {
        LabOutcome.Rejected rejected = (LabOutcome.Rejected) labs.lab(3).flipBit(node);
        assertThat(rejected.fault(), is(Fault.POLICY_VIOLATION));
        assertThat(rejected.detail(), containsString(why));
    }

    @Test
    void aCommittedBatchIsDamagedAndNoOtherUntilItIsRepaired() {
        inSync(1, 2, 3);
        fill(1, 2, 3);
        assertThat(labs.lab(3).flipBit(1), instanceOf(LabOutcome.Done.class));
        assertThat(labs.logs(1).damage(), contains("offset 1"));
        assertRejected(1, "of orders is damaged on node 1");
        assertRejected(2, "of orders is damaged on node 1");
        assertThat(labs.logs(2).damage(), is(empty()));

        assertThat(labs.logs(1).repairFrom(labs.logs(2)).size(), is(7));
        assertThat(labs.lab(3).flipBit(2), instanceOf(LabOutcome.Done.class));
    }

    @Test
    void recordsThatAreNotCommittedAreLeftAlone() {
        inSync(1, 2, 3);
        ALL.forEach(node -> labs.logs(node).append(0, "a"));
        assertRejected(1, "no in-sync replica with committed records");
    }

    @Test
    void theOnlyInSyncReplicaIsLeftAlone() {
        inSync(1);
        fill(1, 2, 3);
        assertRejected(1, "has no other in-sync replica");
    }

    @Test
    void theCopyMustBeEqualAndOnAnInSyncReplica() {
        inSync(1, 2);
        fill(1, 3);
        labs.logs(2).append(3, "a", "other", "c");
        assertRejected(1, "confirmed that it has an intact copy");
        assertThat(labs.logs(1).damage(), is(empty()));
    }

    @Test
    void twoNodesDoNotRelyOnEachOther() {
        inSync(1, 2);
        fill(1, 2);
        // node 1 announces its flip while its copy is still intact
        labs.onEvent = () -> {
            labs.onEvent = () -> {};
            assertRejected(2, "node 1 is flipping a bit");
        };
        assertThat(labs.lab(1).flipBit(1), instanceOf(LabOutcome.Done.class));
        assertThat(labs.logs(2).damage(), is(empty()));
    }
}
