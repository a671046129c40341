package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.storage.Log;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The producers of {@link DamageSim}, and what a reader of committed records may get. */
final class WrittenRecords {
    /** A null value is a tombstone. */
    record Entry(String key, @Nullable String value, int epoch) {}

    final boolean compacted;
    final NavigableMap<Long, Entry> committed = new TreeMap<>();
    final Map<Long, Entry> aborted = new HashMap<>();
    long start;
    long end;
    int epoch;

    private final SplittableRandom random;
    private final boolean transactional;
    private final Map<String, Long> newest = new HashMap<>();
    private final Map<Long, NavigableMap<Long, Entry>> open = new TreeMap<>();

    WrittenRecords(SplittableRandom random, boolean compacted, boolean transactional) {
        this.random = random;
        this.compacted = compacted;
        this.transactional = transactional;
    }

    /** Appends the same batches to all logs, and ends all transactions. */
    void append(List<Log> logs, int batches) {
        for (int i = 0; i < batches; i++) {
            epoch += random.nextInt(10) == 0 ? 1 : 0;
            long producer = transactional ? random.nextInt(3) : 0;
            if (open.containsKey(producer) && random.nextBoolean()) {
                endTransaction(logs, producer);
            } else {
                produce(logs, producer);
            }
        }
        List.copyOf(open.keySet()).forEach(producer -> endTransaction(logs, producer));
    }

    /** Producer 0 has no transactions. Keys go out of use, so that some stay deleted. */
    private void produce(List<Log> logs, long producer) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        if (producer > 0) {
            builder = builder.producer(producer, (short) 0, (int) end).transactional();
        }
        long base = end;
        for (int left = 1 + random.nextInt(3); left > 0; left--, end++) {
            String value = random.nextInt(4) == 0 ? null : end + "x".repeat(random.nextInt(120));
            Entry entry = new Entry("k" + (end / 8 + random.nextInt(8)), value, epoch);
            builder.append(1, LogKit.bytes(entry.key()), value == null ? null : LogKit.bytes(value), List.of());
            if (producer > 0) {
                open.computeIfAbsent(producer, _ -> new TreeMap<>()).put(end, entry);
            } else {
                commit(end, entry);
            }
        }
        ByteBuffer batch = builder.build(base, epoch);
        logs.forEach(log -> LogKit.append(log, batch.duplicate()));
    }

    private void commit(long offset, Entry entry) {
        committed.put(offset, entry);
        newest.merge(entry.key(), offset, Math::max);
    }

    private void endTransaction(List<Log> logs, long producer) {
        NavigableMap<Long, Entry> records = new TreeMap<>(open.getOrDefault(producer, new TreeMap<>()));
        open.remove(producer);
        boolean aborts = random.nextBoolean();
        ControlRecord marker =
                new ControlRecord(aborts ? ControlRecord.Outcome.ABORT : ControlRecord.Outcome.COMMIT, 0);
        logs.forEach(log -> LogKit.append(log, marker.toBatch(end, epoch, producer, (short) 0, 1)));
        if (aborts) {
            long stable = open.values().stream()
                    .mapToLong(NavigableMap::firstKey)
                    .min()
                    .orElse(end + 1);
            logs.forEach(log -> log.addAborted(new Log.AbortedTransaction(producer, records.firstKey(), end, stable)));
            aborted.putAll(records);
        } else {
            records.forEach(this::commit);
        }
        end++;
    }

    /** Whether compaction may not remove the committed record. */
    boolean isNeeded(long offset, Entry entry) {
        return !compacted || (entry.value() != null && newest.getOrDefault(entry.key(), -1L) == offset);
    }

    /** The last value of each key that has not been deleted. */
    static Map<String, String> table(NavigableMap<Long, Entry> records) {
        Map<String, String> table = new HashMap<>();
        records.values().forEach(entry -> table.compute(entry.key(), (_, _) -> entry.value()));
        return table;
    }
}
