package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Segments with several spans, which those of {@link DamageSim} are too small for, and seals of earlier versions. */
class OffsetChecksumsTest {
    private static final LogConfig CONFIG = new LogConfig(
            1 << 15, 3_600_000, 256, -1, -1, false, true, 10, 0, Long.MAX_VALUE, 0, 86_400_000, Optional.empty());
    private static final int SEAL = 0x4a464958;
    private static final int BATCH = batch(0).remaining();

    private final LogKit kit = new LogKit();
    private LogDirectory directory = kit.open();
    private Log log = LogKit.log(directory, CONFIG);

    private static ByteBuffer batch(long offset) {
        return LogKit.keyed(offset, 1, "key" + (100_000 + offset), "value");
    }

    /** As a follower copies a compacted log: only every fourth offset is left. */
    private void appendWithGaps(int from, int to) {
        for (int i = from; i < to; i++) {
            LogKit.append(log, batch(4L * i));
        }
    }

    private void restart() {
        directory.close();
        directory = kit.open();
        log = LogKit.log(directory, CONFIG);
    }

    private DamagedRange flipOffsetOf(int batch) {
        kit.disk.flipBit(LogKit.segment(0), (long) batch * BATCH + 7, 0);
        return assertThrows(DamagedRecords.class, () -> log.read(4L * batch, 1, log.logEndOffset(), true))
                .range();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 52, 100, 149, 150, 199})
    void offsetThatFitsIntoAGapIsNoticedAfterATruncationAndARestart(int batch) {
        appendWithGaps(0, 170);
        log.truncateTo(4 * 150);
        restart();
        appendWithGaps(150, 200);
        assertThat(LogKit.values(log), hasSize(200));
        DamagedRange range = flipOffsetOf(batch);
        assertThat((range.toOffset() - range.fromOffset()) / 4 * BATCH, lessThan(4096 + 2L * BATCH));
    }

    @Test
    void sealOfAnEarlierVersionIsUsedUntilCompactionReplacesIt() throws IOException {
        appendWithGaps(0, 500);
        directory.close();
        int trailer = trailerBytes();
        assertThat(trailer, both(greaterThan(12)).and(lessThan(12 * 10)));
        ByteBuffer seal =
                ChecksummedFile.read(kit.disk, LogKit.index(0), SEAL, 1).orElseThrow();
        ChecksummedFile.write(kit.disk, LogKit.index(0), SEAL, 1, seal.limit(seal.limit() - trailer));
        restart();
        assertThat(LogKit.values(log), hasSize(500));
        var _ = log.compact(1, log.logEndOffset());
        restart();
        assertThat(flipOffsetOf(100).lost(), is(false));
    }

    @Test
    void segmentWithoutGapsHasNoChecksums() throws IOException {
        for (int i = 0; i < 500; i++) {
            LogKit.append(log, batch(i));
        }
        assertThat(trailerBytes(), is(12));
    }

    private int trailerBytes() throws IOException {
        return SegmentSeal.readAny(((SegmentLog) log).internals().paths, 0)
                .orElseThrow()
                .index()
                .checksums()
                .sizeBytes();
    }
}
