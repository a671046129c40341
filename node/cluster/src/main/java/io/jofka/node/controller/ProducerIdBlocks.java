package io.jofka.node.controller;

import java.util.concurrent.CompletableFuture;

/** Provides a broker with ranges of producer ids that are unique in the cluster (KIP-98). Thread-safe. */
public interface ProducerIdBlocks {
    /** Returns a new block, already committed in the metadata log; fails if no controller can commit it. */
    CompletableFuture<Block> nextBlock();

    /** Ids starting at {@code firstId}; {@code size} is at least 1. */
    record Block(long firstId, int size) {}
}
