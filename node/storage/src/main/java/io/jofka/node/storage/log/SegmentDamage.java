package io.jofka.node.storage.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known to be wrong with the file of one segment. It is kept in memory only: when the log is opened
 * again, the scrubber continues at the damage, and every read checks its bytes. Thread-safe.
 */
final class SegmentDamage {
    /** Bytes between two valid batches, and the offsets between those batches; each range includes its start but not its end. */
    record Bytes(int fromPosition, int toPosition, long fromOffset, long toOffset, String cause) {}

    /** Offsets, with an exclusive end. */
    record Offsets(long from, long to) {}

    /** Ascending, without overlaps. */
    private volatile List<Bytes> ranges = List.of();

    /** The damaged offsets that no other replica delivered in the last attempt to repair. */
    private volatile List<Offsets> unavailable = List.of();

    private volatile boolean allReplicasResponded;
    private volatile boolean unlinked;

    List<Bytes> ranges() {
        return ranges;
    }

    @Nullable
    Bytes at(int position) {
        List<Bytes> all = ranges;
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).fromPosition() <= position && position < all.get(i).toPosition()) {
                return all.get(i);
            }
        }
        return null;
    }

    /** Adds a range, merged with those that it overlaps; returns false if it was known. */
    synchronized boolean add(Bytes found) {
        List<Bytes> next = new ArrayList<>();
        Bytes merged = found;
        for (Bytes known : ranges) {
            if (known.fromPosition() <= found.fromPosition() && found.toPosition() <= known.toPosition()) {
                return false;
            }
            if (known.toPosition() < found.fromPosition() || found.toPosition() < known.fromPosition()) {
                next.add(known);
            } else {
                merged = new Bytes(
                        Math.min(known.fromPosition(), merged.fromPosition()),
                        Math.max(known.toPosition(), merged.toPosition()),
                        Math.min(known.fromOffset(), merged.fromOffset()),
                        Math.max(known.toOffset(), merged.toOffset()),
                        known.cause());
            }
        }
        next.add(merged);
        next.sort(Comparator.comparingInt(Bytes::fromPosition));
        ranges = List.copyOf(next);
        return true;
    }

    /** Takes over the damage that remains in a truncated segment. */
    synchronized void inherit(SegmentDamage longer, SegmentExtent kept) {

        ranges = longer.ranges.stream()
                .filter(bytes -> bytes.toPosition() <= kept.sizeBytes())
                .map(bytes -> new Bytes(
                        bytes.fromPosition(),
                        bytes.toPosition(),
                        bytes.fromOffset(),
                        Math.min(bytes.toOffset(), kept.endOffset()),
                        bytes.cause()))
                .toList();
    }

    List<Offsets> unavailable() {
        return unavailable;
    }

    /** Whether no replica has a copy of {@link #unavailable}, as opposed to some replica not answering. */
    boolean isLost() {
        return allReplicasResponded && !unavailable.isEmpty();
    }

    void recordFailedRepair(List<Offsets> missing, boolean answered) {
        unavailable = List.copyOf(missing);
        allReplicasResponded = answered;
    }

    /** Whether the file was deleted while this process had it open: its content is readable until it is closed. */
    boolean isUnlinked() {
        return unlinked;
    }

    void markUnlinked() {
        unlinked = true;
    }
}
