package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What frees space works on a disk that has none, or changes nothing. */
class FullDiskTest {
    private static final LogConfig COMPACTED = new LogConfig(
            2_000, 3_600_000, 256, -1, -1, false, true, 1_000, 0, Long.MAX_VALUE, 0.1, 86_400_000, Optional.empty());
    private static final LogConfig DELETED = new LogConfig(
            2_000, 3_600_000, 256, 1_000, -1, true, false, 1_000, 0, Long.MAX_VALUE, 0.1, 86_400_000, Optional.empty());

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void compactionThatFindsNoSpaceAtAnyMomentLosesNothing(boolean stopped) {
        int rejected = 0;
        for (int free = 0; free < 4_000; free += free < 800 ? 3 : 50) {
            LogKit kit = new LogKit();
            LogDirectory directory = kit.open();
            Log log = LogKit.log(directory, COMPACTED);
            TreeMap<String, String> last = new TreeMap<>();
            for (int i = 0; i < 120; i++) {
                String key = "k" + (i < 90 ? i % 10 : i);
                last.put(key, "v" + i);
                LogKit.append(log, LogKit.keyed(i, i, key, "v" + i));
            }
            log.flush();
            othersTakeWhatIsFreed(kit, free);
            try {
                log.compact(1_000, 120);
            } catch (StorageFailure full) {
                rejected++;
                assertThat("" + full, full.scope(), is(StorageFailure.Scope.FULL));
            }
            kit.disk.besides(null);
            assertThat(free + " bytes free", lastValues(log), is(last));
            kit.disk.heal();
            if (stopped) {
                directory.close();
            } else {
                kit.disk.crash(free);
            }
            Log found = LogKit.log(kit.open(), COMPACTED);
            assertThat(free + " bytes free: " + found.recovery(), lastValues(found), is(last));
            found.compact(2_000, 120);
            assertThat(free + " bytes free", lastValues(found), is(last));
        }
        assertThat("passes that found no space", rejected, greaterThan(10));
    }

    /** Earlier versions called a log clean whose segments were gone when the space ended. */
    @Test
    void compactedSegmentThatNeverGotItsNameIsFoundAfterACleanStop() throws IOException {
        LogKit kit = new LogKit();
        LogDirectory directory = kit.open();
        Log log = LogKit.log(directory, COMPACTED);
        for (int i = 0; i < 120; i++) {
            LogKit.append(log, LogKit.keyed(i, i, "k" + i, "v" + i));
        }
        long end = log.segments().getFirst().endOffset();
        directory.close();
        kit.disk.rename(LogKit.segment(0), LogKit.file(SwapRecovery.swapName(0, end)));
        kit.disk.deleteIfExists(LogKit.index(0));

        LogDirectory next = kit.open();
        assertThat(next.wasClean(), is(true));
        Log found = LogKit.log(next, COMPACTED);
        assertThat(found.recovery().damagedAt(), is(-1L));
        assertThat(LogKit.values(found), hasSize(120));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 10})
    void retentionFreesSpaceOnADiskWithoutAny(long free) {
        LogKit kit = new LogKit();
        LogDirectory directory = kit.open();
        Log log = LogKit.log(directory, DELETED);
        for (int i = 0; i < 400; i++) {
            kit.setWallMs(i < 390 ? i : 10_000);
            LogKit.append(log, LogKit.keyed(i, i, "k" + i, "v" + i));
        }
        log.flush();
        long before = log.sizeBytes();
        kit.disk.limitFreeBytes(free);
        assertThat(log.applyRetention(10_000, 400), greaterThan(before / 2));

        long start = log.logStartOffset();
        List<String> values = LogKit.values(log);
        kit.disk.heal();
        kit.disk.crash(free);
        Log found = LogKit.log(kit.open(), DELETED);
        assertThat(found.logStartOffset(), is(start));
        assertThat(LogKit.values(found), is(values));
    }

    @Test
    void onlySegmentOfALogGoesWhenThereIsNoSpaceForANote() {
        LogKit kit = new LogKit();
        LogDirectory directory = kit.open();
        Log log = LogKit.log(directory, DELETED);
        LogKit.append(log, 0, 1, "old");
        log.flush();
        kit.disk.limitFreeBytes(1);
        assertThat(log.applyRetention(kit.clock.wallMs() + 10_000, 1), greaterThan(0L));
        assertThat(log.logStartOffset(), is(1L));
        kit.disk.crash(1);
        kit.disk.heal();
        Log found = LogKit.log(kit.open(), DELETED);
        assertThat(found.logStartOffset(), is(1L));
        assertThat(LogKit.values(found), is(empty()));
        LogKit.append(found, 0, 10_000, "new");
        assertThat(LogKit.values(found), is(List.of("new")));
    }

    private static void othersTakeWhatIsFreed(LogKit kit, long free) {
        long[] least = {free};
        kit.disk.limitFreeBytes(free);
        kit.disk.besides(() -> {
            least[0] = Math.min(least[0], kit.disk.usableBytes(LogKit.ROOT));
            kit.disk.limitFreeBytes(least[0]);
        });
    }

    private static Map<String, String> lastValues(Log log) {
        TreeMap<String, String> found = new TreeMap<>();
        for (LogRecord record : LogKit.records(log, 0, log.logEndOffset(), 1 << 20)) {
            found.put(LogKit.text(record.key()), LogKit.text(record.value()));
        }
        return found;
    }
}
