package io.jofka.node.lab;

/**
 * The setting and the limits of the failure lab.
 *
 * @param supervisor program that stops, starts and resumes nodes when called as {@code PROGRAM VERB NODE}; empty for
 *     none
 */
public record LabConfig(String supervisor) {
    /** Duration of a fault if the request does not set one. */
    static final int DEFAULT_TTL_SECONDS = 30;

    static final int MAX_TTL_SECONDS = 3_600;
    /** Concurrent faults per node. */
    static final int MAX_FAULTS = 100;
    /** Timeout for an answer of another node. */
    static final int RESPONSE_MS = 2_000;
    /** Timeout for the supervisor, which may have to wait until a node has started. */
    static final int SUPERVISOR_MS = 100_000;

    public static LabConfig defaults(String supervisor) {
        return new LabConfig(supervisor);
    }
}
