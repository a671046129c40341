package io.jofka.node.consensus;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.apache.kafka.server.common.OffsetAndEpoch;

/** First index of each term in a log, with the answers that the engine's own log gives. */
final class SimulatedEpochs {
    private final TreeMap<Integer, Long> starts = new TreeMap<>();

    void assign(int epoch, long start) {
        Map.Entry<Integer, Long> last = starts.lastEntry();
        if (last != null && last.getKey() == epoch && start >= last.getValue()) {
            return;
        }
        while (last != null && (last.getKey() >= epoch || last.getValue() >= start)) {
            starts.pollLastEntry();
            last = starts.lastEntry();
        }
        starts.put(epoch, start);
    }

    OptionalInt latest() {
        return starts.isEmpty() ? OptionalInt.empty() : OptionalInt.of(starts.lastKey());
    }

    /** Where the newest term up to the given one ends; empty for a term that is newer than all. */
    Optional<OffsetAndEpoch> endOf(int epoch, long logEnd) {
        if (!starts.isEmpty() && starts.lastKey() == epoch) {
            return Optional.of(new OffsetAndEpoch(logEnd, epoch));
        }
        Map.Entry<Integer, Long> next = starts.higherEntry(epoch);
        if (next == null) {
            return Optional.empty();
        }
        Integer floor = starts.floorKey(epoch);
        return Optional.of(new OffsetAndEpoch(next.getValue(), floor == null ? epoch : floor));
    }

    void cutFrom(long end) {
        starts.values().removeIf(start -> start >= end);
    }

    /** What begins before the new start of the log begins there from now on; only the newest of those is kept. */
    void cutBefore(long start) {
        Map.Entry<Integer, Long> kept = null;
        while (!starts.isEmpty() && starts.firstEntry().getValue() <= start) {
            kept = starts.pollFirstEntry();
        }
        if (kept != null) {
            starts.put(kept.getKey(), start);
        }
    }

    void clear() {
        starts.clear();
    }
}
