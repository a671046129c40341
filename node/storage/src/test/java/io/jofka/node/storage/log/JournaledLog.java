package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageFailure;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A log of {@link JournalSim}, and the records that it must have. */
final class JournaledLog {
    private record Written(String key, String value) {}

    final TopicPartition partition;
    private final SplittableRandom random;
    private final LogKit kit;
    private final LogConfig config;
    private final TreeMap<Long, Written> written = new TreeMap<>();
    private LogDirectory directory;
    private Log log;
    private long acknowledged;
    private long checkpointed;

    /** Changes while offsets get other records. */
    private int generation;

    private int epoch;
    private int values;

    JournaledLog(int number, SplittableRandom random, LogKit kit, LogDirectory directory) {
        this.partition = new TopicPartition(new UUID(7, 9), number);
        this.random = random;
        this.kit = kit;
        this.directory = directory;
        boolean compact = random.nextBoolean();
        this.config = new LogConfig(
                random.nextInt(2_000, 40_000),
                Long.MAX_VALUE,
                256,
                -1,
                compact ? -1 : 8_000,
                !compact,
                compact,
                1_000,
                0,
                Long.MAX_VALUE,
                0,
                0,
                Optional.empty());
        this.log = directory.createLog(partition, config);
    }

    /** Whether a segment is being opened by this thread, which would block another one. */
    boolean isOpeningSegment() {
        return Stream.of(((SegmentLog) log).internals().segments()).anyMatch(Thread::holdsLock);
    }

    void append() {
        long offset = log.logEndOffset();
        int size = random.nextInt(random.nextInt(30) == 0 ? 9_000 : 900);
        Written record =
                new Written("k" + random.nextInt(8), partition.partition() + "/" + values++ + "v".repeat(size));
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        builder.append(kit.clock.wallMs(), LogKit.bytes(record.key()), LogKit.bytes(record.value()), List.of());
        written.put(offset, record);
        try {
            LogKit.append(log, builder.build(offset, epoch));
        } catch (StorageFailure rejected) {
            if (rejected.scope() == StorageFailure.Scope.FULL) {
                written.remove(offset);
            }
            throw rejected;
        }
    }

    /** Completes with a failure only if the promise is broken. */
    CompletableFuture<?> commit() {
        int asked = generation;
        long end = log.logEndOffset();
        return directory.flushAsync(log).handle((offset, failure) -> {
            if (failure == null && asked == generation) {
                assertThat("the flush covers earlier appends", offset, greaterThanOrEqualTo(end));
                assertThat(log.flushedOffset(), greaterThanOrEqualTo(offset));
                acknowledged = Math.max(acknowledged, offset);
            }
            return 0;
        });
    }

    void truncate() {
        long offset = random.nextLong(Math.max(log.logStartOffset(), log.logEndOffset() - 10), log.logEndOffset() + 1);
        offset = Math.max(offset, Math.min(log.integrity().compactedTo(), log.logEndOffset()));
        // the log ends after its last record, which compaction may have left far below the offset
        replacing(Math.max(log.logStartOffset(), Objects.requireNonNullElse(written.lowerKey(offset), -1L) + 1));
        log.truncateTo(offset);
        written.tailMap(log.logEndOffset()).clear();
        epoch++;
    }

    private void replacing(long from) {
        generation++;
        acknowledged = Math.min(acknowledged, from);
        checkpointed = Math.min(checkpointed, from);
    }

    /** Compaction or retention. */
    void maintain() {
        if (config.compact()) {
            var _ = log.compact(kit.clock.wallMs(), acknowledged);
            compare(log.logEndOffset());
        } else {
            var _ = log.applyRetention(kit.clock.wallMs(), acknowledged);
        }
    }

    void createAgain() {
        replacing(0);
        log.delete();
        written.clear();
        log = directory.createLog(partition, config);
    }

    /** As for a change between leader and follower. */
    void closeAndOpen() {
        generation++;
        log.close();
        log = directory.openLog(partition, config);
    }

    long acknowledged() {
        return acknowledged;
    }

    void checkpointed(long offset) {
        checkpointed = offset;
    }

    /** What a start must find. */
    enum Expected {
        EVERYTHING,
        ACKNOWLEDGED,
        /** The journal is damaged and the power has failed: what the checkpoint knew is there, or reported. */
        NO_SILENT_LOSS
    }

    void recover(LogDirectory started, Expected expected) {
        long endBefore = log.logEndOffset();
        directory = started;
        generation++;
        log = started.contains(partition) ? started.openLog(partition, config) : started.createLog(partition, config);
        long damagedAt = log.recovery().damagedAt();
        long end = log.logEndOffset();
        String name = "log " + partition.partition() + " " + log.recovery();
        if (expected == Expected.NO_SILENT_LOSS) {
            log.integrity().startScrub();
            while (log.integrity().isScrubbing()) {
                var _ = log.integrity().scrub(1 << 20);
            }
            long firstDamage = log.integrity().damage().stream()
                    .mapToLong(DamagedRange::fromOffset)
                    .min()
                    .orElse(end);
            assertThat("silent loss in " + name, damagedAt >= 0 || end >= checkpointed);
            // as a follower does
            end = Math.max(firstDamage, log.logStartOffset());
            log.truncateTo(end);
            end = log.logEndOffset();
        } else {
            assertThat("damage in " + name, damagedAt, is(-1L));
            assertThat("damage in " + name, log.integrity().damage(), is(empty()));
            assertThat(
                    "end of " + name,
                    end,
                    greaterThanOrEqualTo(expected == Expected.EVERYTHING ? endBefore : acknowledged));
        }
        replacing(end);
        written.tailMap(end).clear();
        compare(end);
        epoch++;
    }

    /** Every record is as it was written. Only one with a later record of its key may be missing. */
    private void compare(long end) {
        Map<String, Long> latest = new HashMap<>();
        Set<Long> found = new HashSet<>();
        for (LogRecord record : LogKit.records(log, log.logStartOffset(), end, 1 << 16)) {
            Written stored = new Written(LogKit.text(record.key()), LogKit.text(record.value()));
            assertThat(
                    "record " + record.offset() + " of log " + partition.partition(),
                    stored.equals(written.get(record.offset())));
            latest.put(stored.key(), record.offset());
            found.add(record.offset());
        }
        written.headMap(log.logStartOffset()).clear();
        written.forEach((offset, record) -> assertThat(
                "record " + offset + " of log " + partition.partition() + " is missing",
                found.contains(offset) || (config.compact() && latest.getOrDefault(record.key(), -1L) > offset)));
        written.keySet().retainAll(found);
    }
}
