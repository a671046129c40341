package io.jofka.api.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * The seeds of a random test: its regression seeds and a range. The range has {@code -Dseeds.percent} of the usual number,
 * at least one, and starts at {@code -Dseeds.base}, which {@code ./jofka test} derives from the source tree. {@code
 * -Dseeds=1000} and {@code -Dfirst=1} override its length and its start; {@code -Dseed=7} runs only that seed.
 *
 * <p>Assert only what holds for every seed. What only some seeds show needs {@link PinnedSeeds} or {@link #fixed}.
 */
public final class Seeds {
    private static final int LISTED_FAILURES = 20;

    private final long[] seeds;

    Seeds(long... seeds) {
        this.seeds = seeds;
    }

    /** @param regressions seeds that once found a bug; they run with every range */
    public static Seeds of(int usual, long... regressions) {
        return of(System.getProperties(), usual, regressions);
    }

    static Seeds of(Properties options, int usual, long... regressions) {
        if (options.containsKey("seed")) {
            return new Seeds(number(options, "seed", 0));
        }
        long count = number(options, "seeds", Math.max(1, (usual * number(options, "seeds.percent", 100) + 99) / 100));
        long first = number(options, "first", number(options, "seeds.base", 1));
        return new Seeds(
                LongStream.concat(LongStream.of(regressions), LongStream.range(first, Math.addExact(first, count)))
                        .toArray());
    }

    /** The seeds from 1 to {@code count}, whatever the options are, so that an assertion on a rate cannot fail by chance. */
    public static Seeds fixed(int count) {
        return new Seeds(LongStream.rangeClosed(1, count).toArray());
    }

    static long number(Properties options, String name, long otherwise) {
        String value = options.getProperty(name);
        try {
            return value == null ? otherwise : Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("-D" + name + " must be a whole number, but is '" + value + "'", e);
        }
    }

    /** Runs all seeds. Then fails with the first failure, if any, and names the seeds that failed. */
    public void forEach(LongConsumer run) {
        List<Long> failed = new ArrayList<>();
        Throwable first = null;
        for (long seed : seeds) {
            try {
                run.accept(seed);
            } catch (RuntimeException | Error e) {
                failed.add(seed);
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw new AssertionError(
                    "failed with -Dseed=" + failed.get(0) + " (" + failed.size() + " of " + seeds.length
                            + " seeds failed: " + failed.subList(0, Math.min(failed.size(), LISTED_FAILURES)) + "): "
                            + first.getMessage(),
                    first);
        }
    }
}
