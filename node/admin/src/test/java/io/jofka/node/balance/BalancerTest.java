package io.jofka.node.balance;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import com.google.protobuf.ByteString;
import io.jofka.node.balance.plan.BalancePlanner;
import io.jofka.node.balance.plan.PlannedMove;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.SetBalanceMode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.decide.MachineFixture;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the balancer acts, and when it does not. Each test begins with 36 replicas on three brokers, and a new fourth. */
final class BalancerTest {
    private final ModelCluster cluster = new ModelCluster(new Random(1));
    private final MachineFixture kit = cluster.kit;

    @BeforeEach
    void grow() {
        List.of(1, 2, 3).forEach(id -> cluster.start(id, ""));
        kit.create(kit.topic("t", 12, 3));
        cluster.runUntilBalanced();
        cluster.start(4, "");
    }

    private void waits(int seconds, String reason) {
        int moves = cluster.moves;
        cluster.run(seconds);
        assertThat(cluster.moves, is(moves));
        assertThat(String.valueOf(cluster.status().waitsFor()), containsString(reason));
    }

    @Test
    void aNewBrokerGetsItsShareWithTheFewestCopies() {
        waits(30, "Node 4 came online less than 30 s ago");
        cluster.runUntilBalanced();
        assertThat(cluster.replicasOn(4), is(9));
        assertThat(cluster.copies, is(9));
        assertThat(cluster.events, contains("balance.started", "balance.finished"));
    }

    @Test
    void aChangeOfTheModeStopsEvenMovesThatAreOnTheirWayToTheController() {
        cluster.race = _ -> kit.run(new SetBalanceMode("propose"));
        cluster.run(100);
        assertThat(cluster.status().state(), is("proposed"));
        assertThat(cluster.status().proposals().getFirst().adding(), contains(4));
        kit.run(new SetBalanceMode("off"));
        cluster.run(100);
        assertThat(cluster.status().proposed(), is(0));
        assertThat(cluster.moves, is(0));
    }

    @Test
    void anEarlierClusterProposesUnlessItIsToldOtherwise() {
        ClusterImage earlier = ImageRecords.image(List.of(new MetadataRecord.Cluster("old")), 0, 1);
        assertThat(BalanceState.mode(earlier, "default"), is("propose"));
        assertThat(BalanceState.mode(earlier, "auto"), is("auto"));
        kit.run(new SetBalanceMode("auto"));
        assertThat(BalanceState.mode(kit.image, "off"), is("auto"));
        kit.run(new SetBalanceMode("default"));
        assertThat(BalanceState.mode(kit.image, "off"), is("off"));
    }

    @Test
    void explicitAssignmentsPinTheirPartitions() {
        UUID id = new UUID(9, 9);
        kit.create(new MetadataCommand.NewTopic("own", id, -1, -1, Map.of(0, List.of(1), 1, List.of(1)), Map.of()));
        kit.run(new MetadataCommand.GrowTopics(List.of(new MetadataCommand.PartitionIncrease("own", 3, List.of()))));
        kit.run(new MetadataCommand.GrowTopics(
                List.of(new MetadataCommand.PartitionIncrease("own", 4, List.of(List.of(1))))));
        List.of(0, 1, 3).forEach(number -> cluster.pinned.put(new TopicPartition(id, number), List.of(1)));
        cluster.runUntilBalanced();
        assertThat(cluster.status().pinned(), is(3));
    }

    @Test
    void aLostBrokerIsReplacedOnTimeDespiteAnElection() {
        cluster.stop(1);
        waits(500, "Node 1 is offline");
        cluster.elect();
        waits(400, "Node 1 is offline");
        cluster.run(200);
        assertThat(cluster.replicasOn(1), is(0));
    }

    @Test
    void aBrokerThatReturnsCancelsItsReplacementAlsoUnderANewController() {
        cluster.slow.add(4);
        cluster.stop(1);
        cluster.run(950);
        assertThat(cluster.replicasOn(4), is(4));
        cluster.elect();
        cluster.run(10);
        cluster.start(1, "");
        cluster.run(200);
        assertThat(Collections.frequency(cluster.events, "balance.cancelled"), is(4));
        assertThat(cluster.status().pinned(), is(0));
    }

    private void createOnNode1() {
        List<Integer> one = List.of(1);
        kit.create(new MetadataCommand.NewTopic(
                "own", new UUID(9, 9), -1, -1, Map.of(0, one, 1, one, 2, one, 3, one), Map.of()));
    }

    private List<PlannedMove> planOnRequest() {
        return BalancePlanner.onRequest(kit.image, (topic, _) -> topic.name().equals("own"));
    }

    @Test
    void aPlanOnRequestSparesOnlyExplicitPins() {
        createOnNode1();
        assertThat(planOnRequest().size(), is(3));
        kit.run(new MetadataCommand.PinPartitions("own", OptionalInt.empty(), true));
        assertThat(planOnRequest().size(), is(0));
        kit.run(new MetadataCommand.PinPartitions("own", OptionalInt.of(2), false));
        assertThat(planOnRequest().size(), is(1));
    }

    @Test
    void movesWithoutALeaderAreReportedAndDoNotHoldUpReplacements() {
        createOnNode1();
        List.of(0, 1, 2, 3)
                .forEach(number -> cluster.moveByHand(new TopicPartition(new UUID(9, 9), number), List.of(4)));
        cluster.releaseAll();
        cluster.stop(1);
        cluster.run(1_500);
        assertThat(cluster.replicasOn(1), is(4));
        waits(10, "own-0 cannot move: it has no leader");
    }

    @Test
    void aDrainedBrokerIsNotReplaced() {
        kit.run(new MetadataCommand.DrainNode(1, true));
        cluster.stop(1);
        waits(2_000, "Node 1 is drained");
    }

    @Test
    void nothingMovesWhileHalfOfTheBrokersAreOffline() {
        cluster.stop(1);
        cluster.stop(2);
        waits(2_000, "half of the brokers");
    }

    @Test
    void nothingMovesDuringAnUpgrade() {
        kit.replay(new MetadataRecord.NodeRegistered(new NodeImage(
                2, kit.image.node(2).orElseThrow().incarnation(), true, false, false, "", Map.of(), List.of())));
        waits(200, "Node 2 has not been upgraded");
    }

    @Test
    void pinsThatKeepALostBrokerAreReported() {
        cluster.partitions().keySet().forEach(cluster::pin);
        cluster.stop(1);
        waits(1_000, "Node 1 is gone, but its partitions are pinned");
    }

    @Test
    void aFullBrokerGetsNothingUntilItHasRoom() {
        cluster.capacities.put(4, -1L);
        waits(100, "more than 90 % full");
        cluster.capacities.clear();
        cluster.runUntilBalanced();
        assertThat(cluster.replicasOn(4), is(9));
    }

    @Test
    void aSmallDiskGetsOnlyWhatFits() {
        cluster.sizes.put("t", 40L);
        cluster.capacities.put(4, 100L);
        cluster.run(600);
        assertThat(cluster.replicasOn(4), is(2));
        waits(100, "does not fit on node 4");
        cluster.sizes.put("t", 10L);
        cluster.runUntilBalanced();
        assertThat(cluster.replicasOn(4), is(9));
    }

    @Test
    void aMoveThatFillsItsDiskIsCancelled() {
        cluster.slow.add(4);
        cluster.progresses = true;
        cluster.run(100);
        assertThat(cluster.replicasOn(4), is(4));
        cluster.capacities.put(4, -1L);
        cluster.run(20);
        assertThat(cluster.replicasOn(4), is(0));
    }

    @Test
    void aBrokerGetsTieredPartitionsOnlyWhenItsStoreIsReady() {
        Optional<ByteString> one = Optional.of(ByteString.copyFromUtf8("1"));
        String topic = TierTables.TOPIC + kit.image.topic("t").orElseThrow().id();
        kit.run(new MetadataCommand.ChangeTable(TierTables.STATE, 0, Map.of(TierTables.GENERATION, one, topic, one)));
        cluster.withoutStore.add(4);
        waits(200, "Node 4 gets no tiered partitions");
        cluster.withoutStore.clear();
        cluster.runUntilBalanced();
        assertThat(cluster.replicasOn(4), is(9));
    }

    @Test
    void anInternalTopicGrowsToThreeReplicasAndThenNeedsTwo() {
        String offsets = "__consumer_offsets";
        kit.create(kit.topic(offsets, 8, 1));
        cluster.configure(offsets, "min.insync.replicas", "1");
        cluster.slow.add(4);
        cluster.run(100);
        assertThat(kit.image.topic(offsets).orElseThrow().configs().get("min.insync.replicas"), is("1"));
        cluster.slow.clear();
        cluster.runUntilBalanced();
        TopicImage grown = kit.image.topic(offsets).orElseThrow();
        grown.partitions().forEach(partition -> assertThat(partition.isr().size(), is(3)));
        assertThat(grown.configs().get("min.insync.replicas"), is("2"));
    }

    @Test
    void aSlowMoveGoesOnAndAStalledOneIsTriedAgainLater() {
        cluster.slow.add(4);
        cluster.progresses = true;
        cluster.run(2_000);
        assertThat(cluster.events, contains("balance.started"));
        cluster.progresses = false;
        cluster.run(700);
        assertThat(cluster.replicasOn(4), is(0));
        waits(300, "stalled");
        cluster.slow.clear();
        cluster.runUntilBalanced();
        assertThat(cluster.replicasOn(4), is(9));
    }

    @Test
    void onlyAutomaticMovesLimitTheRate() {
        MoveRate rate = new MoveRate(4, ModelCluster.CONFIG);
        cluster.moveByHand(cluster.partitions().keySet().iterator().next(), List.of(4, 2, 3));
        assertThat(rate.applyAsLong(MetadataImage.empty(), kit.image), is(Long.MAX_VALUE));
        cluster.run(40);
        assertThat(rate.applyAsLong(MetadataImage.empty(), kit.image), is(1L << 20));
        kit.run(new SetBalanceMode("off"));
        assertThat(rate.applyAsLong(MetadataImage.empty(), kit.image), is(1L << 20));
        kit.run(new SetBalanceMode("auto"));
        cluster.runUntilBalanced();
        assertThat(rate.applyAsLong(MetadataImage.empty(), kit.image), is(Long.MAX_VALUE));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10_000})
    void aPlanFor100000PartitionsCopiesOnlyWhatTheNewBrokersNeed(int perTopic) {
        List<MetadataRecord> records = new ArrayList<>();
        for (int id = 0; id < 12; id++) {
            records.add(new MetadataRecord.NodeRegistered(
                    new NodeImage(id, new UUID(0, id), true, false, false, "rack " + id % 3, Map.of(), List.of())));
        }
        for (int i = 0; i < 100_000; i++) {
            UUID id = new UUID(1, i / perTopic);
            if (i % perTopic == 0) {
                records.add(new MetadataRecord.Topic("t" + i, id, false, -1, -1));
            }
            List<Integer> nodes = List.of(i % 6, (i + 1) % 6, (i + 2) % 6);
            records.add(new MetadataRecord.Partition(
                    id, new PartitionImage(i % perTopic, nodes, nodes, List.of(), i % 6, 0, 0)));
        }
        ClusterImage image = ImageRecords.image(records, 1, 1);
        List<PlannedMove> plan = BalancePlanner.plan(image, Set.of(), Set.of(), (_, _) -> true);
        assertThat(
                plan.stream().mapToInt(move -> move.adding().size()).sum(),
                both(greaterThan(148_000)).and(lessThanOrEqualTo(150_000)));
    }
}
