package io.jofka.node.lab;

/**
 * Limits of the failure lab.
 *
 * @param supervisor program that stops, starts and resumes nodes when called as {@code PROGRAM VERB NODE}; empty for
 *     none
 * @param defaultTtlSeconds duration of a fault if the request does not set one
 * @param maxTtlSeconds maximum duration of a fault
 * @param maxFaults concurrent faults per node, 1 to 10,000
 * @param answerMs timeout for an answer of another node
 * @param supervisorMs timeout for the supervisor, which may have to wait until a node has started
 */
public record LabConfig(
        String supervisor, int defaultTtlSeconds, int maxTtlSeconds, int maxFaults, int answerMs, int supervisorMs) {
    public static LabConfig defaults(String supervisor) {
        return new LabConfig(supervisor, 30, 3_600, 100, 2_000, 100_000);
    }
}
