package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.storage.log.WrittenRecords.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A replica of {@link DamageSim}: a log, what a broker does with it, and a reader that checks what it gets. */
final class DamagedReplica {
    final LogKit kit = new LogKit();
    final List<DamagedReplica> others = new ArrayList<>();
    LogDirectory directory = kit.open();
    Log log;

    /** Whether one of the two copies of {@code meta} has been damaged since the last start. */
    boolean metaIsDamaged;

    private final UUID directoryId = directory.directoryId();
    private final WrittenRecords written;
    private final SplittableRandom random;
    private final UnaryOperator<LogIntegrity> bug;
    private final LogConfig config;

    DamagedReplica(WrittenRecords written, SplittableRandom random, UnaryOperator<LogIntegrity> bug) {
        this.written = written;
        this.random = random;
        this.bug = bug;
        this.config = new LogConfig(
                2048,
                Long.MAX_VALUE,
                256,
                -1,
                -1,
                !written.compacted,
                written.compacted,
                0,
                0,
                Long.MAX_VALUE,
                0,
                1000,
                Optional.empty());
        this.log = LogKit.log(directory, config);
    }

    LogIntegrity integrity() {
        return bug.apply(log.integrity());
    }

    /** Opens the log as a follower does. Returns whether it had to fetch its end again. */
    boolean start() {
        directory = kit.open();
        metaIsDamaged = false;
        assertThat(directory.directoryId(), is(directoryId));
        log = directory.isMissing(LogKit.PARTITION)
                ? directory.openLog(LogKit.PARTITION, config)
                : LogKit.log(directory, config);
        long damagedAt = log.recovery().damagedAt();
        if (damagedAt >= 0) {
            log.truncateTo(Math.max(damagedAt, log.logStartOffset()));
        }
        assertThat("skipped by the log start offset", log.logStartOffset() <= written.start);
        boolean isShort = log.logEndOffset() < written.end;
        restoreState();
        log.advanceStart(written.start);
        if (isShort) {
            fetch();
            restoreState();
        }
        assertThat("the log end offset has changed", log.logEndOffset(), is(written.end));
        log.integrity().advanceHighWatermark(log.flush());
        return isShort;
    }

    /** The aborted transactions after the newest snapshot come from the log. */
    private void restoreState() {
        for (int attempt = 0; ; attempt++) {
            try {
                integrity().restoreAborted();
                long first = log.segments().getFirst().baseOffset();
                Optional<Log.StateSnapshot> snapshot = log.latestSnapshot();
                snapshot.ifPresent(found -> assertThat(
                        "changed snapshot", Arrays.equals(found.bytes(), state(found.offset(), found.bytes().length))));
                long from =
                        Math.max(first, snapshot.map(Log.StateSnapshot::offset).orElse(0L));
                AbortedScan.from(from, log, InflationLimits.defaults()).stream()
                        .filter(one -> log.abortedIn(one.lastOffset(), one.lastOffset() + 1).stream()
                                .noneMatch(known -> known.lastOffset() == one.lastOffset()))
                        .forEach(log::addAborted);
                return;
            } catch (DamagedRecords damaged) {
                assertThat("not repaired: " + damaged.getMessage(), attempt < 20);
                others.forEach(other -> other.repair(false));
                var _ = repair(false);
            }
        }
    }

    private void fetch() {
        while (log.logEndOffset() < written.end) {
            long offset = log.logEndOffset();
            // the first of the others has not been damaged
            try (LogSlice slice = others.getFirst().log.read(offset, 1000, written.end, true)) {
                LogKit.append(log, slice.toBuffer());
            }
        }
    }

    private static byte[] state(long offset, int size) {
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) (offset | 1));
        return bytes;
    }

    /** Large snapshots have a file, small ones are in the checkpoint. */
    void snapshot() {
        long end = log.flush();
        log.writeSnapshot(new Log.StateSnapshot(end, state(end, random.nextInt(3) == 0 ? 10 : 1100)));
    }

    void compact(long nowMs) {
        integrity()
                .purgeOnlyBelow(others.stream()
                        .mapToLong(other -> other.log.integrity().compactedTo())
                        .min()
                        .orElseThrow());
        var _ = log.compact(nowMs, written.end);
    }

    /** Kills the process at some point of the work, or after it. */
    void killDuring(Runnable work) {
        kit.disk.dieAt(1 + random.nextInt(20));
        try {
            work.run();
        } catch (StorageFailure killed) {
            assertThat(killed.getMessage(), kit.disk.isDark(), is(true));
        }
        kit.disk.kill();
    }

    void scrub() {
        LogIntegrity integrity = integrity();
        integrity.startScrub();
        while (integrity.isScrubbing()) {
            var _ = integrity.scrub(1 + random.nextInt(3000));
        }
    }

    List<DamagedRange> repair(boolean acceptLoss) {
        List<LogIntegrity.Source> sources = (random.nextBoolean() ? others : others.reversed())
                .stream()
                        .<LogIntegrity.Source>map(
                                other -> offset -> Optional.of(other.integrity().copy(offset)))
                        .toList();
        return integrity().repair(sources, acceptLoss, () -> false);
    }

    /** Returns the committed records. Each is unchanged, compacted away or in a range that is reported as damaged. */
    NavigableMap<Long, Entry> read() {
        NavigableMap<Long, Entry> found = new TreeMap<>();
        boolean whole = true;
        for (long offset = written.start, next; offset < written.end; offset = next) {
            long readTo;
            int maxBytes = 1 + random.nextInt(1500);
            try (LogSlice slice = random.nextBoolean()
                    ? log.read(offset, maxBytes, written.end, true)
                    : log.load(offset, maxBytes, written.end, Integer.MAX_VALUE)) {
                take(slice, offset, found);
                next = slice.nextOffset();
                readTo = next;
            } catch (DamagedRecords damaged) {
                next = damaged.range().toOffset();
                readTo = Math.max(offset, damaged.range().fromOffset());
                whole = false;
            }
            assertThat("the reader is stuck", next, greaterThan(offset));
            written.committed.subMap(offset, readTo).forEach((at, entry) -> {
                if (!found.containsKey(at) && written.isNeeded(at, entry)) {
                    throw new AssertionError("skipped record at " + at);
                }
            });
        }
        if (whole && written.compacted) {
            assertThat("deleted key is back", WrittenRecords.table(found), is(WrittenRecords.table(written.committed)));
        }
        return found;
    }

    /** Leaves out a producer's batches from the start of an aborted transaction to its marker, as consumers do. */
    private void take(LogSlice slice, long offset, NavigableMap<Long, Entry> found) {
        List<Log.AbortedTransaction> aborted = new ArrayList<>(log.abortedIn(offset, slice.nextOffset()));
        for (BatchReader batch : BatchSequence.of(slice.toBuffer(), InflationLimits.defaults())) {
            BatchHeader header = batch.header();
            Optional<Log.AbortedTransaction> hiding = aborted.stream()
                    .filter(one -> one.producerId() == header.producerId() && one.firstOffset() <= header.lastOffset())
                    .findFirst();
            for (LogRecord record : batch) {
                if (header.isControl()) {
                    ControlRecord.parse(record)
                            .filter(marker -> marker.outcome() == ControlRecord.Outcome.ABORT)
                            .flatMap(_ -> hiding)
                            .ifPresent(aborted::remove);
                } else if (hiding.isEmpty()) {
                    Entry entry = new Entry(
                            LogKit.text(record.key()),
                            record.value() == null ? null : LogKit.text(record.value()),
                            header.leaderEpoch());
                    if (!entry.equals(written.committed.get(record.offset()))) {
                        String kind = entry.equals(written.aborted.get(record.offset())) ? "aborted" : "changed";
                        throw new AssertionError(kind + " record at " + record.offset() + ": " + entry);
                    }
                    found.put(record.offset(), entry);
                }
            }
        }
    }
}
