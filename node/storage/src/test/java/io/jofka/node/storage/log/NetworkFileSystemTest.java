package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogSlice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** NFS keeps a deleted file under a hidden name until its last reader has closed it. */
class NetworkFileSystemTest {
    private static final LogConfig CONFIG = new LogConfig(
            2_000, 3_600_000, 256, 1_000, -1, true, true, 1_000, 0, Long.MAX_VALUE, 0.1, 86_400_000, Optional.empty());
    private static final int RECORDS = 120;

    private final LogKit kit = new LogKit();
    private final LogDirectory directory;

    NetworkFileSystemTest() {
        kit.disk.hideOpenFiles();
        directory = kit.open();
    }

    @Test
    void aDeletedLogDisappearsAfterItsLastReader() {
        Log log = filledLog();
        try (LogSlice _ = readFirstSegment(log)) {
            log.delete();
            directory.maintain();
            assertThat(leftovers(), hasSize(2));
        }
        directory.maintain();
        assertThat(leftovers(), is(empty()));
        assertThat(directory.offline(), is(Optional.empty()));
    }

    @Test
    void aReplicaReturnsAndLeavesAgainWhileItsFirstLogIsRead() {
        Log first = filledLog();
        try (LogSlice _ = readFirstSegment(first)) {
            first.delete();
            Log second = filledLog();
            assertThat(LogKit.values(second), hasSize(RECORDS));
            try (LogSlice _ = readFirstSegment(second)) {
                second.delete();
                assertThat(leftovers(), hasSize(4));
            }
        }
        directory.maintain();
        assertThat(leftovers(), is(empty()));
        assertThat(directory.offline(), is(Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention", "compaction", "truncation"})
    void aLogIsOpenedAgainAndDeletedWhileARemovedSegmentIsRead(String removal) {
        Log log = filledLog();
        try (LogSlice _ = log.read(RECORDS / 2, 100, RECORDS, true)) {
            switch (removal) {
                case "retention" -> log.applyRetention(kit.clock.wallMs() + 10_000, RECORDS);
                case "compaction" -> log.compact(1_000, RECORDS);
                default -> log.truncateTo(1);
            }
            assertThat(leftovers(), hasSize(1));
            List<String> kept = LogKit.values(log);
            log.close();
            Log reopened = LogKit.log(directory, CONFIG);
            assertThat(LogKit.values(reopened), is(kept));
            reopened.delete();
        }
        directory.maintain();
        assertThat(leftovers(), is(empty()));
        assertThat(directory.offline(), is(Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNextStartDeletesWhatWasStillOpen(boolean clean) {
        Log log = filledLog();
        var _ = readFirstSegment(log);
        log.delete();
        if (clean) {
            directory.close();
        }
        kit.disk.kill();
        assertThat(leftovers(), is(not(empty())));

        LogDirectory next = kit.open();
        assertThat(next.wasClean(), is(clean));
        assertThat(next.list(), is(empty()));
        assertThat(leftovers(), is(empty()));
    }

    @Test
    void recoveryDeletesTheHiddenFilesOfAFailedMachine() {
        Log log = filledLog();
        var _ = readFirstSegment(log);
        log.compact(1_000, RECORDS);
        List<String> kept = LogKit.values(log);
        kit.disk.kill();
        assertThat(leftovers(), hasSize(1));

        assertThat(LogKit.values(LogKit.log(kit.open(), CONFIG)), is(kept));
        assertThat(leftovers(), is(empty()));
    }

    private Log filledLog() {
        Log log = directory.createLog(LogKit.PARTITION, CONFIG);
        for (int i = 0; i < RECORDS; i++) {
            LogKit.append(log, LogKit.keyed(i, i, "k" + i % 10, "v" + i));
        }
        log.flush();
        return log;
    }

    private static LogSlice readFirstSegment(Log log) {
        return log.read(0, 100, RECORDS, true);
    }

    /** The directories of deleted logs, and the hidden files of all logs. */
    private List<String> leftovers() {
        List<String> names = new ArrayList<>(kit.disk.list(LogKit.ROOT));
        for (Path entry : names.stream().map(LogKit.ROOT::resolve).toList()) {
            names.addAll(kit.disk.list(entry));
        }
        names.removeIf(name -> !name.endsWith(LogPaths.DELETED) && !name.startsWith(".nfs"));
        return names;
    }
}
