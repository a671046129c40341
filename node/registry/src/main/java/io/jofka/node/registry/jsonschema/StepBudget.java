package io.jofka.node.registry.jsonschema;

import io.jofka.node.rest.data.schema.InvalidValue;

/** The work that one task may still do. Counting steps, unlike measuring time, gives the same result on every node. */
final class StepBudget {
    private static final long MAX = 20_000_000;
    private static final long MAX_MATCHING = 250_000_000;
    private static final int MATCHING_PER_STEP = 100;

    private final long limit;
    private long left;
    private long matchingLeft;

    StepBudget(long wanted) {
        limit = Math.min(wanted, MAX);
        left = limit;
        matchingLeft = Math.min(limit * MATCHING_PER_STEP, MAX_MATCHING);
    }

    void spend(long steps) {
        left -= steps;
        if (left < 0) {
            throw new InvalidValue("The check takes more than " + limit + " steps; simplify the schema.");
        }
    }

    /** Counts the worst case, which is far above the usual cost of a match and so has its own limit. */
    void match(String text, long instructions) {
        matchingLeft -= (text.length() + 1L) * instructions;
        if (matchingLeft < 0) {
            throw new InvalidValue("Matching the patterns takes too many steps; simplify them or shorten the text.");
        }
    }
}
