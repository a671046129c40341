package io.jofka.node.backup.sim;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A partition with one replica. It also remembers the records that it has deleted. */
final class ModelLog {
    /** @param value empty for a tombstone */
    record Row(long offset, String key, String value) {
        static Stream<Row> in(ByteBuffer batches, Predicate<BatchReader> filter) {
            List<Row> rows = new ArrayList<>();
            for (BatchReader batch : BatchSequence.of(batches.duplicate(), InflationLimits.ANY_SIZE)) {
                if (filter.test(batch)) {
                    batch.forEach(one -> rows.add(new Row(one.offset(), text(one.key()), text(one.value()))));
                }
            }
            return rows.stream();
        }

        private static String text(@Nullable ByteBuffer bytes) {
            return bytes == null
                    ? ""
                    : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
        }
    }

    /** By their last offsets. */
    final NavigableMap<Long, ByteBuffer> batches = new TreeMap<>();

    final List<AbortedTransaction> aborted = new ArrayList<>();
    long start;
    long end;
    private final NavigableMap<Long, Row> history = new TreeMap<>();
    /** By the offset of a record: that of its commit marker, or its own. */
    private final Map<Long, Long> committedAt = new HashMap<>();

    private final Map<Long, List<Long>> open = new HashMap<>();
    private final Map<Long, Long> tombstonesSeenMs = new HashMap<>();
    private final Map<List<Long>, Long> bySequence = new HashMap<>();

    /** @param producer of a transaction, or -1 */
    long write(String key, String value, long producer) {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
        if (producer >= 0) {
            batch = batch.producer(producer, (short) 0, 0).transactional();
            open.computeIfAbsent(producer, _ -> new ArrayList<>()).add(end);
        } else {
            committedAt.put(end, end);
        }
        batch.append(
                1,
                StandardCharsets.UTF_8.encode(key),
                value.isEmpty() ? null : StandardCharsets.UTF_8.encode(value),
                List.of());
        history.put(end, new Row(end, key, value));
        batches.put(end, batch.build(end, 0));
        return end++;
    }

    void mark(long producer, boolean commits) {
        List<Long> offsets = open.remove(producer);
        if (offsets != null && commits) {
            offsets.forEach(offset -> committedAt.put(offset, end));
        } else if (offsets != null) {
            aborted.add(new AbortedTransaction(producer, offsets.getFirst(), end, -1));
        }
        batches.put(
                end,
                new ControlRecord(commits ? ControlRecord.Outcome.COMMIT : ControlRecord.Outcome.ABORT, 0)
                        .toBatch(end, 0, producer, (short) 0, 1));
        end++;
    }

    /** Stores the batch of an idempotent producer unless it is a repeat, and returns its offset. */
    long append(ByteBuffer sent) {
        ByteBuffer batch =
                ByteBuffer.allocate(sent.remaining()).put(sent.duplicate()).flip();
        BatchHeader header = BatchHeader.read(batch, 0);
        return bySequence.computeIfAbsent(List.of(header.producerId(), (long) header.baseSequence()), _ -> {
            long base = end;
            BatchFields.setBaseOffset(batch, 0, base);
            end += header.lastOffsetDelta() + 1;
            batches.put(end - 1, batch);
            return base;
        });
    }

    long stable() {
        return open.values().stream().mapToLong(List::getFirst).reduce(end, Math::min);
    }

    PartitionOffsets offsets() {
        return new PartitionOffsets(start, stable(), end, end, 0);
    }

    FetchService.FetchOutcome fetch(long offset, boolean isCommitted, int maxOffsets) {
        if (offset < start) {
            return new FetchService.FetchOutcome.Rejected(Fault.OFFSET_OUT_OF_RANGE, "deleted", offsets());
        }
        long limit = Math.max(offset, Math.min(offset + maxOffsets, isCommitted ? stable() : end));
        // a page ends with a whole batch
        long next = Optional.ofNullable(batches.ceilingEntry(limit))
                .filter(batch -> BatchHeader.read(batch.getValue(), 0).baseOffset() < limit)
                .map(batch -> batch.getKey() + 1)
                .orElse(limit);
        return new FetchService.FetchOutcome.Data(
                LogSlice.of(bytes(offset, next), offset, next), offsets(), abortedIn(offset, next));
    }

    List<AbortedTransaction> abortedIn(long from, long to) {
        return aborted.stream()
                .filter(one -> one.lastOffset() >= from && one.firstOffset() < to)
                .toList();
    }

    ByteBuffer bytes(long from, long to) {
        Collection<ByteBuffer> some = batches.subMap(from, to).values();
        ByteBuffer all = ByteBuffer.allocate(
                some.stream().mapToInt(ByteBuffer::remaining).sum());
        some.forEach(batch -> all.put(batch.duplicate()));
        return all.flip();
    }

    /** Removes aborted and replaced records, and tombstones that an earlier run has seen long enough ago. */
    void compact(long nowMs, long tombstoneMs) {
        Set<String> newer = new HashSet<>();
        for (Row row : history.headMap(stable(), false).descendingMap().values()) {
            if (!committedAt.containsKey(row.offset())
                    || !newer.add(row.key())
                    || (row.value().isEmpty()
                            && nowMs - tombstonesSeenMs.computeIfAbsent(row.offset(), _ -> nowMs) > tombstoneMs)) {
                batches.remove(row.offset());
            }
        }
    }

    /** The records that were committed when the log ended at {@code to}. */
    List<Row> committed(long from, long to) {
        return history.subMap(from, to).values().stream()
                .filter(row -> committedAt.getOrDefault(row.offset(), to) < to)
                .toList();
    }
}
