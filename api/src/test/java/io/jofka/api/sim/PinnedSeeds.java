package io.jofka.api.sim;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * Seeds that are written in a test and show that its simulation reaches rare paths and finds planted faults. A change to the
 * code can change their histories. If they no longer suffice, {@code -Dseeds.search=3000} tries the seeds from 1 to 3,000,
 * and the failure names their replacements.
 */
public final class PinnedSeeds {
    private final long searched;

    PinnedSeeds(long searched) {
        this.searched = searched;
    }

    private static PinnedSeeds fromOptions() {
        return new PinnedSeeds(Seeds.number(System.getProperties(), "seeds.search", 0));
    }

    /** @param run runs a seed and returns the paths that it has reached */
    public static <T> void assertReach(Collection<T> paths, LongFunction<? extends Collection<T>> run, long... pinned) {
        fromOptions().reach(paths, run, pinned);
    }

    /**
     * @param finding a part of the expected failure's message
     * @param run runs a seed with the planted fault
     */
    public static void assertFinds(Object fault, String finding, LongConsumer run, long pinned) {
        fromOptions().find(fault, finding, run, pinned);
    }

    void find(Object fault, String finding, LongConsumer run, long pinned) {
        String goal = "the detection of " + fault + (finding.isEmpty() ? "" : " as '" + finding + "'");
        reach(List.of(goal), seed -> fails(run, seed, finding) ? List.of(goal) : List.of(), pinned);
    }

    private static boolean fails(LongConsumer run, long seed, String finding) {
        try {
            run.accept(seed);
            return false;
        } catch (AssertionError found) {
            return String.valueOf(found.getMessage()).contains(finding);
        }
    }

    <T> void reach(Collection<T> paths, LongFunction<? extends Collection<T>> run, long... pinned) {
        Map<Long, Collection<T>> reached = new TreeMap<>();
        Set<T> missed = new LinkedHashSet<>(paths);
        LongConsumer attempt = seed -> {
            Collection<T> found = run.apply(seed);
            reached.put(seed, found);
            missed.removeAll(found);
        };
        new Seeds(pinned).forEach(attempt);
        if (missed.isEmpty()) {
            return;
        }
        String problem = "The pinned seeds no longer reach " + missed + ". ";
        if (searched == 0) {
            throw new AssertionError(problem + "To find new ones, repeat this test with -Dseeds.search=3000.");
        }
        for (long seed = 1; seed <= searched && !missed.isEmpty(); seed++) {
            new Seeds(seed).forEach(attempt);
        }
        throw new AssertionError(problem
                + (missed.isEmpty()
                        ? "Pin these instead: " + cover(paths, reached)
                        : "No seed from 1 to " + searched + " reaches " + missed + "."));
    }

    /** A greedy set cover: it takes the seed with the most missing paths until none is missing. */
    private static <T> Set<Long> cover(Collection<T> paths, Map<Long, Collection<T>> reached) {
        Set<T> missed = new LinkedHashSet<>(paths);
        Set<Long> chosen = new TreeSet<>();
        while (!missed.isEmpty()) {
            Map.Entry<Long, Collection<T>> best = Collections.max(
                    reached.entrySet(),
                    Comparator.comparingLong(entry ->
                            missed.stream().filter(entry.getValue()::contains).count()));
            chosen.add(best.getKey());
            missed.removeAll(best.getValue());
        }
        return chosen;
    }
}
