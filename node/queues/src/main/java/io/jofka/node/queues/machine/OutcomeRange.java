package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.OutcomeBlock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Consecutive offsets, up to but not including {@code end}, whose jobs have ended alike. */
record OutcomeRange(long first, long end, JobOutcome outcome) {
    static final JobOutcome NONE = JobOutcome.getDefaultInstance();

    /** For jobs that have ended in this minute at the latest, and that retention need not hold. */
    static JobOutcome vague(JobOutcome.Kind kind, long latestMinute) {
        return JobOutcome.newBuilder()
                .setKind(kind)
                .setLatestMinute(Math.max(1, latestMinute))
                .build();
    }

    static List<OutcomeRange> decode(OutcomeBlock block) {
        List<OutcomeRange> ranges = new ArrayList<>(block.getLengthsCount());
        for (int i = 0; i < block.getLengthsCount(); i++) {
            long first = i == 0 ? block.getFirst() : ranges.getLast().end;
            ranges.add(new OutcomeRange(first, first + block.getLengths(i), block.getOutcomes(block.getIndexes(i))));
        }
        return ranges;
    }

    static OutcomeBlock.Builder encode(List<OutcomeRange> consecutive) {
        OutcomeBlock.Builder block = OutcomeBlock.newBuilder().setFirst(consecutive.getFirst().first);
        Map<JobOutcome, Integer> indexes = new LinkedHashMap<>();
        consecutive.forEach(range -> block.addLengths(range.end - range.first)
                .addIndexes(indexes.computeIfAbsent(range.outcome, _ -> indexes.size())));
        return block.addAllOutcomes(indexes.keySet());
    }

    /** Returns the part between these offsets, which may be empty. */
    OutcomeRange clip(long from, long to) {
        return new OutcomeRange(Math.max(first, from), Math.min(end, to), outcome);
    }

    boolean isEmpty() {
        return end <= first;
    }

    boolean is(JobOutcome.Kind... kinds) {
        return Arrays.asList(kinds).contains(outcome.getKind());
    }

    boolean hasExactMinute() {
        return outcome.getLatestMinute() == 0;
    }

    /** From when on retention holds its records; 0 if it need not. */
    long heldSinceMinute() {
        return is(JobOutcome.Kind.EXPIRED) ? 0 : outcome.getMinute();
    }

    long latestMinute() {
        return Math.max(outcome.getMinute(), outcome.getLatestMinute());
    }
}
