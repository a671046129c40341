package io.jofka.tests;

import java.util.SplittableRandom;

/**
 * How often a random fault is tried, and by which seeds: {@code -Drounds=} and {@code -Dseed=}. By default, there are three
 * rounds, and the seeds begin at {@code seeds.base}, which changes with the sources.
 */
public record Rounds(int count, long firstSeed) {
    public static Rounds asked() {
        int count = Integer.getInteger("rounds", 3);
        long seed = Long.getLong("seed", 0);
        return new Rounds(count, seed != 0 ? seed : Long.getLong("seeds.base", 1));
    }

    public long seed(int round) {
        return firstSeed + round;
    }

    public SplittableRandom random(int round) {
        return new SplittableRandom(seed(round));
    }
}
