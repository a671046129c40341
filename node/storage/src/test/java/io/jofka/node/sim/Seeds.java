package io.jofka.node.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * The seeds of a simulation: {@code -Dseed=7} for one, {@code -Dseeds=1000 -Dfirst=1} for a range, and {@code
 * -Dseeds.percent=20} for a share of the usual number.
 */
public final class Seeds {
    private final long[] seeds;
    private final boolean complete;

    private Seeds(long[] seeds, boolean complete) {
        this.seeds = seeds;
        this.complete = complete;
    }

    /** @param regressions seeds that once found a bug; they run with every range */
    public static Seeds of(int usual, long... regressions) {
        Long only = Long.getLong("seed");
        if (only != null) {
            return new Seeds(new long[] {only}, false);
        }
        int count = Integer.getInteger("seeds", Math.ceilDiv(usual * Integer.getInteger("seeds.percent", 100), 100));
        long first = Long.getLong("first", 1);
        return new Seeds(
                LongStream.concat(LongStream.of(regressions), LongStream.range(first, first + count))
                        .toArray(),
                count >= usual);
    }

    /** Whether at least the usual number runs; fewer seeds may miss a rare path. */
    public boolean isComplete() {
        return complete;
    }

    /** Runs all seeds. Then fails with the first failure, if any, and names every seed that failed. */
    public void forEach(LongConsumer run) {
        List<Long> failed = new ArrayList<>();
        Throwable first = null;
        for (long seed : seeds) {
            try {
                run.accept(seed);
            } catch (AssertionError | RuntimeException e) {
                failed.add(seed);
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw new AssertionError(
                    "failed with -Dseed=" + failed.getFirst() + " (all: " + failed + "): " + first.getMessage(), first);
        }
    }
}
