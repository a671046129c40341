package io.jofka.node.controller.runtime;

import io.jofka.node.consensus.MetadataLog.Committed;
import io.jofka.node.metadata.MetadataImage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Events handled by the controller's loop. */
sealed interface LoopEvent {
    record Call(PendingCall<?> call) implements LoopEvent {}

    /** The leaders that this call would replace have paused. */
    record Paused(PendingCall<?> call, boolean isReplicated) implements LoopEvent {}

    /** Resets the state to this image. */
    record Loaded(MetadataImage image) implements LoopEvent {}

    record Commit(int term, List<Committed> records) implements LoopEvent {}

    record Leader(int node, int term) implements LoopEvent {}

    /** The batch in flight was committed or has failed. */
    record Appended(long index, @Nullable Throwable failure) implements LoopEvent {}

    record TakeSnapshot(CompletableFuture<Long> done) implements LoopEvent {}

    /** Completes with the applied index once all earlier events are handled. */
    record CatchUp(CompletableFuture<Long> done) implements LoopEvent {}

    record Stop() implements LoopEvent {}
}
