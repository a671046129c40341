package io.jofka.node.peer;

/**
 * Decides which messages between nodes are lost or delayed during fault injection. Thread-safe; called for each
 * message.
 */
@FunctionalInterface
public interface MessageFaults {
    int LOST = -1;

    /** Returns {@link #LOST}, or the delay in milliseconds of a message sent now. */
    int delayOrLoss(int from, int to);
}
