package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How far one pass of compaction gets, and what stops it. */
class CompactionPassTest {
    private static final LogConfig COMPACTED = new LogConfig(
            2_000, 3_600_000, 256, -1, -1, false, true, 1_000, 0, Long.MAX_VALUE, 0.1, 86_400_000, Optional.empty());

    private final LogKit kit = new LogKit();

    @Test
    void mapHoldsAllKeysThatItIsMadeFor() {
        for (int keys = 1; keys <= 300; keys++) {
            OffsetMap map = new OffsetMap(keys, 1 << 20);
            for (int i = 0; i < keys; i++) {
                assertThat("key " + i + " of " + keys, map.put(LogKit.bytes("k" + i), i), is(true));
            }
        }
    }

    @Test
    void segmentOfOneBatchIsCleanedInOnePassWhateverItsSize() {
        for (int keys = 1; keys <= 60; keys++) {
            LogKit own = new LogKit();
            Log log = LogKit.log(own.open(), COMPACTED);
            LogKit.append(log, batch(Compression.NONE, 0, keys, 1, "old"));
            LogKit.append(log, batch(Compression.NONE, keys, keys, 1, "x".repeat(2_000 / keys)));
            LogKit.append(log, LogKit.keyed(2L * keys, 1, "last", "y".repeat(2_000)));
            log.compact(2_000, log.logEndOffset());
            assertThat(keys + " keys", log.compact(2_000, log.logEndOffset()), is(0L));
            assertThat(keys + " keys", LogKit.values(log), not(hasItem("old")));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5_000, 12_345})
    void batchWithMoreKeysThanTheMapHoldsIsCleanedInSeveralPasses(int keys) {
        StorageConfig d = StorageConfig.simulated();
        kit.config = new StorageConfig(64, 1 << 20, 0, 0, 30_000, 1 << 10, 64 << 10, d.maxInflatedBytes(), 64 << 10);
        Log log = LogKit.log(kit.open(), COMPACTED);
        LogKit.append(log, batch(Compression.GZIP, 0, keys, 1, "old"));
        LogKit.append(log, batch(Compression.GZIP, keys, keys, 1, "new"));
        for (int i = 0; i < 3; i++) {
            LogKit.append(log, LogKit.keyed(log.logEndOffset(), 1, "last" + i, "y".repeat(2_000)));
        }
        for (int pass = 0; pass < 20; pass++) {
            log.compact(10_000, log.logEndOffset());
            TreeMap<String, String> last = new TreeMap<>();
            for (LogRecord record : LogKit.records(log, 0, log.logEndOffset(), 1 << 20)) {
                last.put(LogKit.text(record.key()), LogKit.text(record.value()));
            }
            assertThat(last.size(), is(keys + 3));
            assertThat(last.get("k" + (keys - 1)), is("new"));
        }
        assertThat(LogKit.values(log), not(hasItem("old")));
    }

    /** The pass ends among the tombstones: those behind its end must stay as long as the values before them. */
    @Test
    void deletedKeyNeverComesBackWhenThePassEndsInsideABatch() {
        StorageConfig d = StorageConfig.simulated();
        kit.config = new StorageConfig(64, 1 << 20, 0, 0, 30_000, 1 << 10, 64 << 10, d.maxInflatedBytes(), 64 << 10);
        Log log = LogKit.log(kit.open(), COMPACTED);
        LogKit.append(log, batch(Compression.GZIP, 0, 7_000, 1, "old"));
        LogKit.append(log, batch(Compression.GZIP, 7_000, 7_000, 1, null));
        for (int i = 0; i < 3; i++) {
            LogKit.append(log, LogKit.keyed(log.logEndOffset(), 1, "last" + i, "y".repeat(2_000)));
        }
        for (int pass = 1; pass < 12; pass++) {
            log.compact(10_000L * pass, log.logEndOffset());
            TreeMap<String, String> last = new TreeMap<>();
            for (LogRecord record : LogKit.records(log, 0, log.logEndOffset(), 1 << 20)) {
                last.put(LogKit.text(record.key()), LogKit.text(record.value()));
            }
            assertThat("pass " + pass, last.values(), not(hasItem("old")));
        }
    }

    /** A compressed batch cannot even be read; what is wrong must be told, and as damage of this log. */
    @Test
    void damagedCompressedBatchIsReportedAsDamage() {
        Log log = LogKit.log(kit.open(), COMPACTED);
        for (int i = 0; i < 40; i++) {
            LogKit.append(log, batch(Compression.LZ4, 10L * i, 10, 1, "value " + i + "-".repeat(i)));
        }
        kit.disk.flipBit(LogKit.segment(0), 61 + 3, 6);
        try {
            log.compact(2_000, log.logEndOffset());
            throw new AssertionError("damage was compacted");
        } catch (StorageFailure failure) {
            assertThat(failure.scope(), is(StorageFailure.Scope.PARTITION));
            assertThat(
                    failure.getMessage(),
                    containsString("offsets 0 to 9 in 00000000000000000000.log: the CRC of a batch is wrong"));
        }
    }

    @Test
    void stoppedPassChangesNothingAndTheNextOneDoesItAll() {
        Log log = LogKit.log(kit.open(), COMPACTED);
        for (int i = 0; i < 200; i++) {
            LogKit.append(log, LogKit.keyed(i, 1, "k" + i % 7, "v" + i));
        }
        List<String> before = LogKit.values(log);
        for (int batches = 0; batches < 300; batches += 50) {
            AtomicInteger left = new AtomicInteger(batches);
            assertThat(log.compact(2_000, 200, () -> left.getAndDecrement() <= 0), is(0L));
            assertThat(LogKit.values(log), equalTo(before));
            assertThat(
                    kit.disk.list(LogKit.file("")).stream()
                            .filter(name -> name.endsWith(LogPaths.CLEANED))
                            .toList(),
                    hasSize(0));
        }
        assertThat(log.compact(2_000, 200), greaterThan(0L));
    }

    @Test
    void producerWhoseRecordsAreGoneIsRememberedUntilItExpires() {
        kit.setWallMs(100_000);
        Log log = LogKit.log(kit.open(), COMPACTED);
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1).producer(5, (short) 0, 0);
        builder.append(100_000, LogKit.bytes("k"), LogKit.bytes("mine"), List.of());
        LogKit.append(log, builder.build(0, 0));
        long expiry = 100_000 + COMPACTED.producerExpiryMs();
        for (int pass = 0; pass < 4; pass++) {
            dirty(log);
            log.compact(expiry - 1, log.logEndOffset());
            assertThat("pass " + pass, producers(log), hasItem(5L));
        }
        assertThat(
                "only records have a time to look for",
                log.maxTimestamp(log.logEndOffset()).orElseThrow().timestampMs(),
                is(1L));
        dirty(log);
        log.compact(expiry + 1, log.logEndOffset());
        assertThat(producers(log), hasSize(0));
    }

    private static void dirty(Log log) {
        for (int i = 0; i < 10; i++) {
            LogKit.append(log, LogKit.keyed(log.logEndOffset(), 1, "k", "x".repeat(900)));
        }
    }

    private static List<Long> producers(Log log) {
        List<BatchHeader> headers = new ArrayList<>();
        log.scan(0, headers::add);
        return headers.stream()
                .filter(BatchHeader::hasProducerId)
                .map(BatchHeader::producerId)
                .toList();
    }

    private static ByteBuffer batch(Compression codec, long base, int keys, long timestampMs, @Nullable String value) {
        BatchBuilder builder = new BatchBuilder(codec, -1);
        for (int i = 0; i < keys; i++) {
            builder.append(timestampMs, LogKit.bytes("k" + i), value == null ? null : LogKit.bytes(value), List.of());
        }
        return builder.build(base, 0);
    }
}
