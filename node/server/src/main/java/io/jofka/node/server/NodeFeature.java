package io.jofka.node.server;

/** A feature in a running node. Features start in the order of their creation, and stop in reverse. */
public interface NodeFeature extends AutoCloseable {
    /** The metadata is loaded and the partitions are open; no client has been served yet. */
    default void start() {}

    @Override
    default void close() {}
}
