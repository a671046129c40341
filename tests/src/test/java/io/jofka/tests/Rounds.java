package io.jofka.tests;

import java.util.SplittableRandom;

/** How often a random fault is tried, and by which seeds: {@code -Drounds=} and {@code -Dseed=} of the build. */
public record Rounds(int count, long firstSeed) {
    public static Rounds asked() {
        int count = Integer.getInteger("rounds", 2);
        long seed = Long.getLong("seed", 0);
        return new Rounds(count, seed != 0 ? seed : System.nanoTime() & 0xffff_ffffL);
    }

    public long seed(int round) {
        return firstSeed + round;
    }

    public SplittableRandom random(int round) {
        return new SplittableRandom(seed(round));
    }
}
