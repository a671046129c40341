package io.jofka.tests.workload;

import java.time.Duration;

/** The current rates of the producers of a workload: those of its load, or higher ones during a burst. Thread-safe. */
final class Rates {
    private static final int BURST_REST_PER_SECOND = 50;
    private static final int BURST_KAFKA_PER_SECOND = 400;
    private static final long MAX_BURST_FACTOR = 4;
    private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

    /** Covers a fault and the failover, and leaves the processor to a node that restarts afterwards. */
    private static final Duration BURST = Duration.ofSeconds(2);

    private final Load load;
    private volatile long burstEndNanos = System.nanoTime();

    Rates(Load load) {
        this.load = load;
    }

    /** Starts a burst, or prolongs the current one. */
    void burst() {
        burstEndNanos = System.nanoTime() + BURST.toNanos();
    }

    /** Time between two requests of a REST client. */
    long restIntervalNanos() {
        return intervalNanos(load.restPerSecond(), BURST_REST_PER_SECOND);
    }

    /** Time between two records of a Kafka producer. */
    long kafkaIntervalNanos() {
        return intervalNanos(load.kafkaPerSecond(), BURST_KAFKA_PER_SECOND);
    }

    private long intervalNanos(int usual, int inBurst) {
        boolean isBurst = System.nanoTime() - burstEndNanos < 0;
        return SECOND_NANOS / (isBurst ? Math.clamp(inBurst, usual, MAX_BURST_FACTOR * usual) : usual);
    }
}
