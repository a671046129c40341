package io.jofka.node.storage.log;

import static io.jofka.node.storage.log.LogKit.append;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.DiskFile;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What recovery says of damage that no power cut makes, and of the holes that one does. */
class RecoveryTest {
    private static final int BATCH = LogKit.batch(0, 0, 0, value(0)).remaining();
    private static final LogConfig ONE_SEGMENT = config(1 << 20);
    private static final LogConfig TEN_BATCHES = config(10 * BATCH);

    private final LogKit kit = new LogKit();
    private LogDirectory directory = kit.open();

    private static LogConfig config(int segmentBytes) {
        return new LogConfig(
                segmentBytes,
                3_600_000,
                256,
                -1,
                -1,
                true,
                false,
                86_400_000,
                0,
                Long.MAX_VALUE,
                0.5,
                86_400_000,
                Optional.empty());
    }

    /** Of one size, and without a run of zeros. */
    private static String value(int i) {
        return "%05d".formatted(i) + "abcdefghij".repeat(150);
    }

    private Log fill(LogConfig config, int count) {
        Log log = LogKit.log(directory, config);
        for (int i = 0; i < count; i++) {
            append(log, 0, i, value(i));
        }
        return log;
    }

    private static List<String> values(int from, int to) {
        List<String> values = new ArrayList<>();
        for (int i = from; i < to; i++) {
            values.add(value(i));
        }
        return values;
    }

    private Log killAndOpen(LogConfig config) {
        kit.disk.kill();
        directory = kit.open();
        return LogKit.log(directory, config);
    }

    private void assertDamaged(Log log, long offset, String detail) {
        assertThat(log.recovery().detail(), containsString(detail));
        assertThat(log.recovery().damagedAt(), is(offset));
        assertThat(log.recovery().cutBytes(), is(0L));
        assertThat(log.logEndOffset(), is(offset));
        assertThat(kit.events, hasItem("log.damaged"));
        try {
            append(log, 0, 1, "more");
        } catch (StorageFailure rejected) {
            assertThat(rejected.getMessage(), containsString("rejects appends until it is truncated"));
            return;
        }
        throw new AssertionError("a damaged log took a record");
    }

    private void assertDamagedRange(Log log, long from, long to, long end) {
        assertThat(
                log.integrity().damage().stream()
                        .map(range -> List.of(range.fromOffset(), range.toOffset()))
                        .toList(),
                is(List.of(List.of(from, to))));
        assertThat(kit.events, hasItem("log.damaged"));
        assertThat(log.logStartOffset(), is(0L));
        assertThat(LogKit.values(log, to, end, 1 << 20), equalTo(values((int) to, (int) end)));
        assertThrows(DamagedRecords.class, () -> log.read(from, 1, end, true));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "20, true", "20, false", "30, false"})
    void missingSegmentIsADamagedRange(long base, boolean checkpointed) throws IOException {
        fill(TEN_BATCHES, 45).flush();
        if (checkpointed) {
            directory.checkpoint();
            kit.disk.deleteIfExists(LogKit.index(base));
        }
        kit.disk.deleteIfExists(LogKit.segment(base));
        assertDamagedRange(killAndOpen(TEN_BATCHES), base, base + 10, 45);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void missingFolderIsDamageAlsoAfterFurtherStarts(boolean clean) throws IOException {
        fill(TEN_BATCHES, 45).flush();
        directory.checkpoint();
        if (clean) {
            directory.close();
        }
        kit.disk.kill();
        kit.disk.deleteTree(LogKit.ROOT.resolve(LogKit.PARTITION.toString()));
        kit.open().close();
        assertDamaged(
                kit.open().openLog(LogKit.PARTITION, TEN_BATCHES), 0, "flushed records up to offset 45 are missing");
    }

    @Test
    void logContinuesAfterAMissingEndWhoseLossIsAccepted() {
        fill(ONE_SEGMENT, 40).flush();
        directory.checkpoint();
        kit.disk.cutFile(LogKit.segment(0), 30L * BATCH);
        killAndOpen(ONE_SEGMENT).integrity().acceptMissingEnd();
        Log log = killAndOpen(ONE_SEGMENT);
        assertThat(log.integrity().missingEnd().isPresent(), is(false));
        assertThat(log.logEndOffset(), is(40L));
        assertThat(LogKit.values(log), equalTo(values(0, 30)));
    }

    @Test
    void highWatermarkIsStoredButNotAboveWhatIsFlushedOrTruncated() {
        Log log = fill(ONE_SEGMENT, 30);
        log.flush();
        append(log, 0, 1, "not flushed");
        log.integrity().advanceHighWatermark(31);
        directory.checkpoint();
        log = killAndOpen(ONE_SEGMENT);
        assertThat(log.integrity().highWatermark(), is(30L));
        log.truncateTo(20);
        append(log, 1, 1, "another");
        assertThat(killAndOpen(ONE_SEGMENT).integrity().highWatermark(), is(20L));
    }

    /** A leader that was elected without this replica has other records there, of an epoch before the deleted ones. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recordsOfAnOlderEpochSurviveBehindDeletedOnes(boolean checkpointed) {
        LogKit own = new LogKit();
        LogDirectory first = own.open();
        Log log = LogKit.log(first, LogKit.SMALL);
        LogKit.append(log, 5, 1, "a", "b");
        log.flush();
        if (checkpointed) {
            first.checkpoint();
        }
        log.advanceStart(2);
        log.truncateTo(2);
        assertThat(log.latestEpoch(), is(-1));
        LogKit.append(log, 4, 1, "c", "d");
        assertThat(log.flush(), is(4L));
        own.disk.crash(1);
        Log found = LogKit.log(own.open(), LogKit.SMALL);
        assertThat(LogKit.values(found), is(List.of("c", "d")));
    }

    /** Found by the simulation of replication, seed 203455: the file was empty at the kill, and its name not durable. */
    @Test
    void whatIsForcedAfterAKillIsInAFileWithADurableName() {
        for (long seed = 0; seed < 20; seed++) {
            LogKit fresh = new LogKit();
            Log before = LogKit.log(fresh.open(), ONE_SEGMENT);
            fresh.disk.fail(SimulatedDisk.Operation.WRITE, ".log");
            assertThrows(StorageFailure.class, () -> append(before, 0, 0, "never written"));
            fresh.disk.heal();
            fresh.disk.kill();
            Log after = LogKit.log(fresh.open(), ONE_SEGMENT);
            append(after, 0, 0, "kept");
            after.flush();
            fresh.disk.crash(seed);
            assertThat(LogKit.values(LogKit.log(fresh.open(), ONE_SEGMENT)), equalTo(List.of("kept")));
        }
    }

    @Test
    void flippedBitInAForcedSegmentIsReportedAndNothingIsCut() throws IOException {
        fill(TEN_BATCHES, 45).flush();
        directory.checkpoint();
        kit.disk.kill();
        kit.disk.flipBit(LogKit.segment(20), 3L * BATCH + 70, 2);
        kit.disk.flipBit(LogKit.index(20), 20, 2);
        damage(LogKit.ROOT.resolve("checkpoint"));
        Log log = killAndOpen(TEN_BATCHES);
        assertDamagedRange(log, 23, 24, 45);
        assertThat(kit.disk.size(LogKit.segment(20)), is(10L * BATCH));
        assertThat(kit.disk.size(LogKit.segment(40)), is(5L * BATCH));
    }

    private void damage(Path file) {
        kit.disk.flipBit(file, 20, 1);
    }

    @Test
    void indexesThatHadToBeMadeAnewAreCounted() throws IOException {
        fill(TEN_BATCHES, 45).flush();
        kit.disk.kill();
        damage(LogKit.index(10));
        kit.disk.deleteIfExists(LogKit.index(30));
        Log log = killAndOpen(TEN_BATCHES);
        assertThat(log.recovery().rebuiltIndexes(), is(2));
        assertThat(LogKit.values(log), equalTo(values(0, 45)));
    }

    @Test
    void forcedFileThatWasCutIsReportedAlsoAtEveryLaterStart() {
        fill(ONE_SEGMENT, 40).flush();
        directory.checkpoint();
        kit.disk.kill();
        kit.disk.cutFile(LogKit.segment(0), 30L * BATCH + 100);
        assertDamaged(killAndOpen(ONE_SEGMENT), 30, "below the flushed offset 40");
        directory.checkpoint();
        assertThat(killAndOpen(ONE_SEGMENT).recovery().damagedAt(), is(30L));
        directory.checkpoint();
        directory.close();
        directory = kit.open();
        assertThat(LogKit.log(directory, ONE_SEGMENT).recovery().damagedAt(), is(30L));
        assertThat(killAndOpen(ONE_SEGMENT).recovery().damagedAt(), is(30L));
    }

    @Test
    void damagedLogServesAgainAfterItWasTruncatedThere() {
        fill(ONE_SEGMENT, 40).flush();
        directory.checkpoint();
        kit.disk.kill();
        kit.disk.cutFile(LogKit.segment(0), 30L * BATCH + 100);
        Log log = killAndOpen(ONE_SEGMENT);
        log.truncateTo(30);
        append(log, 1, 1, "new");
        log.flush();
        Log again = killAndOpen(ONE_SEGMENT);
        assertThat(again.recovery().damagedAt(), is(-1L));
        assertThat(again.logEndOffset(), is(31L));
    }

    @Test
    void forcedFilesThatAreGoneAreReported() throws IOException {
        fill(ONE_SEGMENT, 40).flush();
        directory.checkpoint();
        kit.disk.kill();
        kit.disk.deleteIfExists(LogKit.segment(0));
        assertDamaged(killAndOpen(ONE_SEGMENT), 0, "flushed records up to offset 40 are missing");
    }

    @Test
    void damageInDeletedRecordsDoesNotTakeTheForcedOnesBehindThem() {
        Log log = fill(TEN_BATCHES, 18);
        log.advanceStart(5);
        log.flush();
        directory.checkpoint();
        kit.disk.kill();
        kit.disk.flipBit(LogKit.segment(0), 2L * BATCH + 70, 2);
        damage(LogKit.index(0));
        damage(LogKit.ROOT.resolve("checkpoint"));
        // what was forced is not known any more, but there are good batches behind the bad one, and no hole
        Log found = killAndOpen(TEN_BATCHES);
        assertThat(LogKit.values(found), equalTo(values(5, 18)));
        assertThat("nothing was removed", kit.disk.size(LogKit.segment(0)), is(10L * BATCH));
        assertThat("nothing was removed", kit.disk.size(LogKit.segment(10)), is(8L * BATCH));
    }

    @Test
    void flippedBitBehindTheKnownForcedOffsetIsDamageWhenGoodBatchesFollow() {
        fill(ONE_SEGMENT, 40).flush();
        kit.disk.kill();
        kit.disk.flipBit(LogKit.segment(0), 20L * BATCH + 70, 2);
        assertDamagedRange(killAndOpen(ONE_SEGMENT), 20, 21, 40);
    }

    @Test
    void damageEndsTheLogIfItsLeaderEpochIsUnknown() {
        Log log = fill(ONE_SEGMENT, 21);
        append(log, 1, 21, value(21));
        log.flush();
        kit.disk.kill();
        kit.disk.flipBit(LogKit.segment(0), 20L * BATCH + 70, 2);
        assertDamaged(killAndOpen(ONE_SEGMENT), 20, "but valid batches after it");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void firstSegmentThatWasClosedAfterTheCheckpointIsMissed(int laterEpoch) throws IOException {
        Log log = fill(TEN_BATCHES, 6);
        log.flush();
        directory.checkpoint();
        for (int i = 6; i < 15; i++) {
            append(log, laterEpoch, i, value(i));
        }
        log.flush();
        kit.disk.kill();
        kit.disk.deleteIfExists(LogKit.segment(0));
        kit.disk.deleteIfExists(LogKit.index(0));
        if (laterEpoch == 0) {
            assertDamagedRange(killAndOpen(TEN_BATCHES), 0, 10, 15);
        } else {
            assertDamaged(killAndOpen(TEN_BATCHES), 0, "the segments before offset 10 are missing");
        }
    }

    @Test
    void holeThatAPowerCutLeftInTheUnforcedEndIsCut() throws IOException {
        Log log = fill(ONE_SEGMENT, 10);
        log.flush();
        directory.checkpoint();
        for (int i = 10; i < 40; i++) {
            append(log, 0, i, value(i));
        }
        kit.disk.kill();
        int sector = (20 * BATCH / 512 + 1) * 512;
        try (DiskFile file = kit.disk.open(LogKit.segment(0), false)) {
            file.write(new ByteBuffer[] {ByteBuffer.allocate(512)}, sector);
        }
        Log found = killAndOpen(ONE_SEGMENT);
        assertThat(found.recovery().damagedAt(), is(-1L));
        assertThat(found.recovery().cutBytes(), is(20L * BATCH));
        assertThat(kit.events, hasItem("log.tail-cut"));
        assertThat(LogKit.values(found), equalTo(values(0, 20)));
        append(found, 1, 1, "new");
        assertThat(found.logEndOffset(), is(21L));
    }

    @Test
    void endThatAForcedSegmentLostIsDamageAlsoWhereABatchEnds() {
        fill(TEN_BATCHES, 45).flush();
        directory.checkpoint();
        kit.disk.kill();
        kit.disk.cutFile(LogKit.segment(20), 5L * BATCH);
        assertDamagedRange(killAndOpen(TEN_BATCHES), 25, 30, 45);
    }

    /** Linux tells of a failed force once and holds the pages for clean; the process starts again, the machine does not. */
    @Test
    void abortedTransactionIsKeptThoughTheForceOfTheIndexFailedOnce() {
        Log.AbortedTransaction aborted = new Log.AbortedTransaction(7, 2, 8, 9);
        for (long seed = 0; seed < 10; seed++) {
            LogKit fresh = new LogKit();
            Log before = LogKit.log(fresh.open(), ONE_SEGMENT);
            for (int i = 0; i < 10; i++) {
                append(before, 0, i, value(i));
            }
            before.flush();
            before.addAborted(aborted);
            fresh.disk.fail(SimulatedDisk.Operation.FORCE, LogPaths.ABORTED);
            Log.StateSnapshot snapshot = new Log.StateSnapshot(10, new byte[] {1});
            assertThrows(StorageFailure.class, () -> before.writeSnapshot(snapshot));
            fresh.disk.heal();
            fresh.disk.kill();
            LogKit.log(fresh.open(), ONE_SEGMENT).writeSnapshot(snapshot);
            fresh.disk.crash(seed);
            assertThat(LogKit.log(fresh.open(), ONE_SEGMENT).abortedIn(0, 10), equalTo(List.of(aborted)));
        }
    }

    /** The checksum does not cover the offset, and offsets may be missing before a batch. */
    @Test
    void batchWithAnOffsetThatRoseIsDamageAndTakesNoneOfThoseBehindIt() {
        fill(ONE_SEGMENT, 40).flush();
        kit.disk.kill();
        kit.disk.flipBit(LogKit.segment(0), 20L * BATCH + 6, 2);
        Log log = killAndOpen(ONE_SEGMENT);
        assertDamaged(log, 20, "has a higher offset than the batches after it");
        assertThat(LogKit.values(log), equalTo(values(0, 20)));
        assertThat("nothing was removed", kit.disk.size(LogKit.segment(0)), is(40L * BATCH));
    }

    @Test
    void theSameHoleInForcedDataIsDamage() throws IOException {
        fill(TEN_BATCHES, 55).flush();
        kit.disk.kill();
        damage(LogKit.index(20));
        try (DiskFile file = kit.disk.open(LogKit.segment(20), false)) {
            file.write(new ByteBuffer[] {ByteBuffer.allocate(512)}, 1024);
        }
        assertDamagedRange(killAndOpen(TEN_BATCHES), 20, 21, 55);
    }

    @Test
    void openLogContinuesAfterItsFolderIsDeleted() throws IOException {
        Log log = fill(TEN_BATCHES, 10);
        log.truncateTo(0);
        kit.disk.deleteTree(LogKit.ROOT.resolve(LogKit.PARTITION.toString()));
        for (int i = 0; i < 15; i++) {
            append(log, 0, i, value(i));
        }
        log.flush();
        assertThat(LogKit.values(killAndOpen(TEN_BATCHES)), equalTo(values(0, 15)));
    }
}
