package io.jofka.tests.workload;

/**
 * The load that the clients of a workload create.
 *
 * @param fill number of characters added to each record
 * @param restPerSecond maximum requests per second of each REST client
 * @param kafkaPerSecond maximum records per second of each Kafka producer
 */
public record Load(int fill, int restPerSecond, int kafkaPerSecond) {
    /** As fast as REST producers get responses, for a single node that has the machine to itself. */
    public static Load full(int fill) {
        return new Load(fill, Integer.MAX_VALUE, 2_000);
    }

    /**
     * A load that leaves a restarting node processor time, even when two clusters share two cores. Few of its requests are
     * in flight, so call {@link Workload#burst} before each fault.
     */
    public static Load moderate() {
        return new Load(300, 15, 100);
    }

    /** A quarter of {@link #moderate}, also in bursts, for tests that run often. */
    public static Load light() {
        return new Load(300, 4, 25);
    }
}
