package io.jofka.runner;

/** How much a run covers. */
enum Suite {
    /** No linters, no tests with the tag {@code slow}, and only the black-box tests with the tag {@code quick}. */
    QUICK(2),
    /** Linters and the tests without the tag {@code extended}. */
    CI(20),
    /** Only the tests with the tag {@code extended}. */
    EXTENDED(20),
    /** Linters, all seeds, and also the tests of a release. */
    ALL(100);

    private final int seedsPercent;

    Suite(int seedsPercent) {
        this.seedsPercent = seedsPercent;
    }

    boolean hasLinters() {
        return this == CI || this == ALL;
    }

    /** How many of its usual number of seeds a simulation runs. */
    int seedsPercent() {
        return seedsPercent;
    }
}
