package io.jofka.node.lab;

/**
 * Faults of this node's process. Methods return immediately; the fault follows a moment later, so that callers get an
 * answer.
 */
public interface ProcessFaults {
    /** Time before the fault: long enough to send an answer. */
    int GRACE_MS = 300;

    /** For a node that has the process to itself. */
    static ProcessFaults ofOwnProcess() {
        return new OwnProcess();
    }

    /** For a node that shares its process; {@code stop} ends only the node. */
    static ProcessFaults ofEmbeddedNode(Runnable stop) {
        return new EmbeddedFaults(stop);
    }

    default boolean canPause() {
        return true;
    }

    /** Ends the process like {@code kill -9}: nothing is flushed, and no other node is notified. */
    void kill();

    /**
     * Suspends the process by SIGSTOP, and resumes it by SIGCONT when the time is over, whatever happens to this node.
     */
    void pause(long ttlMs);

    /** Called after the process was resumed by other means. Cancels a pause that has not begun. */
    void resumed();
}
