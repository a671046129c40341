package io.jofka.node.controller.runtime;

import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import java.util.concurrent.CompletableFuture;

/** A step that each command waits for on the active controller, for at most half of its timeout. */
@FunctionalInterface
public interface CommandPreparation {
    /** Must not block, also not when the reply completes. */
    CompletableFuture<?> prepare(MetadataCommand<?> command, CompletableFuture<? extends ControllerReply<?>> reply);
}
