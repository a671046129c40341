package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.broker.replica.proto.ReplicaFetchRequest;
import io.jofka.node.broker.replica.proto.ReplicaFetchResponse;
import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.broker.replica.proto.ReplicaPosition;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.sim.SimulatedClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The fetch requests of three followers of node 2, and how they handle its responses. */
final class ReplicaFetchTest {
    private static final UUID TOPIC = new UUID(9, 9);
    private static final int LEADER = 2;
    private static final PartitionSettings SETTINGS =
            PartitionSettings.of(TopicSettings.of(Map.of("durability", "replicated")), 86_400_000L, true, 100);

    private final BrokerKit kit = new BrokerKit();
    private final SimulatedClock clock = new SimulatedClock();
    private final List<Throwable> bugs = new ArrayList<>();
    private final LogStore store = new DirectoryStore(kit.directory);
    private final FollowerReplicas followers = TestFollowers.of(store, clock, Runnable::run, bugs);

    @BeforeEach
    void follow() {
        for (int i = 0; i < 3; i++) {
            PartitionImage image = new PartitionImage(i, List.of(2, 1), List.of(2, 1), List.of(), LEADER, 1, 1);
            followers.follow(new TopicPartition(TOPIC, i), image, SETTINGS);
        }
    }

    @AfterEach
    void close() {
        followers.close().join();
        kit.close();
    }

    private FollowerReplica replica(int partition) {
        return Objects.requireNonNull(followers.get(new TopicPartition(TOPIC, partition)));
    }

    /** Handles a response with records for some partitions. Returns the partitions in the order of the request. */
    private List<Integer> round(List<Integer> withRecords) throws InvalidProtocolBufferException {
        clock.advanceMs(1);
        ReplicaFetch round = ReplicaFetch.with(LEADER, followers);
        List<ReplicaPosition> requested = ReplicaFetchRequest.parseFrom(round.request(new UUID(1, 1), 0, true))
                .getPositionsList();
        ReplicaFetchResponse.Builder response = ReplicaFetchResponse.newBuilder();
        for (ReplicaPosition position : requested) {
            java.nio.ByteBuffer batch = Batches.of(1, "v");
            io.jofka.api.batch.BatchFields.setBaseOffset(batch, 0, position.getOffset());
            response.addParts(ReplicaFetchResult.newBuilder()
                    .setBatches(
                            withRecords.contains(position.getPartition())
                                    ? ByteString.copyFrom(batch)
                                    : ByteString.EMPTY));
        }
        round.applyResponse(response.build().toByteArray(), store).flushed().join();
        return requested.stream().map(ReplicaPosition::getPartition).toList();
    }

    @Test
    void theFollowerThatHasWaitedLongestComesFirst() throws Exception {
        round(List.of(0));
        round(List.of(2));
        assertThat(round(List.of(1)), contains(1, 0, 2));
        assertThat(round(List.of()), contains(0, 2, 1));
        assertThat(bugs, hasSize(0));
    }

    @Test
    void anInternalErrorInOnePartitionDoesNotAffectOthers() throws Exception {
        Objects.requireNonNull(replica(0).log()).close();
        round(List.of(0, 1, 2));
        assertThat(replica(0).offlineReason().isEmpty(), is(false));
        assertThat(bugs, contains(instanceOf(IllegalStateException.class)));
        for (int other : new int[] {1, 2}) {
            assertThat(Objects.requireNonNull(replica(other).log()).logEndOffset(), is(1L));
        }
    }
}
