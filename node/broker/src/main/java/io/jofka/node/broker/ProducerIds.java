package io.jofka.node.broker;

import io.jofka.node.common.Outcome;
import java.util.concurrent.CompletableFuture;

/** Hands out producer ids from blocks granted by the controller (KIP-98). Thread-safe. */
public interface ProducerIds {
    /**
     * Returns a new producer id, with epoch 0. Rejected with {@code NOT_CONTROLLER} if no block can be obtained, and
     * with {@code OVERLOADED} if too many callers wait for one.
     */
    CompletableFuture<Outcome<Long>> next();
}
