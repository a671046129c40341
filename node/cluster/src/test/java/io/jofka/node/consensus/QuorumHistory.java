package io.jofka.node.consensus;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * What a simulated quorum has committed, and who led it. Fails where a node disagrees: two leaders in a term, another
 * record at a committed index, a leader without a committed record (Raft paper, figure 3).
 */
final class QuorumHistory {
    /** Told of each batch when a first node knows that it is committed. */
    interface Reader {
        void committed(int term, List<MetadataLog.Committed> batch);
    }

    private Reader reader = (term, batch) -> {};
    private final List<SimulatedRaftLog.Entry> committed = new ArrayList<>();
    /** For each of them the term in which it was known to be committed; that it was written in may be an earlier one. */
    private final List<Integer> terms = new ArrayList<>();

    private final Map<Integer, Integer> leaders = new HashMap<>();
    /** Values by index, and the digest of all values up to there. */
    private final TreeMap<Long, String> values = new TreeMap<>();

    private final Map<Long, String> acknowledged = new HashMap<>();
    private final TreeMap<Long, Long> digests = new TreeMap<>(Map.of(-1L, 0L));

    static void require(boolean holds, Supplier<String> what) {
        if (!holds) {
            throw new AssertionError(what.get());
        }
    }

    long end() {
        return committed.isEmpty() ? 0 : committed.getLast().end();
    }

    int size() {
        return values.size();
    }

    long lastValue() {
        return values.isEmpty() ? -1 : values.lastKey();
    }

    /** A node believes that it leads the term; its log must have all that earlier terms committed. */
    void leads(int node, int term, SimulatedRaftLog log) {
        Integer other = leaders.putIfAbsent(term, node);
        require(other == null || other == node, () -> "two leaders in term " + term + ": " + other + " and " + node);
        if (other == null) {
            int earlier = committed.size();
            while (earlier > 0 && terms.get(earlier - 1) >= term) {
                earlier--;
            }
            long needed = earlier == 0 ? 0 : committed.get(earlier - 1).end();
            require(
                    log.endOffset().offset() >= needed,
                    () -> "node " + node + " leads term " + term + " and has " + log.endOffset() + " of " + needed);
            compare(node, log, log.startOffset(), needed);
        }
    }

    /** A node that knows the term takes its log for committed up to the offset (exclusive). */
    void commits(int node, int term, SimulatedRaftLog log, long from, long to) {
        compare(node, log, from, Math.min(to, end()));
        for (int i = log.indexOf(end()); i < log.entries().size(); i++) {
            SimulatedRaftLog.Entry entry = log.entries().get(i);
            if (entry.end() > to) {
                break;
            }
            require(entry.base() == end(), () -> "node " + node + " commits " + entry.base() + " after " + end());
            committed.add(entry);
            terms.add(term);
            read(entry);
        }
    }

    void readBy(Reader all) {
        reader = all;
    }

    /** Of all values up to the index, which is committed. */
    long digestOf(long index) {
        return digests.floorEntry(index).getValue();
    }

    private void compare(int node, SimulatedRaftLog log, long asked, long to) {
        long from = Math.max(asked, log.startOffset());
        int mine = log.indexOf(from);
        for (int i = indexOf(from); i < committed.size() && committed.get(i).end() <= to; i++) {
            SimulatedRaftLog.Entry known = committed.get(i);
            SimulatedRaftLog.Entry own = log.entries().get(mine++);
            require(
                    own.base() == known.base()
                            && own.epoch() == known.epoch()
                            && Arrays.equals(own.bytes(), known.bytes()),
                    () -> "node " + node + " has another batch at " + known.base() + ": term " + own.epoch() + " at "
                            + own.base() + ", committed was term " + known.epoch());
        }
    }

    private int indexOf(long offset) {
        int low = 0;
        int high = committed.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (committed.get(middle).end() > offset) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private void read(SimulatedRaftLog.Entry entry) {
        for (RecordBatch batch : MemoryRecords.readableRecords(java.nio.ByteBuffer.wrap(entry.bytes()))
                .batches()) {
            if (!batch.isControlBatch()) {
                List<MetadataLog.Committed> records = new ArrayList<>();
                for (Record one : batch) {
                    byte[] bytes = new byte[one.valueSize()];
                    one.value().get(bytes);
                    digests.put(one.offset(), digest(digests.lastEntry().getValue(), one.offset(), bytes));
                    values.put(one.offset(), text(bytes));
                    records.add(new MetadataLog.Committed(one.offset(), bytes));
                }
                reader.committed(entry.epoch(), records);
            }
        }
    }

    static String text(byte[] bytes) {
        return new String(bytes, java.nio.charset.StandardCharsets.UTF_8);
    }

    static long digest(long before, long index, byte[] bytes) {
        return (before * 31 + index) * 31 + Arrays.hashCode(bytes);
    }

    /** A client was told that its record is at the index; who told it may have died before anybody else knew. */
    void acknowledged(long index, String value) {
        acknowledged.put(index, value);
    }

    /** All that was acknowledged is there, and nothing that was refused. */
    void settle(List<String> rejected) {
        acknowledged.forEach((index, value) -> require(
                value.equals(values.get(index)),
                () -> value + " was acknowledged at " + index + ", where " + values.get(index) + " is committed"));
        Set<String> all = new HashSet<>(values.values());
        rejected.forEach(value -> require(!all.contains(value), () -> value + " was refused and is committed"));
    }

    /** A node is told that it leads; it must have been told all that earlier terms committed. */
    void isUpToDate(int node, long index, int term) {
        Long next = values.higherKey(index);
        if (next != null) {
            int epoch = committed.get(indexOf(next)).epoch();
            require(
                    epoch >= term,
                    () -> "node " + node + " is told that it leads term " + term + " before " + next + " of term "
                            + epoch);
        }
    }

    /** What a listener has heard up to the index has this digest. */
    void applied(int node, long index, long digest) {
        Long known = digests.get(index);
        require(known != null && known == digest, () -> "node " + node + " was told another history up to " + index);
    }
}
