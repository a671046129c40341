package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;

import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How old retention holds records that carry no timestamp. */
class RecordAgeTest {
    private static final long NONE = -1;
    private static final LogConfig TEN_SECONDS = new LogConfig(
            4096,
            3_600_000,
            256,
            10_000,
            -1,
            true,
            false,
            86_400_000,
            0,
            Long.MAX_VALUE,
            0.5,
            86_400_000,
            Optional.empty());

    private final LogKit kit = new LogKit();
    private LogDirectory directory = kit.open();
    private Log log = LogKit.log(directory, TEN_SECONDS);

    private void retainAfter(long ms) {
        kit.clock.advanceMs(ms);
        log.applyRetention(kit.clock.wallMs(), log.logEndOffset());
    }

    @Test
    void ageCountsFromTheWriteAndNotFromTheLastStart() {
        LogKit.append(log, 0, NONE, "old");
        for (int start = 0; start < 3; start++) {
            retainAfter(3_000);
            assertThat(LogKit.values(log), equalTo(List.of("old")));
            directory.close();
            directory = kit.open();
            log = LogKit.log(directory, TEN_SECONDS);
        }
        retainAfter(3_000);
        assertThat("everything is deleted", log.logStartOffset(), is(1L));
    }

    @Test
    void newRecordStaysInASegmentThatWasBegunLongAgo() {
        LogKit.append(log, 0, NONE, "first");
        kit.clock.advanceMs(9_000);
        LogKit.append(log, 0, NONE, "second");
        retainAfter(9_000);
        assertThat(LogKit.values(log), equalTo(List.of("first", "second")));
    }

    @Test
    void aFutureTimestampDoesNotKeepUploadedRecordsOnDisk() {
        LogKit.append(log, 0, kit.clock.wallMs() + 3_000_000, "early");
        retainAfter(11_000);
        assertThat(log.logStartOffset(), is(0L));

        directory.close();
        var uploaded = Optional.of(new LogConfig.Remote(0, 1));
        log = LogKit.log(
                kit.open(), new LogConfig(4096, 3_600_000, 256, 20_000, -1, true, false, 0, 0, 1, 0.5, 1, uploaded));
        retainAfter(0);
        assertThat(log.logStartOffset(), is(0L));
        retainAfter(10_000);
        assertThat(log.logStartOffset(), is(1L));
    }
}
