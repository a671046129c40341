package io.jofka.runner;

/** How much a run covers. */
enum Suite {
    /** No linters, no tests with the tag {@code slow}, and only the black-box tests with the tag {@code quick}. */
    QUICK(2),
    /** Linters and all tests, but only one share of those that rotate. */
    CI(20),
    /** Linters, all shares and all seeds. */
    ALL(100);

    private final int seedsPercent;

    Suite(int seedsPercent) {
        this.seedsPercent = seedsPercent;
    }

    /** How many of its usual number of seeds a simulation runs. */
    int seedsPercent() {
        return seedsPercent;
    }
}
