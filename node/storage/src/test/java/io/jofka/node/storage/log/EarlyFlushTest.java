package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Without threads, background flushes run at the end of the append that requests them. */
class EarlyFlushTest {
    private static final LogConfig LARGE = new LogConfig(
            1 << 30,
            3_600_000,
            4096,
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
    private static final String QUARTER_PIECE = "x".repeat(128 << 10);

    private final LogKit kit = new LogKit();
    private LogDirectory directory;
    private Log unawaited;
    private Log awaited;

    @BeforeEach
    void open() {
        directory = kit.open();
        unawaited = directory.createLog(LogKit.PARTITION, LARGE);
        awaited = directory.createLog(new TopicPartition(new UUID(7, 9), 4), LARGE);
    }

    @AfterEach
    void close() {
        directory.close();
    }

    private void flushOther() {
        LogKit.append(awaited, 0, 1, "acknowledged when it is durable");
        assertThat(directory.flushAsync(awaited).join(), is(awaited.logEndOffset()));
    }

    private void append(int records) {
        for (int i = 0; i < records; i++) {
            LogKit.append(unawaited, 0, 1, QUARTER_PIECE);
        }
    }

    @Test
    void logIsFlushedInPiecesOfHalfAMebibyteWhileOthersAreFlushed() {
        flushOther();
        append(3);
        assertThat(unawaited.flushedOffset(), is(0L));
        append(1);
        assertThat(unawaited.flushedOffset(), is(4L));
        append(3);
        assertThat(unawaited.flushedOffset(), is(4L));
        append(1);
        assertThat(unawaited.flushedOffset(), is(8L));
    }

    @Test
    void logIsNotFlushedEarlyWhenNobodyHasWaitedForASecond() {
        append(5);
        assertThat("nobody ever waited", unawaited.flushedOffset(), is(0L));
        flushOther();
        kit.clock.advanceMs(1_000);
        append(5);
        assertThat(unawaited.flushedOffset(), is(0L));
        flushOther();
        append(1);
        assertThat(unawaited.flushedOffset(), is(11L));
    }
}
