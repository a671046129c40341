package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.SegmentInfo;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs everything that a node does to a log on several threads at the same time: the owner appends, truncates and
 * advances the start, others run retention and compaction, read, look up offsets and flush. Afterwards the log is
 * compared with a model.
 */
final class LogStress {
    private static final long RETENTION_MS = 1_000_000;
    private static final TopicPartition OTHER = new TopicPartition(new UUID(7, 9), 99);

    /** A record as its writer knows it; {@code id} is the content. */
    private record Written(long id, String key, long timestampMs) {}

    private final LogDirectory directory;
    private final Log log;
    private final Log other;
    private final LogConfig config;
    private final SplittableRandom random;

    /** Whether the power is off, so that failures are expected. */
    private final BooleanSupplier dark;

    private final Map<Long, Written> written = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile boolean over;
    private final AtomicLong clock = new AtomicLong(10 * RETENTION_MS);
    private volatile long highWatermark;

    /** Records below this offset are flushed and never truncated. */
    private volatile long promised;

    LogStress(LogDirectory directory, long seed, BooleanSupplier dark) {
        this.directory = directory;
        this.random = new SplittableRandom(seed);
        this.dark = dark;
        boolean compact = random.nextBoolean();
        this.config = new LogConfig(
                random.nextInt(500, 8_000),
                Long.MAX_VALUE,
                256,
                RETENTION_MS,
                -1,
                !compact,
                compact,
                1_000,
                0,
                Long.MAX_VALUE,
                0,
                0,
                Optional.empty());
        this.log = LogKit.log(directory, config);
        this.other = directory.createLog(OTHER, config);
        log.flush();
    }

    LogInternals internals() {
        return ((SegmentLog) log).internals();
    }

    LogConfig config() {
        return config;
    }

    void run(int steps) throws InterruptedException {
        List<Thread> threads = List.of(
                start("housekeeper", this::keepHouse), start("reader", this::read), start("forcer", this::force));
        SplittableRandom dice = random.split();
        for (int i = 0; i < steps && failure.get() == null && !dark.getAsBoolean(); i++) {
            guarded(() -> own(dice));
        }
        over = true;
        for (Thread thread : threads) {
            thread.join(TimeUnit.MINUTES.toMillis(1));
            assertThat(thread.getName() + " has ended", thread.isAlive(), is(false));
        }
        Throwable first = failure.get();
        if (first != null) {
            throw new AssertionError(first);
        }
    }

    private Thread start(String name, Consumer<SplittableRandom> step) {
        SplittableRandom dice = random.split();
        return Thread.ofPlatform().name(name).start(() -> {
            while (!over && failure.get() == null && !dark.getAsBoolean()) {
                guarded(() -> step.accept(dice));
            }
        });
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error problem) {
            if (!dark.getAsBoolean()) {
                failure.compareAndSet(null, problem);
            }
        }
    }

    // ---------------------------------------------------------------- threads

    void own(SplittableRandom dice) {
        int what = dice.nextInt(100);
        if (what < 75) {
            append(dice);
        } else if (what < 82) {
            log.truncateTo(dice.nextLong(highWatermark, log.logEndOffset() + 1));
        } else if (what < 94) {
            // all records expire, and the next one may be appended while they are deleted
            highWatermark = log.logEndOffset();
            clock.addAndGet(config.delete() ? 2 * RETENTION_MS : 1);
        } else if (what < 96 && config.delete()) {
            log.advanceStart(dice.nextLong(log.logStartOffset(), highWatermark + 1));
        } else if (what < 98) {
            log.assignEpoch(log.latestEpoch() + 1);
        } else {
            log.writeSnapshot(new StateSnapshot(log.logEndOffset(), new byte[dice.nextInt(3_000)]));
        }
    }

    void append(SplittableRandom dice) {
        long next = log.logEndOffset();
        // a log without records has no latest epoch, so new records may have an earlier one than the deleted records
        int epoch = Math.max(log.latestEpoch(), 0);
        List<ByteBuffer> batches = new ArrayList<>();
        // compaction removes nothing from some segments, and almost all records of others
        boolean unique = next / 100 % 2 == 0;
        for (int i = dice.nextInt(1, 4); i > 0; i--) {
            BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
            long base = next;
            for (int r = dice.nextInt(1, 4); r > 0; r--) {
                Written record = new Written(dice.nextLong(), unique ? "u" + next : "k" + dice.nextInt(4), clock.get());
                ByteBuffer value = ByteBuffer.allocate(8 + dice.nextInt(400)).putLong(0, record.id);
                builder.append(record.timestampMs, LogKit.bytes(record.key), value, List.of());
                written.put(next++, record);
            }
            batches.add(builder.build(base, epoch));
        }
        // the age moves the write to the time of this test's clock
        long ageMs = internals().context.clock().wallMs() - clock.get();
        LogKit.appendWithAge(log, ageMs, batches.toArray(new ByteBuffer[0]));
        if (dice.nextInt(3) > 0) {
            highWatermark = next;
        }
    }

    void keepHouse(SplittableRandom dice) {
        long now = clock.get();
        if (config.delete()) {
            log.applyRetention(now, highWatermark);
            return;
        }
        // keeps the flush threads busy, so that rolled segments wait for their seals
        CountDownLatch passed = new CountDownLatch(1);
        Thread caller = Thread.currentThread();
        var _ = directory.flushAsync(other).thenRun(() -> {
            if (Thread.currentThread() != caller) {
                await(passed);
            }
        });
        try {
            log.compact(now, highWatermark);
            promise();
        } finally {
            passed.countDown();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    void force(SplittableRandom dice) {
        if (dice.nextInt(4) == 0) {
            directory.checkpoint();
        } else if (dice.nextInt(4) > 0) {
            long kept = highWatermark;
            CompletableFuture<Void> done = directory.flushAsync(log).thenAccept(forced -> promise(kept, forced));
            if (internals().context.config().forceThreads() > 0) {
                done.join();
            }
        } else {
            promise();
        }
    }

    private void promise() {
        promise(highWatermark, log.flush());
    }

    private synchronized void promise(long kept, long forced) {
        promised = Math.max(promised, Math.min(kept, forced));
    }

    void read(SplittableRandom dice) {
        long end = highWatermark;
        long from = dice.nextLong(Math.min(end, log.logStartOffset()), end + 1);
        switch (dice.nextInt(4)) {
            case 0 -> {
                long[] last = {-1};
                log.scan(from, header -> {
                    if (header.nextOffset() > end) {
                        // the owner may truncate and rewrite the log from here on
                        return false;
                    }
                    assertThat("batches in order", header.baseOffset(), greaterThanOrEqualTo(last[0]));
                    last[0] = header.nextOffset();
                    return dice.nextInt(10) > 0;
                });
            }
            case 1 ->
                log.findByTimestamp(clock.get(), end).ifPresent(found -> assertThat(found.offset(), lessThan(end)));
            case 2 -> log.maxTimestamp(end).ifPresent(found -> assertThat(found.offset(), lessThan(end)));
            default -> check(from, end, dice.nextInt(1, 20_000));
        }
    }

    private void check(long from, long end, int maxBytes) {
        try (LogSlice slice = log.read(from, maxBytes, end, true)) {
            boolean there = !slice.isEmpty() && slice.baseOffset() <= from;
            boolean mayBeGone = from == end || config.compact() || log.logStartOffset() > from;
            assertThat("offset " + from + " is there", there || mayBeGone, is(true));
            if (!slice.isEmpty()) {
                for (BatchReader reader : BatchSequence.of(slice.toBuffer(), InflationLimits.defaults())) {
                    reader.forEach(this::check);
                }
            }
        }
    }

    private void check(LogRecord record) {
        ByteBuffer value = Objects.requireNonNull(record.value());
        assertThat("content of " + record.offset(), value.getLong(value.position()), is(writtenAt(record.offset()).id));
    }

    private Written writtenAt(long offset) {
        return Objects.requireNonNull(written.get(offset), "a record that was never written");
    }

    // ---------------------------------------------------------------- checks

    /** Every listed segment that is not empty has a file of that size. */
    void checkFiles(ToLongFunction<String> sizeOf) {
        for (SegmentInfo segment : log.segments()) {
            if (segment.sizeBytes() > 0) {
                String name = LogPaths.name(segment.baseOffset(), LogPaths.LOG);
                assertThat("size of " + name, sizeOf.applyAsLong(name), is(segment.sizeBytes()));
            }
        }
    }

    /** Checks that nothing was lost, after a crash of the process alone. */
    void checkAllOf(Log found) {
        assertThat("end, " + found.recovery(), found.logEndOffset(), is(log.logEndOffset()));
        checkRecords(found, log.logEndOffset());
    }

    /** Checks that every flushed record is unchanged after a power failure. */
    void checkPromised(Log found) {
        assertThat("damage: " + found.recovery().detail(), found.recovery().damagedAt(), is(-1L));
        assertThat("end", found.logEndOffset(), greaterThanOrEqualTo(promised));
        checkRecords(found, promised);
    }

    /** Checks all records below an offset that neither retention nor compaction may delete. */
    private void checkRecords(Log found, long end) {
        Map<String, Long> last = new HashMap<>();
        for (long offset = 0; offset < end; offset++) {
            last.put(writtenAt(offset).key, offset);
        }
        Map<Long, LogRecord> there = new HashMap<>();
        LogKit.records(found, found.logStartOffset(), found.logEndOffset(), 1 << 16)
                .forEach(record -> {
                    there.put(record.offset(), record);
                    // what compaction removed in favour of a later record may be gone if that one is there
                    last.merge(LogKit.text(record.key()), record.offset(), Math::max);
                });
        for (long offset = 0; offset < end; offset++) {
            Written record = writtenAt(offset);
            LogRecord stored = there.get(offset);
            boolean young = record.timestampMs >= clock.get() - RETENTION_MS && offset >= found.logStartOffset();
            boolean needed = config.compact() ? Long.valueOf(offset).equals(last.get(record.key)) : young;
            assertThat("record " + offset + " is there", stored != null || !needed, is(true));
            if (stored != null) {
                check(stored);
            }
        }
    }
}
