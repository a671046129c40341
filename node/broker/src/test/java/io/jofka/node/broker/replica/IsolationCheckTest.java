package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.sim.SimulatedDisk;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Nobody waits for a leader that can acknowledge nothing any more. */
class IsolationCheckTest {
    private static final int SELF = BrokerKit.NODE;
    private static final int OTHER = SELF + 1;

    private static final ProduceOptions ENDLESS = new ProduceOptions(Acks.ALL, 600_000, false);

    private final TestImages images = new TestImages();

    private TopicPartition topic(String name, List<Integer> replicas) {
        PartitionImage partition = new PartitionImage(0, replicas, replicas, List.of(), SELF, 0, 0);
        return new TopicPartition(images.put(name, new UUID(name.hashCode(), 1), partition, Map.of()), 0);
    }

    @Test
    void aLeaderWithoutControllersAndFollowersAnswersWhoWaitsAndTakesNothingMore() throws Exception {
        TopicPartition shared = topic("shared", List.of(SELF, OTHER));
        TopicPartition own = topic("own", List.of(SELF));
        try (BrokerKit kit = new BrokerKit(new SimulatedDisk(), images, BrokerConfig.defaults())) {
            CompletableFuture<ProduceOutcome> waits =
                    kit.broker.produce().produce(shared, Batches.of(kit.now(), "a"), ENDLESS);
            images.contact = MetadataImages.ControllerContact.LOST;
            assertThat(waits.get(60, TimeUnit.SECONDS), instanceOf(ProduceOutcome.Unknown.class));
            ProduceOutcome next =
                    kit.send(shared, Batches.of(kit.now(), "b"), Acks.ALL).get(60, TimeUnit.SECONDS);
            assertThat(((ProduceOutcome.Rejected) next).fault(), is(Fault.LEADER_NOT_AVAILABLE));
            assertThat(kit.produce(own, "c"), instanceOf(ProduceOutcome.Appended.class));
            assertThat(
                    kit.send(shared, Batches.of(kit.now(), "d"), Acks.LEADER).get(60, TimeUnit.SECONDS),
                    instanceOf(ProduceOutcome.Appended.class));
        }
    }

    @Test
    void aGapOfSequencesIsNoFinalAnswerWhileOthersMayLead() {
        TopicPartition own = topic("own", List.of(SELF));
        try (BrokerKit kit = new BrokerKit(new SimulatedDisk(), images, BrokerConfig.defaults())) {
            kit.produce(own, Batches.producer(7, 0, 0, kit.now(), "a"));
            images.contact = MetadataImages.ControllerContact.DOUBTFUL;
            assertThat(
                    fault(kit.produce(own, Batches.producer(7, 0, 5, kit.now(), "f"))), is(Fault.LEADER_NOT_AVAILABLE));
            images.contact = MetadataImages.ControllerContact.CURRENT;
            assertThat(fault(kit.produce(own, Batches.producer(7, 0, 5, kit.now(), "f"))), is(Fault.SEQUENCE_GAP));
        }
    }

    private static Fault fault(ProduceOutcome outcome) {
        return ((ProduceOutcome.Rejected) outcome).fault();
    }
}
