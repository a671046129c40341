package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.instanceOf;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.replica.proto.ReplicaFetchRequest;
import io.jofka.node.broker.replica.proto.ReplicaFetchResponse;
import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.broker.replica.proto.ReplicaPosition;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.sim.SimulatedClock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How much node 1, which leads three partitions, answers to a follower, and when. */
final class FollowerFetchHandlerTest {
    private static final UUID TOPIC = new UUID(9, 9);
    private static final int FOLLOWER = 2;
    private static final int LARGE = 40_000;
    private static final PartitionSettings SETTINGS =
            PartitionSettings.of(TopicSettings.of(Map.of("durability", "replicated")), 86_400_000L, true, 100);

    private final BrokerKit kit = new BrokerKit();
    private final SimulatedClock clock = new SimulatedClock();
    private final List<Throwable> bugs = new ArrayList<>();
    private final LogStore store = new DirectoryStore(kit.directory);
    private final BrokerContext context = TestFollowers.context(store, clock, bugs);
    private final List<LeaderReplica> leaders = new ArrayList<>();
    private final List<Long> pauses = new ArrayList<>();
    private final ServedCall calls = new ServedCall();

    @BeforeEach
    void lead() {
        LeaderOpener opener = new LeaderOpener(1, context, (_, _) -> false);
        for (int i = 0; i < 3; i++) {
            TopicPartition id = new TopicPartition(TOPIC, i);
            PartitionImage image = new PartitionImage(i, List.of(1, 2), List.of(1, 2), List.of(), 1, 0, 1);
            leaders.add(opener.open(id, store.open(id, SETTINGS.log()), image, SETTINGS, PreviousRole.NONE));
        }
        new FollowerFetchHandler(this::find, new TestImages(), context, pauses::add).serve(calls);
    }

    private PartitionLookup.Found find(TopicPartition partition) {
        return new PartitionLookup.Found.Here(leaders.get(partition.partition()));
    }

    @AfterEach
    void close() {
        leaders.forEach(leader -> leader.close(Fault.SHUTTING_DOWN, "over").join());
        assertThat(bugs, empty());
        kit.close();
    }

    private void append(int partition, int bytes) {
        ByteBuffer batch = Batches.of(1, "v".repeat(bytes));
        BatchHeader header = BatchHeader.read(batch, 0);
        ProduceOutcome outcome = leaders.get(partition)
                .append(batch, List.of(header), LeaderEvent.Ack.LEADER, Long.MAX_VALUE)
                .join();
        assertThat(outcome, instanceOf(ProduceOutcome.Appended.class));
    }

    /** The partitions of which the answer has something; asked for in this order. */
    private List<Integer> fetch(int maxBytes, int maxPartitionBytes, Map<Integer, Long> offsets, Integer... partitions)
            throws InvalidProtocolBufferException {
        ReplicaFetchRequest.Builder ask = ReplicaFetchRequest.newBuilder()
                .setMaxWaitMs(1)
                .setMaxBytes(maxBytes)
                .setMaxPartitionBytes(maxPartitionBytes);
        for (int partition : partitions) {
            ask.addPositions(ReplicaPosition.newBuilder()
                    .setTopicHigh(TOPIC.getMostSignificantBits())
                    .setTopicLow(TOPIC.getLeastSignificantBits())
                    .setPartition(partition)
                    .setLeaderEpoch(0)
                    .setLastEpoch(-1)
                    .setOffset(Objects.requireNonNullElse(offsets.get(partition), 0L)));
        }
        byte[] response =
                calls.handler().handle(FOLLOWER, ask.build().toByteArray()).join();
        List<ReplicaFetchResult> parts =
                ReplicaFetchResponse.parseFrom(response).getPartsList();
        List<Integer> some = new ArrayList<>();
        for (int i = 0; i < partitions.length; i++) {
            if (!parts.get(i).getBatches().isEmpty()) {
                some.add(partitions[i]);
            }
        }
        return some;
    }

    @Test
    void onlyWhoHadAllThereWasIsGivenWhatComesWithinAMoment() throws Exception {
        append(0, LARGE);
        append(0, LARGE);
        append(0, LARGE);
        fetch(LARGE + 1_000, LARGE + 1_000, Map.of(), 0);
        fetch(LARGE + 1_000, LARGE + 1_000, Map.of(0, 1L), 0);
        fetch(LARGE + 1_000, LARGE + 1_000, Map.of(0, 2L), 0);
        assertThat("it catches up: there is more than an answer holds", pauses, empty());
        append(0, 1);
        fetch(LARGE + 1_000, LARGE + 1_000, Map.of(0, 3L), 0);
        assertThat("it had everything, and there is more again", pauses, hasSize(1));
    }

    @Test
    void aBatchAboveThePartitionsLimitGoesAlongWhereThereIsRoom() throws Exception {
        append(0, 100);
        append(1, 3_000);
        append(2, 100);
        assertThat(fetch(8_000, 1_000, Map.of(), 0, 1, 2), contains(0, 1, 2));
        assertThat("no room beside another", fetch(2_000, 1_000, Map.of(), 0, 1, 2), contains(0, 2));
        assertThat("alone it always goes", fetch(2_000, 1_000, Map.of(), 1, 0, 2), contains(1));
    }
}
