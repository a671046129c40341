package io.jofka.node.broker.replica;

import com.google.errorprone.annotations.FormatMethod;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The responses that the clients of a partition received, compared with its records. Every value is unique and thus
 * identifies one send. A contradiction is an {@link AssertionError} that names the anomaly.
 */
final class SimHistory {
    /** Acknowledged values by offset. They must be as durable as the topic guarantees. */
    private final TreeMap<Long, String> acknowledged = new TreeMap<>();
    /** All values that a reader has ever seen, by offset. */
    private final TreeMap<Long, String> shown = new TreeMap<>();

    private final Set<String> rejected = new HashSet<>();
    private final Map<String, Boolean> transactions = new HashMap<>();
    private long highestStart;
    private long highWatermark;
    private long lastStable;
    private long deletedBefore;
    private boolean retention;

    /** Called when a transaction with these values ends. */
    void transactionEnded(List<String> values, boolean committed) {
        values.forEach(value -> transactions.put(value, committed));
    }

    void acknowledged(long baseOffset, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            String before = acknowledged.put(baseOffset + i, values.get(i));
            check(
                    before == null || before.equals(values.get(i)),
                    "A8 offset %s assigned twice: %s, %s",
                    baseOffset + i,
                    before,
                    values.get(i));
        }
    }

    void rejected(List<String> values) {
        rejected.addAll(values);
    }

    /** Called when values are retried: an earlier rejection no longer counts. */
    void sentAgain(List<String> values) {
        rejected.removeAll(values);
    }

    void deleting(long beforeOffset) {
        deletedBefore = Math.max(deletedBefore, beforeOffset);
    }

    void retentionRan() {
        retention = true;
    }

    /** Whether the first batches of a producer may have been deleted before it received their response. */
    boolean mayHaveDeleted() {
        return retention || deletedBefore > 0;
    }

    /** Called after a restart. Offsets may be lower at first, but acknowledged records must be readable immediately. */
    void restarted(PartitionOffsets offsets) {
        long promised = acknowledged.isEmpty() ? 0 : Math.min(acknowledged.lastKey() + 1, offsets.logEndOffset());
        check(offsets.highWatermark() >= promised, "A2 acknowledged up to %s, not readable: %s", promised, offsets);
        highWatermark = 0;
        lastStable = 0;
    }

    /** Called after a power cut if records were acknowledged without a flush: the remaining ones now count. */
    void mayHaveLost(long logEnd) {
        acknowledged.tailMap(logEnd, true).clear();
        shown.tailMap(logEnd, true).clear();
    }

    /** Compares the offsets and all readable records with the responses. */
    void verify(Log log, PartitionOffsets offsets) {
        check(
                offsets.highWatermark() >= highWatermark,
                "high watermark decreased from %s to %s",
                highWatermark,
                offsets);
        check(
                offsets.lastStableOffset() >= lastStable,
                "last stable offset decreased from %s to %s",
                lastStable,
                offsets);
        check(offsets.lastStableOffset() <= offsets.highWatermark(), "last stable above high watermark: %s", offsets);
        check(offsets.highWatermark() <= offsets.logEndOffset(), "high watermark above log end: %s", offsets);
        check(
                offsets.logStartOffset() >= highestStart || retention || deletedBefore == 0,
                "log start decreased: %s",
                offsets);
        check(
                retention || offsets.logStartOffset() <= deletedBefore,
                "log starts at %s, deletion was requested only up to %s",
                offsets.logStartOffset(),
                deletedBefore);
        highWatermark = offsets.highWatermark();
        lastStable = offsets.lastStableOffset();
        highestStart = Math.max(highestStart, offsets.logStartOffset());
        Map<Long, String> stored = read(log, offsets.logStartOffset(), offsets.highWatermark());
        compare("A1/A2 acknowledged", acknowledged, stored, offsets);
        compare("A12 shown before", shown, stored, offsets);
        Set<String> unique = new HashSet<>();
        for (String value : stored.values()) {
            check(unique.add(value), "A9 %s is in the log twice", value);
            check(!rejected.contains(value), "A11 %s was rejected but is in the log", value);
        }
        shown.putAll(stored);
        verifyCommitted(log, offsets, stored);
    }

    /** Read-committed readers get all records of committed transactions, and none of aborted or open ones. */
    private void verifyCommitted(Log log, PartitionOffsets offsets, Map<Long, String> stored) {
        long end = offsets.lastStableOffset();
        List<AbortedTransaction> aborted = log.abortedIn(offsets.logStartOffset(), end);
        Set<Long> hidden = new HashSet<>();
        walk(log, offsets.logStartOffset(), end, (reader, record) -> {
            if (reader.header().isTransactional() && !reader.header().isControl()) {
                for (AbortedTransaction transaction : aborted) {
                    if (transaction.producerId() == reader.header().producerId()
                            && record.offset() >= transaction.firstOffset()
                            && record.offset() <= transaction.lastOffset()) {
                        hidden.add(record.offset());
                    }
                }
                String value = Objects.requireNonNull(stored.get(record.offset()));
                Boolean committed = transactions.get(value);
                check(committed != null, "G1a %s of an open transaction is below the last stable offset", value);
                check(
                        committed == null || committed != hidden.contains(record.offset()),
                        "G1a %s committed=%s but hidden=%s",
                        value,
                        committed,
                        hidden.contains(record.offset()));
            }
        });
    }

    private static void compare(
            String what, NavigableMap<Long, String> promised, Map<Long, String> stored, PartitionOffsets offsets) {
        promised.headMap(offsets.logStartOffset(), false).clear();
        promised.forEach((offset, value) -> {
            if (offset < offsets.highWatermark()) {
                check(
                        value.equals(stored.get(offset)),
                        "%s: %s at %s, found %s",
                        what,
                        value,
                        offset,
                        stored.get(offset));
            } else {
                check(
                        false,
                        "%s: %s at %s is above the high watermark %s",
                        what,
                        value,
                        offset,
                        offsets.highWatermark());
            }
        });
    }

    private static Map<Long, String> read(Log log, long from, long end) {
        TreeMap<Long, String> stored = new TreeMap<>();
        walk(log, from, end, (reader, record) -> {
            if (!reader.header().isControl()) {
                stored.put(record.offset(), text(record));
            } else {
                check(ControlRecord.parse(record).isPresent(), "unreadable marker at %s", record.offset());
            }
        });
        return stored;
    }

    /** Reads slice by slice, and checks that there are no gaps between offsets. */
    private static void walk(Log log, long from, long end, Visitor visitor) {
        long next = from;
        while (next < end) {
            try (LogSlice slice = log.read(next, 512, end, true)) {
                check(!slice.isEmpty(), "A13 nothing at %s although the end is %s", next, end);
                long expected = -1;
                for (BatchReader reader : BatchSequence.of(slice.toBuffer(), InflationLimits.defaults())) {
                    check(
                            expected < 0 || reader.header().baseOffset() == expected,
                            "A13 gap before %s",
                            reader.header().baseOffset());
                    expected = reader.header().nextOffset();
                    for (LogRecord record : reader) {
                        if (record.offset() >= from) {
                            visitor.record(reader, record);
                        }
                    }
                }
                check(
                        expected == slice.nextOffset() && expected > next,
                        "slice ends at %s, not %s",
                        expected,
                        slice.nextOffset());
                next = expected;
            }
        }
    }

    private static String text(LogRecord record) {
        ByteBuffer value = Objects.requireNonNull(record.value());
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @FormatMethod
    static void check(boolean holds, String message, @Nullable Object... arguments) {
        if (!holds) {
            throw new AssertionError(String.format(message, arguments));
        }
    }

    List<String> ackedValues() {
        return new ArrayList<>(acknowledged.values());
    }

    private interface Visitor {
        void record(BatchReader batch, LogRecord record);
    }
}
