package io.jofka.node.broker.replica;

import static io.jofka.node.broker.replica.TieredBrokers.ALL;
import static io.jofka.node.broker.replica.TieredBrokers.P;
import static io.jofka.node.broker.replica.TieredBrokers.await;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.RemoteReads;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Retention;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogIntegrity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Replicas of a tiered partition. They work without an answer from the object store. */
@Execution(ExecutionMode.CONCURRENT)
final class TieredReplicasTest {
    private final TieredBrokers brokers = new TieredBrokers();

    @AfterEach
    void close() {
        brokers.close();
    }

    private long logStart(int node) {
        return brokers.offsets(node).logStartOffset();
    }

    private ProduceOutcome.Appended idempotent(int node, int sequence) {
        return (ProduceOutcome.Appended)
                brokers.kit(node).produce(P, Batches.producer(7, 0, sequence, brokers.later(), "v"));
    }

    private static Path segment(long offset) {
        return BrokerKit.ROOT.resolve(P.toString()).resolve("%020d.log".formatted(offset));
    }

    /** KAFKA-15351. */
    @Test
    void uploadedSegmentsGoByThemselvesAndTheLogStartSurvivesElectionAndRestart() {
        brokers.elect(1, 2);
        brokers.write("a", "b", "c", "d");
        brokers.point(ALL, 0, 3, 0);
        await("both have deleted", () -> brokers.firstSegment(1) == 3 && brokers.firstSegment(2) == 3);
        assertThat(List.of(logStart(1), logStart(2)), contains(0L, 0L));
        brokers.elect(2, 1);
        assertThat(logStart(2), is(0L));
        brokers.start(2, brokers.stop(2));
        assertThat(logStart(2), is(0L));
    }

    @Test
    void neitherRetentionNorADefaultOfCompactionRemovesWhatIsNotUploaded() {
        brokers.configs.put("retention.ms", "1");
        brokers.point(ALL, 0, 0, -1);
        brokers.images(1).configure(Map.of("log.cleanup.policy", "compact,delete"));
        brokers.elect(1);
        brokers.write("a", "b", "c");
        Broker broker = brokers.kit(1).broker;
        assertThat(broker.tieredLeaders().getFirst().topic().compact(), is(true));
        broker.housekeeper().retention();
        broker.housekeeper().compaction();
        assertThat(brokers.kit(1).values(P, 0), contains("a", "b", "c"));
    }

    @Test
    void defaultSegmentsShrinkWithTheLocalRetention() {
        RemoteLog none = new RemoteLog("", 0, 0, RemoteLog.ManifestRef.NONE);
        List<Long> mebibytes = Stream.of("-2", "209715200", "1")
                .map(bytes -> TopicSettings.of(Map.of("local.retention.bytes", bytes)))
                .map(topic -> PartitionSettings.of(topic, 1, true, 100)
                                .tiered(none)
                                .log()
                                .segmentBytes()
                        >> 20)
                .toList();
        assertThat(mebibytes, contains(128L, 50L, 16L));
    }

    /** KAFKA-19952. */
    @Test
    void expiredRecordsThatWereNeverUploadedLeaveAFullDisk() {
        brokers.configs.remove("local.retention.bytes");
        brokers.elect(1);
        brokers.kit(1).produce(P, "a", "b");
        brokers.write("c");
        brokers.kit(1).disk.limitFreeBytes(0);
        brokers.point(ALL, 1, 1, -1);
        await(
                "lookups skip the first record",
                () -> brokers.kit(1).broker.leaders().getFirst().localStart() == 1);
        brokers.point(ALL, 3, 3, -1);
        brokers.retainFrom(1, 3);
        assertThat(logStart(1), is(3L));
        brokers.kit(1).disk.limitFreeBytes(1L << 30);
    }

    @Test
    void recordsDeletedBeforeTieringStayDeleted() {
        brokers.elect(1, 2);
        brokers.write("a", "b", "c");
        brokers.kit(1).broker.offsets().deleteRecords(P, 2).join();
        brokers.point(ALL, 0, 0, -1);
        assertThat(logStart(1), is(2L));
        brokers.elect(2, 1);
        assertThat(logStart(2), is(2L));
    }

    @Test
    void deletionTakesEffectOnlyOnceThePointerHasIt() {
        brokers.elect(1);
        brokers.write("a", "b", "c", "d");
        brokers.point(ALL, 0, 3, 0);
        brokers.retainFrom(1, 3);
        Broker broker = brokers.kit(1).broker;
        assertThat(
                broker.offsets().deleteRecords(P, 2).join(),
                is(Outcome.<Long>rejected(Fault.REMOTE_UNAVAILABLE, MissingStore.WHY)));
        CompletableFuture<List<Outcome<Long>>> commit = new CompletableFuture<>();
        broker.setRemoteStorage(new MissingStore(), commits -> {
            assertThat(commits.getFirst().log().logStart(), is(2L));
            return commit;
        });
        assertThat(
                ((Outcome.Rejected<Long>) broker.offsets().deleteRecords(P, 5).join()).fault(),
                is(Fault.OFFSET_OUT_OF_RANGE));
        CompletableFuture<Outcome<Long>> deletion = broker.offsets().deleteRecords(P, 2);
        assertThat(deletion.isDone(), is(false));
        assertThat(logStart(1), is(0L));
        commit.complete(List.of(new Outcome.Ok<>(2L)));
        assertThat(deletion.join(), is(new Outcome.Ok<>(2L)));
        assertThat(logStart(1), is(2L));
    }

    @Test
    void newReplicaWithAStaleImageCopiesOnlyTheEndAndKnowsRemoteProducersAfterAPowerCut() {
        brokers.configs.remove("local.retention.bytes");
        brokers.elect(1);
        brokers.write("a");
        idempotent(1, 0);
        brokers.write("b");
        brokers.point(List.of(1), 0, 2, 0);
        brokers.elect(1, 2);
        brokers.write("c");
        assertThat(brokers.firstSegment(2), is(2L));
        brokers.stop(1);
        SimulatedDisk disk = withoutSnapshots(2);
        brokers.point(ALL, 0, 2, 0);
        brokers.assign(2);
        brokers.start(2, disk);
        assertThat(idempotent(2, 0), is(new ProduceOutcome.Appended(1, 1, -1, 0, true)));
    }

    /** Stops a node and leaves its disk as after a power cut before the first checkpoint. */
    private SimulatedDisk withoutSnapshots(int node) {
        SimulatedDisk disk = brokers.stop(node);
        Path directory = BrokerKit.ROOT.resolve(P.toString());
        disk.list(directory).stream()
                .filter(name -> name.endsWith(".snapshot"))
                .forEach(name -> disk.cutFile(directory.resolve(name), 0));
        disk.cutFile(BrokerKit.ROOT.resolve("checkpoint"), 0);
        return disk;
    }

    @Test
    void localRetentionKeepsTheProducersOfDeletedSegments() {
        brokers.elect(1, 2);
        idempotent(1, 0);
        brokers.write("a");
        brokers.point(ALL, 0, 1, 0);
        brokers.retainFrom(1, 1);
        brokers.retainFrom(2, 1);
        Map.of(1, withoutSnapshots(1), 2, withoutSnapshots(2)).forEach((node, disk) -> {
            brokers.assign(node);
            brokers.start(node, disk);
            assertThat(idempotent(node, 0).duplicate(), is(true));
            brokers.stop(node);
        });
    }

    @Test
    void newReplicaHidesTheLocalPartOfATransactionThatWasAbortedAcrossTheRemoteEnd() {
        brokers.elect(1);
        Broker first = brokers.kit(1).broker;
        first.setTransactionAdmission(
                (_, _) -> CompletableFuture.completedFuture(new TransactionAdmission.Response.Admitted(1)));
        var options = new ProduceService.ProduceOptions(
                ProduceService.Acks.ALL, 10_000, false, Optional.of(new ProduceService.Transaction("id", true)));
        for (int i = 0; i < 2; i++) {
            first.produce()
                    .produce(P, Batches.transactional(7, (short) 0, i, brokers.later(), List.of("x")), options)
                    .join();
        }
        first.markers()
                .write(P, 0, new TransactionMarkers.Marker(7, (short) 0, 1, false, 0), 10_000)
                .join();
        first.produce()
                .produce(P, Batches.transactional(8, (short) 0, 0, brokers.later(), List.of("open")), options)
                .join();
        brokers.point(ALL, 0, 1, 0);
        brokers.elect(1, 2);
        brokers.write("a");
        brokers.elect(2, 1);
        assertThat(
                brokers.kit(2).broker.leaders().getFirst().log().abortedIn(1, 5),
                contains(new Log.AbortedTransaction(7, 1, 2, 3)));
        assertThat(brokers.offsets(2).lastStableOffset(), is(3L));
    }

    @Test
    void emptyReplicasOfARestoredPartitionContinueAtTheRemoteEnd() {
        brokers.assign(1, 2);
        brokers.point(ALL, 10, 50, 0);
        brokers.elect(1, 2);
        brokers.write("a");
        assertThat(brokers.offsets(1), is(new PartitionOffsets(10, 51, 51, 51, 1)));
        assertThat(brokers.firstSegment(2), is(50L));
    }

    @Test
    void runningLeaderReopensWhenThePointerPassesItsEnd() {
        brokers.elect(1);
        brokers.point(ALL, 0, 50, 0);
        await("it has reopened", () -> brokers.offsets(1).equals(new PartitionOffsets(0, 50, 50, 50, 0)));
    }

    /** Returns the disk of node 1, whose two records are not those that node 2 has uploaded. */
    private SimulatedDisk divergedDisk() {
        brokers.elect(1);
        idempotent(1, 0);
        idempotent(1, 1);
        SimulatedDisk disk = brokers.stop(1);
        brokers.elect(2);
        brokers.write("a", "b", "c");
        brokers.point(ALL, 0, 2, 1);
        brokers.retainFrom(2, 2);
        return disk;
    }

    @Test
    void followerDropsRecordsThatItsLeaderHasNoEpochsToCompareWith() {
        SimulatedDisk disk = divergedDisk();
        brokers.configs.remove("local.retention.bytes");
        brokers.assign(2, 1);
        brokers.start(1, disk);
        brokers.write("d");
        assertThat(brokers.firstSegment(1), is(2L));
        assertThat(brokers.kit(1).broker.replicas().producers(P), empty());
    }

    @Test
    void uncleanLeaderThatDisagreesWithTheStoreDropsItsRecordsAndProducers() {
        SimulatedDisk disk = divergedDisk();
        brokers.stop(2);
        brokers.configs.remove("local.retention.bytes");
        brokers.assign(1);
        brokers.start(1, disk);
        assertThat(brokers.firstSegment(1), is(2L));
        Broker broker = brokers.kit(1).broker;
        broker.setRemoteStorage(
                new SlowProducers(CompletableFuture.completedFuture(Optional.empty())), _ -> new CompletableFuture<>());
        await("the failed load is repeated", () -> {
            broker.housekeeper().localRetention();
            return !broker.leaders().getFirst().tier().isLoading();
        });
        assertThat(idempotent(1, 1), is(new ProduceOutcome.Appended(2, 2, -1, 0, false)));
    }

    @Test
    void turningTieringOffKeepsTheLocalRecords() {
        brokers.elect(1);
        brokers.write("a", "b", "c");
        brokers.point(ALL, 0, 1, 0);
        brokers.retainFrom(1, 1);
        brokers.images(1).putTable(TierTables.STATE, Map.of());
        await("the log starts with its local part", () -> logStart(1) == 1);
        brokers.kit(1).broker.housekeeper().retention();
        assertThat(brokers.kit(1).values(P, 1), contains("b", "c"));
    }

    @Test
    void damagedRecordsOfTheOnlyReplicaAreLeftToTheStore() {
        brokers.configs.remove("local.retention.bytes");
        brokers.elect(1);
        brokers.write("a", "b", "c", "d");
        brokers.point(ALL, 0, 3, 0);
        LeaderReplica leader = brokers.kit(1).broker.leaders().getFirst();
        brokers.kit(1).disk.flipBit(segment(1), 65, 1);
        leader.log().integrity().startScrub();
        await(
                "the damage is gone",
                () -> leader.localStart() == 2 && !leader.log().integrity().needsRepair());
        assertThat(logStart(1), is(0L));
        assertThat(brokers.kit(1).values(P, 2), contains("c", "d"));
    }

    @Test
    void repairDoesNotAdoptTheLocalStartOfAReplicaWithANewerPointer() {
        brokers.point(ALL, 0, 0, -1);
        brokers.elect(1, 2);
        brokers.write("a", "b", "c");
        brokers.point(List.of(2), 0, 2, 0);
        brokers.retainFrom(2, 2);
        LeaderReplica leader = brokers.kit(1).broker.leaders().getFirst();
        brokers.kit(1).disk.flipBit(segment(0), 65, 1);
        assertThat(brokers.kit(1).values(P, 0), empty());
        LogIntegrity.Source other = offset ->
                new DirectoryStore(brokers.kit(2).directory).integrity(P).map(log -> log.copy(offset));
        await(
                "a repair has run",
                () -> leader.maintain(log -> log.integrity().repair(List.of(other), false, () -> false)));
        assertThat(leader.localStart(), is(0L));
        assertThat(leader.log().integrity().damage().getFirst().lost(), is(false));
    }

    @Test
    void leaderWithoutProducerStateServesWhileItLoadsThatFromTheStore() {
        brokers.elect(1);
        idempotent(1, 0);
        Log.StateSnapshot uploaded = brokers.kit(1)
                .broker
                .leaders()
                .getFirst()
                .query(owner -> BaseSnapshots.at(1, owner.machine().producers()))
                .join();
        brokers.point(ALL, 0, 1, 0);
        brokers.start(2, new SimulatedDisk());
        SlowProducers store = new SlowProducers(new CompletableFuture<>());
        brokers.kit(2).broker.setRemoteStorage(store, _ -> new CompletableFuture<>());
        brokers.elect(2);
        brokers.write("a");
        assertThat(
                ((ProduceOutcome.Rejected) brokers.kit(2).produce(P, Batches.producer(7, 0, 0, 1, "v"))).fault(),
                is(Fault.LEADER_NOT_AVAILABLE));
        store.loaded().complete(Optional.of(uploaded));
        await(
                "it is loaded",
                () -> !brokers.kit(2).broker.leaders().getFirst().tier().isLoading());
        assertThat(idempotent(2, 0).duplicate(), is(true));
    }

    private record SlowProducers(CompletableFuture<Optional<Log.StateSnapshot>> loaded) implements RemoteReads {
        @Override
        public CompletableFuture<Optional<Log.StateSnapshot>> producers(RemoteLog log) {
            return loaded;
        }

        @Override
        public CompletableFuture<RemoteReads.Batches> read(
                RemoteLog log, long offset, int maxBytes, boolean atLeastOne) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Optional<Log.TimestampedOffset>> findByTimestamp(RemoteLog log, long timestampMs) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Optional<Log.TimestampedOffset>> maxTimestamp(RemoteLog log) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Long> firstRetained(RemoteLog log, Retention limits, long nowMs, long pendingBytes) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<NavigableMap<Integer, Long>> epochs(RemoteLog log) {
            return new CompletableFuture<>();
        }
    }
}
