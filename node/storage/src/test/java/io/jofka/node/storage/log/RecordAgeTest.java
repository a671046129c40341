package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.DiskFile;
import io.jofka.node.common.Retention;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records age from their write, whatever their timestamps are. */
class RecordAgeTest {
    private static final long OLD = 1;
    private static final long FUTURE = 9_000_000_000_000L;
    private static final long RETENTION_MS = 10_000;
    private static final LogConfig DELETED = config(RETENTION_MS, false, 0);

    private final LogKit kit = new LogKit();
    private LogDirectory directory = kit.open();
    private Log log = LogKit.log(directory, DELETED);

    private static LogConfig config(long retentionMs, boolean compact, long minLagMs) {
        return new LogConfig(
                4096,
                2_500,
                256,
                retentionMs,
                -1,
                true,
                compact,
                86_400_000,
                minLagMs,
                Long.MAX_VALUE,
                0,
                86_400_000,
                Optional.empty());
    }

    private List<String> retainAfter(long ms) {
        kit.clock.advanceMs(ms);
        log.applyRetention(kit.clock.wallMs(), log.logEndOffset());
        return LogKit.values(log);
    }

    private void open() {
        directory = kit.open();
        log = LogKit.log(directory, DELETED);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, OLD, FUTURE})
    void ageCountsFromTheWriteAndNotFromTheLastStart(long timestampMs) {
        LogKit.append(log, 0, timestampMs, "a");
        for (int start = 0; start < 3; start++) {
            assertThat(retainAfter(3_000), contains("a"));
            directory.close();
            open();
        }
        assertThat(retainAfter(1_000), contains("a"));
        assertThat(retainAfter(1), empty());
    }

    @ParameterizedTest
    @ValueSource(longs = {OLD, FUTURE})
    void aPreviewNamesTheStartThatRetentionLeaves(long timestampMs) {
        for (int i = 0; i < 5; i++) {
            LogKit.append(log, 0, timestampMs, "record " + i);
            kit.clock.advanceMs(3_000);
        }
        long nowMs = kit.clock.wallMs();
        assertThat(log.firstRetained(new Retention(20_000, -1), nowMs, 5), is(0L));
        assertThat(log.firstRetained(new Retention(5_000, -1), nowMs, 5), is(4L));
        assertThat(log.firstRetained(new Retention(-1, 1), nowMs, 5), is(4L));
        assertThat(log.firstRetained(new Retention(RETENTION_MS, -1), nowMs, 5), is(2L));
        assertThat(retainAfter(0), contains("record 2", "record 3", "record 4"));
    }

    @Test
    void aBusyLogLosesItsOldRecordsAlthoughItRestarts() {
        for (int second = 0; second < 30; second++) {
            LogKit.append(log, 0, second % 2 == 0 ? OLD : FUTURE, "at " + second);
            directory.close();
            open();
            retainAfter(1_000);
        }
        assertThat(LogKit.values(log).getFirst(), is("at 18"));
        assertThat(log.segments(), hasSize(4));
    }

    @Test
    void afterACrashOnlyWhatTheCheckpointLacksIsRenewed() {
        LogKit.append(log, 0, OLD, "known");
        directory.close();
        open();
        kit.clock.advanceMs(5_000);
        LogKit.append(log, 0, OLD, "later");
        log.flush();
        kit.clock.advanceMs(4_000);
        kit.disk.kill();
        open();
        assertThat(retainAfter(1_000), contains("known", "later"));
        assertThat(retainAfter(9_000), contains("later"));
        assertThat(retainAfter(1), empty());
    }

    @Test
    void theTimeOfACopiedFileIsIgnored() throws IOException {
        LogKit.append(log, 0, OLD, "a");
        directory.close();
        kit.clock.advanceMs(9_000);
        try (DiskFile file = kit.disk.open(LogKit.segment(0), false)) {
            file.write(new ByteBuffer[] {LogKit.batch(0, 0, OLD, "a")}, 0);
        }
        open();
        assertThat(retainAfter(1_001), empty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCheckpointWithoutWriteTimesFallsBackOnTheFile(boolean isFuture) throws IOException {
        LogKit.append(log, 0, isFuture ? FUTURE : OLD, "a");
        directory.close();
        Path file = LogKit.ROOT.resolve("checkpoint");
        int kind = 0x4a46434b;
        ByteBuffer content = ChecksummedFile.read(kit.disk, file, kind, 1).orElseThrow();
        ChecksummedFile.replace(kit.disk, file, kind, 1, content.limit(content.limit() - WriteTimes.BYTES));
        kit.clock.advanceMs(4_000);
        open();
        assertThat(retainAfter(isFuture ? RETENTION_MS : RETENTION_MS - 4_000), contains("a"));
        assertThat(retainAfter(1), empty());
    }

    @Test
    void aNewReplicaKeepsTheAgeOfWhatItCopies() {
        for (long ageMs : List.of(9_000L, 2_000L)) {
            LogKit.appendWithAge(log, ageMs, LogKit.batch(log.logEndOffset(), 0, OLD, "age " + ageMs));
        }
        assertThat(retainAfter(1_000), contains("age 9000", "age 2000"));
        assertThat(retainAfter(1), contains("age 2000"));
    }

    @Test
    void compactionDoesNotRenewRecords() {
        log.configure(config(RETENTION_MS, true, 0));
        for (int second = 0; second < 30; second++) {
            LogKit.append(log, LogKit.keyed(log.logEndOffset(), OLD, "key " + second, "replaced"));
            LogKit.append(log, LogKit.keyed(log.logEndOffset(), OLD, "key " + second, "at " + second));
            log.compact(kit.clock.wallMs(), log.logEndOffset());
            retainAfter(1_000);
        }
        assertThat(LogKit.values(log).getFirst(), is("at 18"));
    }

    @ParameterizedTest
    @ValueSource(longs = {OLD, FUTURE})
    void theCompactionLagCountsFromTheWrite(long timestampMs) {
        log.configure(config(-1, true, 5_000));
        LogKit.append(log, LogKit.keyed(0, timestampMs, "k", "a"), LogKit.keyed(1, timestampMs, "k", "b"));
        kit.clock.advanceMs(4_000);
        LogKit.append(log, LogKit.keyed(2, timestampMs, "other", "c"));
        log.compact(kit.clock.wallMs(), 3);
        assertThat(retainAfter(1_000), contains("a", "b", "c"));
        log.compact(kit.clock.wallMs(), 3);
        assertThat(LogKit.values(log), contains("b", "c"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletedRecordsLeaveTheDiskWithoutARetentionTime(boolean isWrittenAgain) {
        log.configure(config(-1, false, 0));
        LogKit.append(log, 0, OLD, "address");
        log.advanceStart(1);
        if (isWrittenAgain) {
            LogKit.append(log, 0, OLD, "next");
        }
        assertThat(retainAfter(0), hasSize(isWrittenAgain ? 1 : 0));
        assertThat(kit.disk.exists(LogKit.segment(0)), is(false));
    }
}
