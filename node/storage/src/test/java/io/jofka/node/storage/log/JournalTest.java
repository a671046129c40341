package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.DiskFile;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JournalTest {
    private static final LogConfig LARGE = new LogConfig(
            1 << 20, Long.MAX_VALUE, 256, -1, -1, true, false, 0, 0, Long.MAX_VALUE, 0.5, 0, Optional.empty());
    private static final Path FIRST_FILE = LogKit.ROOT.resolve(JournalFile.NAMES.getFirst());

    private final LogKit kit = new LogKit();
    private LogDirectory directory = kit.open();
    private Log log = attached(LogKit.PARTITION);

    /** The first flush of a segment is that of its file. */
    private Log attached(TopicPartition partition) {
        Log created = directory.createLog(partition, LARGE);
        commit(created, "first");
        return created;
    }

    private void commit(Log to, String value) {
        LogKit.append(to, 0, 1, value);
        assertThat(LogKit.commit(directory, to), is(to.logEndOffset()));
    }

    private long unflushedBytes() {
        return kit.disk.size(LogKit.segment(0)) - kit.disk.forcedBytes(LogKit.segment(0));
    }

    /** The worst that a power failure can do to the segment. */
    private void losePower() {
        kit.disk.cutFile(LogKit.segment(0), kit.disk.forcedBytes(LogKit.segment(0)));
        kit.disk.crash(1);
    }

    private void start() {
        directory = kit.open();
        log = LogKit.log(directory, LARGE);
    }

    private int format() throws IOException {
        try (DiskFile meta = kit.disk.open(LogKit.ROOT.resolve(DirectoryMeta.FILE), false)) {
            ByteBuffer start = ByteBuffer.allocate(12);
            meta.read(start, 0);
            return start.getInt(8);
        }
    }

    @Test
    void oneWriteAndOneFlushServeAllLogsThatWait() {
        List<Log> logs = IntStream.range(0, 12)
                .mapToObj(number -> attached(new TopicPartition(new UUID(1, 1), number)))
                .toList();
        commit(log, "creates the journal");
        List<Runnable> writer = new ArrayList<>();
        directory.journal().writer().setBackgroundExecutor(writer::add);
        logs.forEach(one -> LogKit.append(one, 0, 1, "second"));
        List<CompletableFuture<Long>> commits =
                logs.stream().map(directory::flushAsync).toList();
        long before = kit.disk.changes();

        writer.forEach(Runnable::run);

        assertThat(kit.disk.changes() - before, is(2L));
        assertThat(commits.stream().map(CompletableFuture::resultNow).toList(), everyItem(is(2L)));
    }

    @Test
    void recordsThatAreOnlyInTheJournalSurviveTwoPowerFailures() {
        commit(log, "second");
        assertThat(unflushedBytes(), greaterThan(0L));
        losePower();
        start();
        losePower();
        start();
        assertThat(LogKit.values(log), contains("first", "second"));
        assertThat(kit.events, is(empty()));
    }

    @Test
    void truncatedRecordsDoNotOverwriteTheirSuccessors() {
        commit(log, "truncated");
        log.truncateTo(1);
        LogKit.append(log, 1, 1, "successor");
        log.flush();
        losePower();
        start();
        assertThat(LogKit.values(log), contains("first", "successor"));
    }

    @Test
    void aLogThatIsCreatedAgainGetsNoRecordsOfItsPredecessor() {
        commit(log, "predecessor");
        log.delete();
        log = attached(LogKit.PARTITION);
        losePower();
        start();
        assertThat(LogKit.values(log), contains("first"));
    }

    @Test
    void aDamagedFrameIsDamageOfTheLogAndNoTornTail() {
        commit(log, "in the damaged frame".repeat(100));
        commit(log, "later");
        losePower();
        kit.disk.flipBit(FIRST_FILE, JournalFrame.SECTOR_BYTES + 100, 1);
        start();
        assertThat(kit.events, hasItems("log.journal-damaged", "log.damaged"));
        assertThat(log.recovery().damagedAt(), is(1L));
        assertThat(log.integrity().missingEnd().orElseThrow().toOffset(), is(3L));
    }

    @Test
    void aMissingFileIsReportedAndCostsNothingWithoutAPowerFailure() throws IOException {
        commit(log, "second");
        kit.disk.kill();
        kit.disk.deleteIfExists(FIRST_FILE);
        start();
        assertThat(kit.eventDetails, contains("log.journal-damaged journal.0 is missing"));
        assertThat(LogKit.values(log), contains("first", "second"));
    }

    @Test
    void aFileWithoutAValidFrameIsReported() throws IOException {
        commit(log, "second");
        kit.disk.kill();
        try (DiskFile file = kit.disk.open(FIRST_FILE, false)) {
            file.write(new ByteBuffer[] {ByteBuffer.allocate(2 * JournalFrame.BLOCK_BYTES)}, 0);
        }

        start();

        assertThat(kit.eventDetails, contains("log.journal-damaged journal.0 has no valid frame"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileThatIsDeletedWhileItIsInUseIsReportedAndNoLongerTrusted(boolean replaced) throws IOException {
        commit(log, "second");
        kit.disk.deleteIfExists(FIRST_FILE);
        if (replaced) {
            kit.disk.open(FIRST_FILE, true).close();
        }

        directory.journal().checkFiles(List.of((SegmentLog) log));

        assertThat(kit.eventDetails, contains("log.journal-damaged journal.0 is missing"));
        assertThat(unflushedBytes(), is(0L));
        commit(log, "third");
        assertThat(unflushedBytes(), is(0L));
    }

    @Test
    void aDeletedIdFileIsCreatedAgain() throws IOException {
        commit(log, "second");
        Path folder = ((SegmentLog) log).internals().paths.directory();
        for (String name : kit.disk.list(folder)) {
            if (name.endsWith(LogPaths.JOURNAL_ID)) {
                kit.disk.deleteIfExists(folder.resolve(name));
            }
        }
        kit.disk.flushDirectory(folder);

        directory.journal().checkFiles(List.of((SegmentLog) log));
        commit(log, "third");
        assertThat("the journal is still used", unflushedBytes(), greaterThan(0L));
        losePower();
        start();

        assertThat(LogKit.values(log), contains("first", "second", "third"));
    }

    @ParameterizedTest
    @CsvSource({"READ, journal.0", "WRITE, 00000000000000000000.log", "FORCE, 00000000000000000000.log"})
    void aReplayThatFailsNamesTheFileAndLosesNothing(SimulatedDisk.Operation operation, String file) {
        commit(log, "second");
        losePower();
        kit.disk.fail(operation, file);

        StorageFailure failure = assertThrows(StorageFailure.class, this::start);

        assertThat(failure.getMessage(), stringContainsInOrder("cannot be replayed at ", file, "start again"));
        kit.disk.heal();
        start();
        assertThat(LogKit.values(log), contains("first", "second"));
    }

    @Test
    void theJournalStaysWithinItsSize() {
        for (int i = 0; i < 500; i++) {
            commit(log, "v".repeat(700));
        }
        long size = JournalFile.NAMES.stream()
                .map(LogKit.ROOT::resolve)
                .mapToLong(kit.disk::size)
                .sum();
        assertThat(size, lessThanOrEqualTo(kit.config.journalBytes()));
        assertThat("the journal is still used", unflushedBytes(), greaterThan(0L));
        losePower();
        start();
        assertThat(log.logEndOffset(), is(501L));
    }

    @Test
    void oldEntriesAreFlushedToTheirSegments() {
        commit(log, "second");
        directory.journal().rotateIfExpired();
        assertThat(unflushedBytes(), greaterThan(0L));
        kit.clock.advanceMs(kit.config.flushMs());
        directory.journal().rotateIfExpired();
        assertThat(unflushedBytes(), is(0L));
    }

    @Test
    void onlyADirectoryWithAJournalHasTheFormatThatEarlierVersionsReject() throws IOException {
        assertThat(format(), is(1));
        commit(log, "second");
        assertThat(format(), is(2));
        kit.disk.kill();
        start();
        directory.close();
        assertThat(format(), is(1));
        assertThat(kit.disk.list(LogKit.ROOT), not(hasItem(startsWith("journal"))));
    }

    @Test
    void aJournalIsReplayedAfterItWasTurnedOff() {
        commit(log, "second");
        losePower();
        StorageConfig base = kit.config;
        kit.config = new StorageConfig(64, 1 << 20, 0, 0, 30_000, 1 << 10, 1 << 20, base.maxInflatedBytes(), 0);
        start();
        commit(log, "third");
        assertThat(unflushedBytes(), is(0L));
        assertThat(LogKit.values(log), contains("first", "second", "third"));
    }

    @Test
    void aFailedFlushOfTheJournalTakesTheDirectoryOffline() {
        commit(log, "second");
        kit.disk.fail(SimulatedDisk.Operation.FORCE, "journal.0");
        StorageFailure failure = assertThrows(StorageFailure.class, () -> commit(log, "third"));
        assertThat(failure.scope(), is(StorageFailure.Scope.DIRECTORY));
        assertThat(log.flushedOffset(), is(2L));
        assertThat(directory.offline().isPresent(), is(true));
    }

    @Test
    void anIdleJournalErasesItsOldFrames() {
        for (int lap = 0; lap < 2; lap++) {
            commit(log, "personal");
            kit.clock.advanceMs(kit.config.flushMs());
            directory.journal().rotateIfExpired();
        }
        kit.clock.advanceMs(JournalFile.ERASE_AFTER.toMillis());
        directory.journal().rotateIfExpired();
        directory.journal().rotateIfExpired();

        assertThat(
                JournalFile.NAMES.stream()
                        .map(LogKit.ROOT::resolve)
                        .map(kit.disk::size)
                        .toList(),
                everyItem(is((long) JournalFrame.SECTOR_BYTES)));
        commit(log, "later");
        losePower();
        start();
        assertThat(LogKit.values(log), contains("first", "personal", "personal", "later"));
    }
}
