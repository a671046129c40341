package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.LabelledRanges;
import java.util.ArrayList;
import java.util.List;

/** Consecutive offsets, up to but not including {@code end}, that have the same label. */
record LabelledRange(long first, long end, long label) {
    static List<LabelledRange> decode(LabelledRanges stored) {
        List<LabelledRange> ranges = new ArrayList<>(stored.getGapsCount());
        long end = 0;
        for (int i = 0; i < stored.getGapsCount(); i++) {
            long first = end + stored.getGaps(i);
            end = first + stored.getLengths(i);
            ranges.add(new LabelledRange(first, end, stored.getLabels(i)));
        }
        return ranges;
    }

    static LabelledRanges.Builder encode(List<LabelledRange> ascending) {
        LabelledRanges.Builder stored = LabelledRanges.newBuilder();
        long end = 0;
        for (LabelledRange range : ascending) {
            stored.addGaps(range.first - end)
                    .addLengths(range.end - range.first)
                    .addLabels(range.label);
            end = range.end;
        }
        return stored;
    }

    /** Returns the part between these offsets, which may be empty. */
    LabelledRange clip(long from, long to) {
        return new LabelledRange(Math.max(first, from), Math.min(end, to), label);
    }

    boolean isEmpty() {
        return end <= first;
    }
}
