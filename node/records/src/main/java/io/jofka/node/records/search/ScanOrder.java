package io.jofka.node.records.search;

import io.jofka.node.records.read.Position;
import java.util.List;

/** Fills the pages of a search in one direction. */
interface ScanOrder {
    /** Moves the positions past what it has scanned, and marks those that cannot be read. */
    void fill(SearchPage page);

    List<Position> positions();

    /** Number of offsets of a partition that are known to be left. */
    long remaining(Position position);

    /** Whether the search has seen everything in a partition. */
    default boolean isAtEnd(Position position) {
        return remaining(position) == 0;
    }

    /** Whether the search ignores records that arrive after its start. */
    boolean isBounded();
}
