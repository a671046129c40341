package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.storage.Log;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LeaderReplicasTest {
    private static final TopicPartition P = new TopicPartition(new UUID(9, 9), 0);
    private static final PartitionSettings SETTINGS =
            PartitionSettings.of(TopicSettings.of(Map.of("durability", "replicated")), 86_400_000L, true, 100);

    private final BrokerKit kit = new BrokerKit();
    private final SimulatedClock clock = new SimulatedClock();
    private final List<Throwable> bugs = new ArrayList<>();
    private final LogStore store = new DirectoryStore(kit.directory);
    private final LeaderReplicas leaders = new LeaderReplicas(
            store,
            new LeaderOpener(1, TestFollowers.context(store, clock, bugs), (_, _) -> false),
            Runnable::run,
            TestFollowers.of(store, clock, Runnable::run, bugs),
            (type, message, details) -> {},
            bugs::add);

    @AfterEach
    void close() {
        leaders.close().join();
        assertThat(bugs, empty());
        kit.close();
    }

    private static PartitionImage image(int partitionEpoch) {
        return new PartitionImage(0, List.of(1, 2, 3), List.of(1, 2), List.of(), 1, 1, partitionEpoch);
    }

    private LeaderReplica leader() {
        return Objects.requireNonNull(Objects.requireNonNull(leaders.get(P)).leader());
    }

    private void append() {
        ByteBuffer batch = Batches.of(1, "v");
        var _ = leader().append(batch, List.of(BatchHeader.read(batch, 0)), LeaderEvent.Ack.LEADER, Long.MAX_VALUE);
    }

    private void fetch(int follower, long offset) {
        leader().step(new LeaderEvent.FollowerFetched<>(follower, new UUID(5, follower), 1, offset, clock.nanos()));
    }

    /** The controller may commit the proposal later, and elect the replica that it names. */
    @Test
    void aReopenedLeaderWaitsForReplicasThatItProposedBefore() {
        leaders.lead(P, image(1), SETTINGS, PreviousRole.NONE);
        append();
        fetch(2, 1);
        assertThat(leader().offsets().highWatermark(), is(1L));
        fetch(3, 1);

        leader().fail(Fault.STORAGE_OFFLINE, "unreadable");
        reopen(image(1));
        append();
        fetch(2, 2);
        assertThat("without node 3", leader().offsets().highWatermark(), is(1L));
        fetch(3, 2);
        assertThat(leader().offsets().highWatermark(), is(2L));
    }

    @Test
    void aNewerPartitionEpochSettlesEarlierProposals() {
        leaders.lead(P, image(1), SETTINGS, PreviousRole.NONE);
        fetch(3, 0);
        reopen(image(2));
        append();
        fetch(2, 1);
        assertThat(leader().offsets().highWatermark(), is(1L));
    }

    private static void append(Log log, ByteBuffer batch) {
        BatchFields.setBaseOffset(batch, 0, log.logEndOffset());
        log.append(new ByteBuffer[] {batch}, List.of(BatchHeader.read(batch, 0)));
    }

    /** Another leader may not have the marker. */
    @Test
    void afterARestartATransactionIsShownOnceItsMarkerIsReplicated() {
        Log log = store.open(P, SETTINGS.log());
        BatchBuilder records =
                new BatchBuilder(Compression.NONE, -1).producer(7, (short) 0, 0).transactional();
        records.append(1, null, Batches.bytes("a"), List.of());
        append(log, records.build(0, -1));
        append(log, Batches.of(1, "v"));
        append(log, new ControlRecord(ControlRecord.Outcome.COMMIT, 0).toBatch(0, -1, 7, (short) 0, 1));
        log.close();

        leaders.lead(P, image(1), SETTINGS, PreviousRole.NONE);
        fetch(2, 2);
        assertThat(leader().offsets().highWatermark(), is(2L));
        assertThat(leader().offsets().lastStableOffset(), is(0L));
        fetch(2, 3);
        assertThat(leader().offsets().lastStableOffset(), is(3L));
    }

    private void reopen(PartitionImage image) {
        leaders.release(
                Objects.requireNonNull(leaders.get(P)),
                Fault.LEADER_NOT_AVAILABLE,
                "reopened",
                () -> false,
                previous -> leaders.lead(P, image, SETTINGS, previous));
    }
}
