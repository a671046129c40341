package io.jofka.node.lab;

import java.util.Optional;

/**
 * A fault that is caused on purpose.
 *
 * @param node the affected node; for a link, the sender
 * @param to the receiver of a link, otherwise {@link #NO_NODE}
 * @param delayMs extra time for each message or write to disk
 * @param lossPercent percentage of a link's messages that are lost
 */
public record InjectedFault(Kind kind, int node, int to, int delayMs, int lossPercent) {
    static final int NO_NODE = -1;

    /** Types of faults, with their names for callers. */
    public enum Kind {
        /** All messages from and to other nodes are lost. */
        ISOLATE("isolate"),
        /** Messages from one node to another are lost or delayed. */
        LINK("link"),
        /** Writes and flushes of a node take longer. */
        SLOW_DISK("slow-disk"),
        /** The process is suspended. */
        PAUSE("pause");

        private final String verb;

        Kind(String verb) {
            this.verb = verb;
        }

        public String verb() {
            return verb;
        }
    }

    static InjectedFault isolated(int node) {
        return new InjectedFault(Kind.ISOLATE, node, NO_NODE, 0, 0);
    }

    static InjectedFault paused(int node) {
        return new InjectedFault(Kind.PAUSE, node, NO_NODE, 0, 0);
    }

    static InjectedFault slowDisk(int node, int delayMs) {
        return new InjectedFault(Kind.SLOW_DISK, node, NO_NODE, delayMs, 0);
    }

    static InjectedFault link(int from, int to, int delayMs, int lossPercent) {
        return new InjectedFault(Kind.LINK, from, to, delayMs, lossPercent);
    }

    /** Whether both cannot be active at the same time: the newer fault replaces the older one. */
    boolean replaces(InjectedFault other) {
        return kind == other.kind && node == other.node && to == other.to;
    }

    /** Describes the fault as a noun phrase. */
    String describe() {
        return switch (kind) {
            case ISOLATE -> "isolation of node " + node;
            case LINK -> effect() + " from node " + node + " to node " + to;
            case SLOW_DISK -> delayMs + " ms delay of each disk write on node " + node;
            case PAUSE -> "pause of node " + node;
        };
    }

    private String effect() {
        String late = delayMs == 0 ? "" : delayMs + " ms delay";
        String lost = lossPercent == 0 ? "" : lossPercent + "% message loss";
        return late + (late.isEmpty() || lost.isEmpty() ? "" : " and ") + lost;
    }

    /**
     * Selects the faults to end.
     *
     * @param kind empty for all except pauses, which end when the process is resumed
     * @param node {@link #NO_NODE} for all nodes
     * @param to {@link #NO_NODE} for all faults that affect the node, otherwise the link between the two in this
     *     direction
     */
    record Scope(Optional<Kind> kind, int node, int to) {
        static final Scope ALL = new Scope(Optional.empty(), NO_NODE, NO_NODE);

        static Scope of(int node) {
            return new Scope(Optional.empty(), node, NO_NODE);
        }

        static Scope pauseOf(int node) {
            return new Scope(Optional.of(Kind.PAUSE), node, NO_NODE);
        }

        static Scope link(int from, int to) {
            return new Scope(Optional.of(Kind.LINK), from, to);
        }

        boolean matches(InjectedFault one) {
            if (kind.isPresent() ? kind.get() != one.kind : one.kind == Kind.PAUSE) {
                return false;
            }
            if (to != NO_NODE) {
                return one.node == node && one.to == to;
            }
            return node == NO_NODE || one.node == node || one.to == node;
        }
    }
}
