package io.jofka.node.controller.runtime;

import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.PlannedLeaderChanges.Leadership;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Pauses the appends of leaders before the active controller replaces them. */
@FunctionalInterface
public interface LeaderPauses {
    /**
     * Completes when the followers have all records, or the time for that is up: with false if they may lack acknowledged
     * ones. Must not block, also not when the reply completes.
     *
     * @param index of the metadata in which these nodes lead
     * @param reply of the command; the leaders that it has not replaced resume after it
     */
    CompletableFuture<Boolean> pause(
            Set<Leadership> leaders, long index, CompletableFuture<? extends ControllerReply<?>> reply);
}
