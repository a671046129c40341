package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage that {@link DamageSim} does not cause, and what protects logs from it. */
class LogIntegrityTest {
    private static final LogConfig COMPACTED = new LogConfig(
            4096, 3_600_000, 256, -1, -1, false, true, 10, 0, Long.MAX_VALUE, 0, 86_400_000, Optional.empty());

    private final LogKit kit = new LogKit();
    private LogDirectory directory = kit.open();

    private static void scrub(Log log) {
        log.integrity().startScrub();
        while (log.integrity().isScrubbing()) {
            var _ = log.integrity().scrub(1 << 20);
        }
    }

    private static List<LogIntegrity.Source> from(Log other) {
        return List.of(offset -> Optional.of(other.integrity().copy(offset)));
    }

    private static void transaction(Log log, ControlRecord.Outcome outcome) {
        long first = log.logEndOffset();
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1)
                .producer(7, (short) 0, (int) first / 2)
                .transactional();
        batch.append(1, null, LogKit.bytes(outcome.name()), List.of());
        LogKit.append(log, batch.build(first, 0), new ControlRecord(outcome, 0).toBatch(first + 1, 0, 7, (short) 0, 1));
        if (outcome == ControlRecord.Outcome.ABORT) {
            log.addAborted(new Log.AbortedTransaction(7, first, first + 1, first + 2));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"flipped", "cut", "deleted"})
    void indexOfAbortedTransactionsIsRebuilt(String how) throws IOException {
        Log log = LogKit.log(directory, LogKit.SMALL);
        for (int i = 0; i < 60; i++) {
            transaction(log, i % 3 == 0 ? ControlRecord.Outcome.ABORT : ControlRecord.Outcome.COMMIT);
        }
        List<Log.AbortedTransaction> aborted = log.abortedIn(0, 120);
        directory.close();
        Path file = LogKit.file(LogPaths.ABORTED);
        switch (how) {
            case "flipped" -> kit.disk.flipBit(file, 3 * 36 + 15, 0);
            case "cut" -> kit.disk.cutFile(file, 5 * 36);
            default -> kit.disk.deleteIfExists(file);
        }
        // a recovery that shortens the file must not make it look complete
        var _ = kit.open();
        kit.disk.kill();
        directory = kit.open();
        var _ = LogKit.log(directory, LogKit.SMALL);
        directory.close();
        log = LogKit.log(kit.open(), LogKit.SMALL);
        log.integrity().restoreAborted();
        assertThat(log.abortedIn(0, 120), is(aborted));
        assertThat(kit.events, hasItem("log.repaired"));
    }

    @Test
    void lostAbortMarkerIsWrittenAgain() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        transaction(log, ControlRecord.Outcome.ABORT);
        kit.disk.flipBit(LogKit.segment(0), log.sizeBytes() - 1, 0);
        transaction(log, ControlRecord.Outcome.COMMIT);
        scrub(log);
        assertThat(log.integrity().repair(List.of(), true, () -> false), hasSize(1));
        assertThat(outcomeAt(log, 1), is(Optional.of(ControlRecord.Outcome.ABORT)));
    }

    @Test
    void batchInsideAValueIsNotTakenForARecord() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        BatchBuilder outer = new BatchBuilder(Compression.NONE, -1);
        outer.append(1, null, LogKit.batch(1, 0, 1, "forged"), List.of());
        outer.append(1, null, LogKit.bytes("second"), List.of());
        LogKit.append(log, outer.build(0, 0));
        LogKit.append(log, 0, 1, "after");
        kit.disk.flipBit(LogKit.segment(0), 9, 0);
        assertThat(
                assertThrows(DamagedRecords.class, () -> log.read(1, 1, 3, true))
                        .range()
                        .toOffset(),
                is(2L));
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 4, 9})
    void acceptedLossOfTheEndDoesNotHideRemoteRecords(long remoteEnd) {
        var remote = Optional.of(new LogConfig.Remote(0, remoteEnd));
        LogConfig tiered = new LogConfig(4096, 3_600_000, 256, -1, -1, true, false, 0, 0, 0, 0, 0, remote);
        Log log = LogKit.log(directory, tiered);
        LogKit.append(log, 0, 1, "a");
        LogKit.append(log, 0, 1, "b", "c", "d");
        log.flush();
        directory.checkpoint();
        kit.disk.kill();
        kit.disk.cutFile(LogKit.segment(0), log.sizeBytes() - 1);
        LogKit.log(kit.open(), tiered).integrity().acceptMissingEnd();
        kit.disk.kill();

        Log recovered = LogKit.log(kit.open(), tiered);
        assertThat(recovered.integrity().missingEnd(), is(Optional.empty()));
        assertThat(recovered.logStartOffset(), is(remoteEnd));
        assertThat(recovered.logEndOffset(), is(Math.max(4, remoteEnd)));
    }

    @Test
    void abortMarkerInAMissingEndIsWrittenAgain() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        transaction(log, ControlRecord.Outcome.ABORT);
        log.writeSnapshot(new Log.StateSnapshot(log.flush(), new byte[0]));
        directory.checkpoint();
        kit.disk.kill();
        kit.disk.cutFile(LogKit.segment(0), log.sizeBytes() - 1);
        Log recovered = LogKit.log(kit.open(), LogKit.SMALL);
        recovered.integrity().acceptMissingEnd();
        assertThat(recovered.abortedIn(0, 2), hasSize(1));
        assertThat(outcomeAt(recovered, 1), is(Optional.of(ControlRecord.Outcome.ABORT)));
    }

    @Test
    void offsetsOfAMissingEndAreNotUsedAgainAfterACrashDuringItsAcceptance() {
        for (int step = 1; step < 30; step++) {
            LogKit crashing = new LogKit();
            LogDirectory before = crashing.open();
            Log log = LogKit.log(before, LogKit.SMALL);
            LogKit.append(log, 0, 1, "kept");
            LogKit.append(log, 0, 1, "lost", "too");
            var _ = log.flush();
            before.checkpoint();
            crashing.disk.kill();
            crashing.disk.cutFile(LogKit.segment(0), log.sizeBytes() - 1);
            LogIntegrity damaged = LogKit.log(crashing.open(), LogKit.SMALL).integrity();
            crashing.disk.dieAt(step);
            try {
                damaged.acceptMissingEnd();
            } catch (StorageFailure killed) {
                assertThat(crashing.disk.isDark(), is(true));
            }
            crashing.disk.crash(step);
            Log again = LogKit.log(crashing.open(), LogKit.SMALL);
            again.integrity().acceptMissingEnd();
            assertThat("at step " + step, again.logEndOffset(), is(3L));
        }
    }

    @Test
    void rangeWithACopyIsRepairedAlthoughAnotherOneOfItsSegmentIsLost() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        LogKit otherKit = new LogKit();
        Log other = LogKit.log(otherKit.open(), LogKit.SMALL);
        for (int i = 0; i < 4; i++) {
            LogKit.append(log, 0, 1, "value" + i);
            LogKit.append(other, 0, 1, "value" + i);
        }
        List.of(kit, otherKit).forEach(each -> each.disk.flipBit(LogKit.segment(0), 70, 0));
        kit.disk.flipBit(LogKit.segment(0), log.sizeBytes() / 2 + 70, 0);
        scrub(log);
        assertThat(log.integrity().repair(from(other), false, () -> false), hasSize(1));
        assertThat(LogKit.values(log, 1, 4, 1 << 20), is(List.of("value1", "value2", "value3")));
        assertThat(log.integrity().damage().stream().map(DamagedRange::lost).toList(), is(List.of(true)));

        // the damaged bytes are still in their place, so the operator can put a good file back
        directory.close();
        kit.disk.flipBit(LogKit.segment(0), 70, 0);
        assertThat(LogKit.values(LogKit.log(kit.open(), LogKit.SMALL)), hasSize(4));
    }

    @Test
    void replayOfOlderTransactionsKeepsTheIndexInOrder() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        LogKit.append(log, 0, 1, "0", "1", "2", "3", "4", "5");
        log.advanceStart(2);
        for (long first : new long[] {4, 0, 2, 4}) {
            log.addAborted(new Log.AbortedTransaction(7, first, first + 1, first + 2));
        }
        assertThat(
                log.abortedIn(0, 6).stream()
                        .map(Log.AbortedTransaction::firstOffset)
                        .toList(),
                is(List.of(2L, 4L)));
    }

    private static Optional<ControlRecord.Outcome> outcomeAt(Log log, long offset) {
        return ControlRecord.parse(LogKit.records(log, offset, offset + 1, 1).getFirst())
                .map(ControlRecord::outcome);
    }

    @Test
    void abortedRecordsThatThisLogNeverHadAreNotCopied() {
        Log other = LogKit.log(new LogKit().open(), COMPACTED);
        transaction(other, ControlRecord.Outcome.ABORT);
        Log log = LogKit.log(directory, COMPACTED);
        LogKit.append(log, new ControlRecord(ControlRecord.Outcome.ABORT, 0).toBatch(1, 0, 7, (short) 0, 1));
        kit.disk.flipBit(LogKit.segment(0), 65, 0);
        scrub(log);
        assertThat(log.integrity().repair(from(other), false, () -> false), is(empty()));
        assertThat(
                LogKit.records(log, 0, 2, 1 << 20).stream()
                        .map(LogRecord::offset)
                        .toList(),
                is(List.of(1L)));
    }

    @Test
    void abortMarkerThatTheOtherReplicaHasRemovedIsWrittenAgain() {
        Log other = LogKit.log(new LogKit().open(), COMPACTED);
        Log log = LogKit.log(directory, COMPACTED);
        transaction(log, ControlRecord.Outcome.ABORT);
        kit.disk.flipBit(LogKit.segment(0), log.sizeBytes() - 1, 0);
        List.of(log, other).forEach(each -> LogKit.append(each, LogKit.keyed(2, 1, "key", "v")));
        scrub(log);
        assertThat(log.integrity().repair(from(other), false, () -> false), is(empty()));
        assertThat(outcomeAt(log, 1), is(Optional.of(ControlRecord.Outcome.ABORT)));
    }

    @Test
    void passOfTheScrubberEndsAlthoughTheLogGrowsFaster() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        LogKit.append(log, 0, 1, "first");
        log.integrity().startScrub();
        LogKit.append(log, 0, 1, "second");
        var _ = log.integrity().scrub(1);
        assertThat(log.integrity().isScrubbing(), is(false));
    }

    @Test
    void recordsOfAnotherLeaderEpochAreNoCopy() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        Log diverged = LogKit.log(new LogKit().open(), LogKit.SMALL);
        LogKit.append(log, 1, 1, "committed");
        LogKit.append(diverged, 2, 1, "never committed");
        kit.disk.flipBit(LogKit.segment(0), 70, 0);
        scrub(log);
        assertThat(log.integrity().repair(from(diverged), false, () -> false), hasSize(1));
        assertThat(
                assertThrows(DamagedRecords.class, () -> LogKit.values(log))
                        .range()
                        .lost(),
                is(true));
    }

    @Test
    void recordsAreNotLostWhileAReplicaIsSilent() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        LogKit.append(log, 0, 1, "value");
        kit.disk.flipBit(LogKit.segment(0), 70, 0);
        scrub(log);
        assertThat(log.integrity().repair(List.of(_ -> Optional.empty()), true, () -> false), hasSize(1));
        assertThat(log.integrity().damage().getFirst().lost(), is(false));
    }

    @Test
    void fileThatWasDeletedWhileOpenIsWrittenAgainWithoutACopy() throws IOException {
        Log log = LogKit.log(directory, LogKit.SMALL);
        LogKit.append(log, 0, 1, "value");
        kit.disk.deleteIfExists(LogKit.segment(0));
        scrub(log);
        assertThat(log.integrity().repair(List.of(), false, () -> false), is(empty()));
        kit.disk.kill();
        assertThat(LogKit.values(LogKit.log(kit.open(), LogKit.SMALL)), is(List.of("value")));
    }

    @Test
    void deletedFileThatIsBeingWrittenIsFoundWithoutAPassOfTheScrubber() throws IOException {
        Log log = LogKit.log(directory, LogKit.SMALL);
        LogKit.append(log, 0, 1, "first");
        log.integrity().findDeletedFiles();
        assertThat(log.integrity().hasUncheckedFiles(), is(false));
        kit.disk.deleteIfExists(LogKit.segment(0));
        LogKit.append(log, 0, 1, "second");
        log.integrity().findDeletedFiles();
        assertThat(log.integrity().repair(List.of(), false, () -> false), is(empty()));
        kit.disk.kill();
        assertThat(LogKit.values(LogKit.log(kit.open(), LogKit.SMALL)), is(List.of("first", "second")));
    }

    /** Adds records of another key until a segment is closed, and compacts. */
    private static void compact(Log log, long nowMs) {
        for (int i = 0; i < 60; i++) {
            LogKit.append(log, LogKit.keyed(log.logEndOffset(), 1, "other", "x"));
        }
        var _ = log.compact(nowMs, log.logEndOffset());
    }

    private static List<String> valuesOfKey(Log log) {
        return LogKit.records(log, 0, log.logEndOffset(), 1 << 20).stream()
                .filter(record -> LogKit.text(record.key()).equals("key"))
                .map(record -> LogKit.text(record.value()))
                .toList();
    }

    private static Log withDeletedKey(LogDirectory in) {
        Log log = LogKit.log(in, COMPACTED);
        LogKit.append(
                log,
                LogKit.keyed(0, 1, "key", "old"),
                LogKit.keyed(1, 1, "kept", "v"),
                LogKit.keyed(2, 1, "key", null));
        return log;
    }

    @Test
    void tombstoneWaitsUntilTheOtherReplicasHaveCompacted() {
        Log log = withDeletedKey(directory);
        log.integrity().purgeOnlyBelow(2);
        compact(log, 100);
        compact(log, 200);
        assertThat(valuesOfKey(log), is(List.of("null")));
        log.integrity().purgeOnlyBelow(3);
        compact(log, 300);
        assertThat(valuesOfKey(log), is(empty()));
    }

    @Test
    void copyFromAReplicaThatHasNotCompactedRevivesNoKey() {
        Log log = withDeletedKey(directory);
        Log other = withDeletedKey(new LogKit().open());
        compact(log, 100);
        directory.checkpoint();
        kit.disk.flipBit(LogKit.segment(0), 65, 0);
        scrub(log);
        assertThat(log.integrity().repair(from(other), false, () -> false), is(empty()));
        kit.disk.kill();
        Log restarted = LogKit.log(kit.open(), COMPACTED);
        assertThat(valuesOfKey(restarted), is(List.of("old", "null")));
        compact(restarted, 200);
        assertThat(valuesOfKey(restarted), is(empty()));
    }

    @Test
    void missingSegmentAfterACompactedOneWithoutASealIsNoGap() throws IOException {
        Log log = withDeletedKey(directory);
        for (int i = 0; i < 3; i++) {
            compact(log, 100);
        }
        for (int i = 0; i < 120; i++) {
            LogKit.append(log, LogKit.keyed(log.logEndOffset(), 1, "key" + i, "x"));
        }
        var _ = log.flush();
        directory.checkpoint();
        kit.disk.kill();
        // only the newest record of the key "other" is left, so the first segment ends with a gap
        kit.disk.deleteIfExists(LogKit.index(0));
        long missing = log.segments().get(1).baseOffset();
        kit.disk.deleteIfExists(LogKit.segment(missing));
        assertThat(
                LogKit.log(kit.open(), COMPACTED)
                        .integrity()
                        .damage()
                        .getFirst()
                        .fromOffset(),
                is(missing));
    }

    @Test
    void sealOfTheLastFileIsUsedWhenTheActiveSegmentIsMissing() throws IOException {
        Log log = LogKit.log(directory, LogKit.SMALL);
        while (log.segments().size() < 2) {
            LogKit.append(log, 0, 1, "value");
        }
        var _ = log.flush();
        directory.checkpoint();
        kit.disk.kill();
        long active = log.segments().getLast().baseOffset();
        kit.disk.deleteIfExists(LogKit.segment(active));
        kit.disk.flipBit(LogKit.segment(0), kit.disk.size(LogKit.segment(0)) / active * (active - 1) + 6, 0);
        assertThat(LogKit.log(kit.open(), LogKit.SMALL).recovery().damagedAt(), is(active));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void abortedTransactionsThatTheCheckpointDoesNotCountAreFoundAgain(boolean listsASnapshot) throws IOException {
        Log log = LogKit.log(directory, LogKit.SMALL);
        transaction(log, ControlRecord.Outcome.COMMIT);
        if (listsASnapshot) {
            log.writeSnapshot(new Log.StateSnapshot(log.flush(), new byte[2000]));
        }
        directory.checkpoint();
        transaction(log, ControlRecord.Outcome.ABORT);
        log.writeSnapshot(new Log.StateSnapshot(log.flush(), new byte[2000]));
        kit.disk.kill();
        kit.disk.deleteIfExists(LogKit.file(LogPaths.ABORTED));
        Log recovered = LogKit.log(kit.open(), LogKit.SMALL);
        recovered.integrity().restoreAborted();
        assertThat(recovered.latestSnapshot().orElseThrow().offset(), is(listsASnapshot ? 2L : 4L));
        assertThat(recovered.abortedIn(0, 4), hasSize(listsASnapshot ? 0 : 1));
    }

    @Test
    void scrubberContinuesAfterARestart() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        for (int i = 0; i < 200; i++) {
            LogKit.append(log, 0, 1, "value");
        }
        log.integrity().startScrub();
        long read = log.integrity().scrub(1 << 20);
        directory.close();
        LogIntegrity restarted = LogKit.log(kit.open(), LogKit.SMALL).integrity();
        while (restarted.isScrubbing()) {
            read += restarted.scrub(1 << 20);
        }
        assertThat(read, is(log.sizeBytes()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void damageIsFoundAgainAfterTheLogIsReopened(boolean restarts) {
        Log log = LogKit.log(directory, LogKit.SMALL);
        LogKit.append(log, 0, 1, "first");
        LogKit.append(log, 0, 1, "second");
        kit.disk.flipBit(LogKit.segment(0), log.sizeBytes() - 1, 0);
        LogKit.append(log, 0, 1, "third");
        scrub(log);
        log.close();
        if (restarts) {
            directory.close();
            directory = kit.open();
        }
        LogIntegrity reopened = LogKit.log(directory, LogKit.SMALL).integrity();
        while (reopened.isScrubbing()) {
            var _ = reopened.scrub(1 << 20);
        }
        assertThat(reopened.damage(), hasSize(1));
    }

    @Test
    void recordsLeaveTheReserveFree() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        directory.reserve(20_000);
        kit.disk.limitFreeBytes(100_000);
        StorageFailure full = assertThrows(StorageFailure.class, () -> {
            for (int i = 0; i < 2_000; i++) {
                LogKit.append(log, 0, 1, "x".repeat(100));
            }
        });
        assertThat(full.scope(), is(StorageFailure.Scope.FULL));
        assertThat(directory.usableBytes(), both(greaterThan(19_000L)).and(lessThan(21_000L)));
    }

    @Test
    void exemptPartitionsUseAQuarterOfTheReserve() {
        Log log = LogKit.log(directory, LogKit.SMALL);
        directory.reserve(40_000);
        kit.disk.limitFreeBytes(39_000);
        assertThrows(StorageFailure.class, () -> LogKit.append(log, 0, 1, "x"));
        directory.exemptFromReserve(_ -> true);
        assertThrows(StorageFailure.class, () -> {
            for (int i = 0; i < 2_000; i++) {
                LogKit.append(log, 0, 1, "x".repeat(100));
            }
        });
        assertThat(directory.usableBytes(), both(greaterThan(29_000L)).and(lessThan(31_000L)));
    }
}
