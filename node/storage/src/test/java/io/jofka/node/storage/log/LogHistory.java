package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.sim.PowerCut;
import io.jofka.node.sim.SimulatedDisk.Operation;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A random history of a log on the simulated disk, compared with a list of the written records. */
final class LogHistory {
    private record Written(String key, String value, long batchBase, long batchLast) {}

    private final SplittableRandom random;
    private final LogKit kit = new LogKit();
    private final List<String> trace = new ArrayList<>();
    private final boolean hasGaps;

    /** Records that a reader must find, except those that compaction may have removed. */
    private TreeMap<Long, Written> written = new TreeMap<>();

    private long start;
    private long end;
    private long forced;

    /** Highest start offset, and whether the log may be missing, after an operation that a power cut interrupted. */
    private long maxStart;

    private boolean mayBeMissing;

    /** Whether an index may contain what the segment does not: the end of the offset gap that follows it. */
    private boolean indexesMatter;

    private int epoch;
    private int values;
    private LogConfig config;
    private LogDirectory directory;
    private Log log;

    LogHistory(long seed) {
        random = new SplittableRandom(seed);
        hasGaps = random.nextInt(4) > 0;
        config = randomConfig();
        directory = kit.open();
        log = LogKit.log(directory, config);
    }

    List<String> trace() {
        return trace;
    }

    void run(int steps) {
        for (int i = 0; i < steps; i++) {
            int dice = random.nextInt(100);
            if (dice < 76) {
                change();
                checkOffsets();
            } else if (dice < 79) {
                stop();
            } else if (dice < 85) {
                kill("killed");
            } else if (dice < 90) {
                crash("power cut");
            } else if (dice < 97) {
                cutPowerDuringOperations();
            } else {
                failFlush();
            }
        }
        crash("end of the run");
    }

    private LogConfig randomConfig() {
        int policy = random.nextInt(3);
        return new LogConfig(
                random.nextInt(200, 3_000),
                random.nextInt(3) == 0 ? 1_000 : 3_600_000,
                random.nextInt(1, 4) * 128,
                random.nextInt(3) == 0 ? 10_000 : -1,
                random.nextInt(3) == 0 ? 5_000 : -1,
                policy != 1,
                policy != 0,
                1_000,
                0,
                Long.MAX_VALUE,
                0.1,
                1_000,
                Optional.empty());
    }

    // ---------------------------------------------------------------- operations on the log

    private void change() {
        int dice = random.nextInt(100);
        if (dice < 50) {
            boolean isWide = hasGaps && random.nextInt(50) == 0;
            indexesMatter |= isWide;
            append(isWide ? 3_000_000_000L : 0);
            if (isWide) {
                // only a flush proves that this is a gap, and not the lost end of the log
                force();
            }
        } else if (dice < 65) {
            force();
        } else if (dice < 72) {
            compact();
        } else if (dice < 77) {
            trace.add("checkpoint");
            directory.checkpoint();
        } else if (dice < 82) {
            config = randomConfig();
            trace.add("configure " + config);
            log.configure(config);
        } else if (dice < 87) {
            applyRetention();
        } else if (dice < 90) {
            moveStart(random.nextLong(start, end + 1));
        } else if (dice < 96) {
            truncate();
        } else {
            replace();
        }
        kit.clock.advanceMs(random.nextInt(500));
    }

    private void force() {
        trace.add("force");
        forced = epoch % 4 == 3 ? log.flush() : LogKit.commit(directory, log);
        assertThat("everything is flushed", forced, is(end));
    }

    private void append(long gapBefore) {
        List<ByteBuffer> batches = new ArrayList<>();
        long next = end + gapBefore;
        epoch += random.nextInt(10) == 0 ? 1 : 0;
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            next += gap();
            long base = next;
            BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
            long last = base + random.nextInt(3);
            while (next <= last) {
                String key = "k" + random.nextInt(12);
                // a run of zeros looks like a sector that was never written
                String value = values++ + (random.nextBoolean() ? "\0" : "v").repeat(random.nextInt(700));
                builder.append(kit.clock.wallMs(), LogKit.bytes(key), LogKit.bytes(value), List.of());
                written.put(next++, new Written(key, value, base, last));
            }
            batches.add(builder.build(base, epoch));
        }
        trace.add("append " + end + ".." + (next - 1));
        long before = end;
        // a power cut during the append may keep any part of it
        end = next;
        LogKit.append(log, batches.toArray(new ByteBuffer[0]));
        assertThat("the log grew", log.logEndOffset(), greaterThanOrEqualTo(before));
    }

    /** A gap between offsets, as in a copy of a compacted log. */
    private long gap() {
        return hasGaps && random.nextBoolean() ? random.nextInt(1, 40) : 0;
    }

    private void compact() {
        indexesMatter |= config.compact();
        long highWatermark = random.nextBoolean() ? forced : end;
        long freed = log.compact(kit.clock.wallMs(), highWatermark);
        trace.add("compact, freed " + freed);
        checkRecords(true);
    }

    private void applyRetention() {
        maxStart = Math.max(start, forced);
        long freed = log.applyRetention(kit.clock.wallMs(), forced);
        trace.add("retention, freed " + freed + ", start " + log.logStartOffset());
        assertThat(log.logStartOffset(), lessThanOrEqualTo(maxStart));
        setStart(log.logStartOffset());
    }

    private void moveStart(long offset) {
        trace.add("start " + offset);
        maxStart = offset;
        log.advanceStart(offset);
        setStart(offset);
    }

    private void setStart(long offset) {
        start = offset;
        maxStart = offset;
        written = new TreeMap<>(written.tailMap(offset));
    }

    private void truncate() {
        long offset = random.nextLong(start, end + 1);
        if (random.nextBoolean() && !written.isEmpty()) {
            offset = written.lastEntry().getValue().batchBase();
        }
        if (!written.isEmpty() && written.firstEntry().getValue().batchBase() < start) {
            // the start offset is inside a batch; truncating that batch would also move the start offset
            offset = Math.max(offset, written.firstEntry().getValue().batchLast() + 1);
        }
        if (offset > end) {
            return;
        }
        trace.add("truncate " + offset);
        Map.Entry<Long, Written> last = written.lowerEntry(offset);
        // batches are only truncated as a whole
        if (last != null && last.getValue().batchLast() >= offset) {
            last = written.lowerEntry(last.getValue().batchBase());
        }
        long kept = last == null ? 0 : last.getKey() + 1;
        forced = Math.min(forced, kept);
        log.truncateTo(offset);
        assertThat(log.logEndOffset(), lessThanOrEqualTo(offset));
        assertThat(log.logEndOffset(), greaterThanOrEqualTo(kept));
        setEnd(log.logEndOffset());
        skipLeadingGap();
        epoch++;
    }

    /** If the first offsets have no records, the log may start after them once it was truncated or has crashed. */
    private void skipLeadingGap() {
        if (log.logStartOffset() > start
                && written.headMap(log.logStartOffset()).isEmpty()) {
            start = log.logStartOffset();
            maxStart = Math.max(maxStart, start);
        }
    }

    private void setEnd(long offset) {
        end = offset;
        forced = Math.min(forced, end);
        start = Math.min(start, end);
        maxStart = start;
        written = new TreeMap<>(written.headMap(end));
    }

    /** Removes the replica from this node and creates it again. */
    private void replace() {
        trace.add("deleted and created again");
        mayBeMissing = true;
        if (random.nextBoolean()) {
            log.delete();
        } else {
            log.close();
            directory.removeLog(LogKit.PARTITION);
        }
        reset();
        log = directory.createLog(LogKit.PARTITION, config);
    }

    private void reset() {
        written.clear();
        start = 0;
        end = 0;
        forced = 0;
        maxStart = 0;
        mayBeMissing = false;
        indexesMatter = false;
    }

    // ---------------------------------------------------------------- ends of the process

    private void stop() {
        trace.add("clean stop");
        directory.close();
        forced = end;
        reopen();
        checkOffsets();
    }

    private void kill(String why) {
        trace.add(why);
        kit.disk.kill();
        reopen();
        assertThat("without a power cut no record is lost", log.logEndOffset(), is(end));
        checkRecords(false);
    }

    private void cutPowerDuringOperations() {
        kit.disk.cutPowerAt(random.nextInt(1, 25));
        try {
            for (int i = 0; i < 12; i++) {
                change();
            }
            directory.close();
            crash("power cut after the operations");
        } catch (PowerCut cut) {
            crash(String.valueOf(cut.getMessage()));
        }
    }

    private void crash(String why) {
        trace.add("crash: " + why);
        kit.disk.heal();
        kit.disk.crash(random.nextLong());
        reopen();
        assertThat("no flushed record is lost", log.logEndOffset(), greaterThanOrEqualTo(forced));
        assertThat("the log has only written records", log.logEndOffset(), lessThanOrEqualTo(end));
        assertThat(log.logStartOffset(), lessThanOrEqualTo(Math.max(maxStart, log.logEndOffset())));
        if (log.logStartOffset() < start && log.logEndOffset() > start) {
            // truncating the batch at the start offset moves that back; a leader sends its start offset with each fetch
            log.advanceStart(start);
        }
        start = log.logStartOffset();
        setEnd(log.logEndOffset());
        setStart(start);
        checkRecords(true);
    }

    /** One flush fails, and the process restarts without a reboot. A power cut may follow later. */
    private void failFlush() {
        kit.disk.fail(Operation.FORCE, LogPaths.LOG);
        trace.add("a flush fails");
        try {
            append(0);
            log.flush();
            throw new AssertionError("the fault was not noticed");
        } catch (StorageFailure failure) {
            assertThat(failure.scope(), is(StorageFailure.Scope.DIRECTORY));
        }
        kit.disk.heal();
        kill("restarted");
    }

    private void reopen() {
        if (!indexesMatter && random.nextInt(3) == 0) {
            removeIndexes();
        }
        if (Boolean.getBoolean("files")) {
            for (String name : kit.disk.list(LogKit.file(""))) {
                trace.add("    file " + name + " " + kit.disk.size(LogKit.file(name)));
            }
        }
        directory = kit.open();
        if (!directory.contains(LogKit.PARTITION)) {
            assertThat("only a log without flushed records may be missing", forced == 0 || mayBeMissing, is(true));
            reset();
        }
        mayBeMissing = false;
        if (random.nextInt(3) == 0) {
            config = randomConfig();
        }
        log = LogKit.log(directory, config);
        assertThat("damage: " + log.recovery().detail(), log.recovery().damagedAt(), is(-1L));
        skipLeadingGap();
        trace.add("opened " + log.logStartOffset() + ".." + log.logEndOffset() + " of " + end + ", flushed " + forced
                + " " + log.recovery().detail());
    }

    private void removeIndexes() {
        for (String name : kit.disk.list(LogKit.file(""))) {
            if (name.endsWith(LogPaths.INDEX) && random.nextBoolean()) {
                kit.disk.cutFile(LogKit.file(name), 0);
            }
        }
    }

    // ---------------------------------------------------------------- checks

    private void checkOffsets() {
        assertThat("end", log.logEndOffset(), is(end));
        assertThat("start", log.logStartOffset(), is(start));
    }

    /** Compaction may remove a record only if a later record has the same key. */
    private void checkRecords(boolean compacted) {
        TreeMap<Long, Written> found = new TreeMap<>();
        Map<String, Long> latest = new TreeMap<>();
        for (LogRecord record : LogKit.records(log, start, end, random.nextInt(1, 4_000))) {
            Written expected = written.get(record.offset());
            assertThat("offset " + record.offset() + " was written", expected != null, is(true));
            if (expected != null) {
                assertThat(LogKit.text(record.key()), is(expected.key()));
                assertThat(LogKit.text(record.value()), is(expected.value()));
                found.put(record.offset(), expected);
                latest.put(expected.key(), record.offset());
            }
        }
        written.forEach((offset, expected) -> {
            boolean replaced = compacted && latest.getOrDefault(expected.key(), -1L) > offset;
            assertThat("record " + offset + " exists", found.containsKey(offset) || replaced, is(true));
        });
        written = found;
    }
}
