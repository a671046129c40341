package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.nullValue;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compaction of several partitions in a broker. */
class HousekeepingTest {
    private static final Map<String, String> COMPACTED =
            Map.of("cleanup.policy", "compact", "segment.bytes", "1048576", "min.cleanable.dirty.ratio", "0.01");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestImages images = new TestImages();

    @Test
    void damagedLogIsReportedAndTheOthersAreCompacted() {
        try (BrokerKit kit = new BrokerKit(disk, images)) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (String name : List.of("a", "b", "c")) {
                partitions.add(new TopicPartition(images.create(name, 1, COMPACTED), 0));
            }
            kit.broker.opened().join();
            Random random = new Random(1);
            for (TopicPartition partition : partitions) {
                for (int i = 0; i < 20; i++) {
                    byte[] value = new byte[150_000];
                    random.nextBytes(value);
                    BatchBuilder batch = new BatchBuilder(Compression.LZ4, -1);
                    batch.append(kit.now(), Batches.bytes("k"), ByteBuffer.wrap(value), List.of());
                    kit.produce(partition, batch.build(0, -1));
                }
            }
            List<LeaderReplica> leaders = kit.broker.leaders();
            TopicPartition damaged = leaders.getFirst().partition();
            disk.flipBit(file(damaged, "00000000000000000000.log"), 61 + 3, 6);
            kit.broker.housekeeper().compaction();
            for (LeaderReplica leader : leaders) {
                boolean broken = leader.partition().equals(damaged);
                assertThat(leader.offline(), nullValue());
                assertThat(leader.log().integrity().needsRepair(), is(broken));
                assertThat(leader.log().sizeBytes(), broken ? greaterThan(2_000_000L) : lessThan(2_000_000L));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"-1, 604800000", "604800000, 151200000", "3000, 30000"})
    void aSegmentSpansAQuarterOfTheRetentionButAtLeastItsInterval(String retentionMs, long segmentMs) {
        TopicSettings topic = TopicSettings.of(Map.of("retention.ms", retentionMs));
        assertThat(PartitionSettings.of(topic, 86_400_000L, true, 30_000).log().segmentMs(), is(segmentMs));
    }

    @Test
    void aNewReplicaDoesNotStartTheRetentionAgain() {
        try (TieredBrokers brokers = new TieredBrokers()) {
            brokers.configs.put("retention.ms", "10000");
            brokers.elect(1);
            brokers.write("a");
            brokers.kit(1).wall.advanceMs(9_000);
            brokers.elect(1, 2);
            TieredBrokers.await("the copy", () -> brokers.offsets(2).logEndOffset() == 1);
            brokers.elect(2);
            BrokerKit moved = brokers.kit(2);
            for (long ms : List.of(1_000L, 1L)) {
                assertThat(brokers.offsets(2).logStartOffset(), is(0L));
                moved.wall.advanceMs(ms);
                moved.broker.housekeeper().retention();
            }
            assertThat(brokers.offsets(2).logStartOffset(), is(1L));
        }
    }

    /** Its own records were replaced by others, so only an empty batch tells of it, or nothing at all. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void producerGoesOnAfterCompactionAtAReplicaWithoutSnapshots(int daysOfSilence) {
        TopicPartition partition;
        try (BrokerKit kit = new BrokerKit(disk, images)) {
            partition = new TopicPartition(images.create("t", 1, COMPACTED), 0);
            kit.broker.opened().join();
            kit.produce(partition, sequenced(kit, 0));
            kit.produce(partition, sequenced(kit, 1));
            kit.wall.advanceMs(TimeUnit.DAYS.toMillis(daysOfSilence));
            for (int pass = 0; pass < 3; pass++) {
                for (int i = 0; i < 12; i++) {
                    BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
                    batch.append(kit.now(), Batches.bytes("mine"), ByteBuffer.wrap(new byte[200_000]), List.of());
                    kit.produce(partition, batch.build(0, -1));
                }
                kit.broker.housekeeper().compaction();
            }
        }
        for (String name : disk.list(BrokerKit.ROOT)) {
            if (name.equals("clean") || name.equals("checkpoint")) {
                remove(BrokerKit.ROOT.resolve(name));
            }
        }
        for (String name : disk.list(BrokerKit.ROOT.resolve(partition.toString()))) {
            if (name.endsWith(".snapshot")) {
                remove(file(partition, name));
            }
        }
        try (BrokerKit kit = new BrokerKit(disk, images)) {
            assertThat(kit.produce(partition, sequenced(kit, 2)), instanceOf(ProduceOutcome.Appended.class));
        }
    }

    @Test
    void housekeepingThatIsStoppedDoesNothingMore() {
        try (BrokerKit kit = new BrokerKit(disk, images)) {
            TopicPartition partition = new TopicPartition(images.create("t", 1, COMPACTED), 0);
            kit.broker.opened().join();
            for (int i = 0; i < 12; i++) {
                BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
                batch.append(kit.now(), Batches.bytes("k"), ByteBuffer.wrap(new byte[200_000]), List.of());
                kit.produce(partition, batch.build(0, -1));
            }
            long size = kit.broker.leaders().getFirst().log().sizeBytes();
            kit.broker.housekeeper().close();
            kit.broker.housekeeper().compaction();
            assertThat(kit.broker.leaders().getFirst().log().sizeBytes(), is(size));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void internalFaultOfOneFollowerLeavesTheOthersTheirCheckpoint(int faulty) {
        try (BrokerKit kit = new BrokerKit(disk, images)) {
            LogStore store = new DirectoryStore(kit.directory);
            List<Throwable> bugs = new ArrayList<>();
            FollowerReplicas followers = TestFollowers.of(store, kit.wall, Runnable::run, bugs);
            List<FollowerReplica> replicas = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                TopicPartition partition = new TopicPartition(new UUID(9, i), 0);
                followers.follow(
                        partition,
                        new PartitionImage(0, List.of(1, 2), List.of(1, 2), List.of(), 2, 2, 2),
                        PartitionSettings.of(TopicSettings.of(Map.of()), 86_400_000L, true, 100));
                FollowerReplica replica = Objects.requireNonNull(followers.get(partition));
                replica.append(replica.position().orElseThrow(), Batches.of(1, "a", "b"), 0, 0, 0);
                replicas.add(replica);
            }
            // no caller may do that, so whoever goes on with the log meets an internal fault
            Objects.requireNonNull(replicas.get(faulty).log()).close();
            new Housekeeper(
                            List::of,
                            followers,
                            TestFollowers.context(store, kit.wall, bugs),
                            new IsolationCheck(1, images, kit.wall))
                    .checkpoint();
            FollowerReplica sound = replicas.get(1 - faulty);
            assertThat(Objects.requireNonNull(sound.log()).flushedOffset(), is(2L));
            assertThat(sound.offlineReason(), is(""));
            sound.close();
        }
    }

    @Test
    void followerKeepsTheCommittedValueUntilALaterTransactionHasEnded() {
        try (BrokerKit kit = new BrokerKit(disk, images)) {
            LogStore store = new DirectoryStore(kit.directory);
            List<Throwable> bugs = new ArrayList<>();
            FollowerReplicas followers = TestFollowers.of(store, kit.wall, Runnable::run, bugs);
            TopicPartition partition = new TopicPartition(new UUID(9, 0), 0);
            followers.follow(
                    partition,
                    new PartitionImage(0, List.of(1, 2), List.of(1, 2), List.of(), 2, 2, 2),
                    PartitionSettings.of(TopicSettings.of(COMPACTED), 86_400_000L, true, 100));
            FollowerReplica replica = Objects.requireNonNull(followers.get(partition));
            Housekeeper housekeeper = new Housekeeper(
                    List::of,
                    followers,
                    TestFollowers.context(store, kit.wall, bugs),
                    new IsolationCheck(1, images, kit.wall));

            replicate(replica, keyed(kit, "k", 1));
            BatchBuilder open = new BatchBuilder(Compression.NONE, -1)
                    .producer(7, (short) 0, 0)
                    .transactional();
            open.append(kit.now(), Batches.bytes("k"), Batches.bytes("open"), List.of());
            replicate(replica, open);
            fill(kit, replica);
            housekeeper.compaction();
            assertThat("the transaction is open", offsets(replica, "k"), contains(0L, 1L));

            long end = replica.position().orElseThrow().offset();
            ControlRecord abort = new ControlRecord(ControlRecord.Outcome.ABORT, 0);
            replica.append(replica.position().orElseThrow(), abort.toBatch(end, 1, 7, (short) 0, kit.now()), 0, end, 0);
            housekeeper.compaction();
            assertThat("another leader may not have the marker", offsets(replica, "k"), contains(0L, 1L));

            fill(kit, replica);
            housekeeper.compaction();
            assertThat("the transaction is aborted", offsets(replica, "k"), contains(0L));
            assertThat(bugs, empty());
            replica.close();
        }
    }

    /** Appends a batch at the end of the follower's log, which is committed up to there. */
    private static void replicate(FollowerReplica replica, BatchBuilder batch) {
        long end = replica.position().orElseThrow().offset();
        replica.append(replica.position().orElseThrow(), batch.build(end, 1), 0, end + 1, 0);
    }

    private static BatchBuilder keyed(BrokerKit kit, String key, int bytes) {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
        batch.append(kit.now(), Batches.bytes(key), ByteBuffer.wrap(new byte[bytes]), List.of());
        return batch;
    }

    private static void fill(BrokerKit kit, FollowerReplica replica) {
        for (int i = 0; i < 12; i++) {
            replicate(replica, keyed(kit, "filler", 200_000));
        }
    }

    private static List<Long> offsets(FollowerReplica replica, String key) {
        Log log = Objects.requireNonNull(replica.log());
        List<Long> offsets = new ArrayList<>();
        for (long next = 0; next < log.logEndOffset(); ) {
            try (LogSlice slice = log.read(next, 1 << 20, log.logEndOffset(), true)) {
                for (BatchReader reader : BatchSequence.of(slice.toBuffer(), InflationLimits.defaults())) {
                    for (LogRecord record : reader) {
                        if (Batches.bytes(key).equals(record.key())) {
                            offsets.add(record.offset());
                        }
                    }
                }
                next = slice.nextOffset();
            }
        }
        return offsets;
    }

    private void remove(Path path) {
        try {
            disk.deleteIfExists(path);
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    private static Path file(TopicPartition partition, String name) {
        return BrokerKit.ROOT.resolve(partition.toString()).resolve(name);
    }

    private static ByteBuffer sequenced(BrokerKit kit, int sequence) {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1).producer(7, (short) 0, sequence);
        batch.append(kit.now(), Batches.bytes("mine"), Batches.bytes("v"), List.of());
        return batch.build(0, -1);
    }
}
