package io.jofka.node.controller.runtime;

import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ProducerIdBlocks;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand.TakeProducerIds;
import java.util.concurrent.CompletableFuture;

/** Gets blocks of producer ids from the active controller. Thread-safe and stateless. */
record LocalProducerIdBlocks(CommandSubmitter submitter, int nodeId, int size) implements ProducerIdBlocks {
    private static final long TIMEOUT_MS = 10_000;

    @Override
    public CompletableFuture<Block> nextBlock() {
        return submitter
                .submit(new TakeProducerIds(nodeId, size), false, TIMEOUT_MS)
                .thenApply(reply -> switch (reply) {
                    case ControllerReply.Done<Outcome<Long>>(var unusedIndex, Outcome.Ok<Long>(Long first)) ->
                        new Block(first, size);
                    case ControllerReply.Done<Outcome<Long>>(var unusedIndex, Outcome.Rejected<Long> no) ->
                        throw new IllegalStateException(no.detail());
                    case ControllerReply.Failed<Outcome<Long>> failed ->
                        throw new IllegalStateException(failed.detail());
                });
    }
}
