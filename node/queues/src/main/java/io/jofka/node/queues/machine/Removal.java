package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.RemovedRanges;
import java.util.ArrayList;
import java.util.List;

/** Consecutive offsets, up to but not including {@code end}, that have left their queue without being accepted. */
record Removal(long first, long end, Ending.Cause cause) {
    static List<Removal> decode(RemovedRanges stored) {
        List<Removal> removals = new ArrayList<>(stored.getGapsCount());
        long end = 0;
        for (int i = 0; i < stored.getGapsCount(); i++) {
            long first = end + stored.getGaps(i);
            end = first + stored.getLengths(i);
            removals.add(new Removal(first, end, stored.getCauses(i)));
        }
        return removals;
    }

    static RemovedRanges.Builder encode(List<Removal> ascending) {
        RemovedRanges.Builder stored = RemovedRanges.newBuilder();
        long end = 0;
        for (Removal removal : ascending) {
            stored.addGaps(removal.first - end)
                    .addLengths(removal.end - removal.first)
                    .addCauses(removal.cause);
            end = removal.end;
        }
        return stored;
    }

    /** Returns the part between these offsets, which may be empty. */
    Removal clip(long from, long to) {
        return new Removal(Math.max(first, from), Math.min(end, to), cause);
    }

    boolean isEmpty() {
        return end <= first;
    }
}
