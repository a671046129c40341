package io.jofka.node.controller;

import io.jofka.node.metadata.ClusterImage;

/** This node's view of the committed metadata. Thread-safe. */
public interface MetadataImages {
    /** The latest image applied on this node. Never blocks. */
    ClusterImage current();

    /** Waits until {@link #current} has reached the index; returns false on timeout. */
    boolean await(long index, int timeoutMs) throws InterruptedException;

    /**
     * Waits until this node has applied all metadata that was committed before the call, also through a change of the
     * active controller. Returns false on timeout, after an interrupt, or if the contact is lost. Always true for a single node, which applies metadata before it responds.
     */
    default boolean catchUp(int timeoutMs) {
        return true;
    }

    /** Whether the current image can be trusted. Always for a single node, which depends on no other. */
    default ControllerContact contact() {
        return ControllerContact.CURRENT;
    }

    /**
     * Adds a listener. It is called once immediately with (empty, current), then in order for each new image, on the
     * thread that applies it.
     */
    void onChange(Listener listener);

    /** Receives each change from one image to the next. */
    @FunctionalInterface
    interface Listener {
        void changed(ClusterImage before, ClusterImage after);
    }

    /** How current this node's metadata is, judging by its contact with the active controller. */
    enum ControllerContact {
        /**
         * The active controller answered within the session timeout: it cannot have fenced this node and moved its
         * partition leadership to other nodes.
         */
        CURRENT,
        /** The controller may have fenced this node. */
        DOUBTFUL,
        /**
         * There has been no answer for longer than it takes to elect a new controller: this node is cut off, or the
         * quorum has no majority.
         */
        LOST
    }
}
