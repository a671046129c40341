package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.LeaderCall;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SafeRetries;
import io.jofka.node.common.SafeRetries.AttemptResult;
import io.jofka.node.common.Scheduler;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.NodeImage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Registers an incarnation of a node. Retries while controllers change, which is safe because the commands can be
 * repeated, and also when this node has only now learned of its previous registration. Never blocks.
 */
record NodeRegistration(CommandSubmitter submitter, LocalMetadataImages images, Clock clock, Scheduler scheduler) {
    /** When a whole cluster starts, the other nodes may start minutes later. */
    private static final long TIMEOUT_MS = 590_000;
    /** Time after which the active controller is looked up again. */
    private static final long ATTEMPT_MS = 5_000;

    private static final long PAUSE_MS = 100;

    /** Completes with the index of the registration; fails if no controller accepts it. */
    CompletableFuture<Long> register(NodeImage node) {
        return submit(() -> RegisterNode.of(images.image(), node), true);
    }

    /** Like {@link #register}, but brings a registered node online. */
    CompletableFuture<Long> bringOnline(NodeImage node) {
        return submit(() -> new FenceNode(node.id(), node.incarnation(), false), false);
    }

    CompletableFuture<Long> adoptLogs(MetadataCommand.AdoptLogs command) {
        return submit(() -> command, false);
    }

    CompletableFuture<Long> raiseToMinimumLevel() {
        return submit(() -> new MetadataCommand.RaiseMetadataLevel(MetadataLevel.MINIMUM), false);
    }

    /** @param refersToImage whether the command is rejected if this node's image was behind, and then built again */
    private <T> CompletableFuture<Long> submit(Supplier<MetadataCommand<Outcome<T>>> command, boolean refersToImage) {
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        return new LeaderCall<>(
                        () -> submitter.submit(command.get(), false, Math.clamp(leftMs(deadlineNanos), 1, ATTEMPT_MS)),
                        new SafeRetries<>(reply -> classifyAttempt(reply, refersToImage), true, reply -> reply),
                        LeaderCall.Pacing.of(() -> clock.nanos() - deadlineNanos < 0, this::pause))
                .start()
                .thenCompose(NodeRegistration::index);
    }

    private long leftMs(long deadlineNanos) {
        return TimeUnit.NANOSECONDS.toMillis(deadlineNanos - clock.nanos());
    }

    private static <T> AttemptResult classifyAttempt(ControllerReply<Outcome<T>> reply, boolean refersToImage) {
        return switch (reply) {
            case ControllerReply.Done<Outcome<T>>(var _, Outcome.Ok<T> _) -> AttemptResult.EXECUTED;
            case ControllerReply.Done<Outcome<T>>(var _, Outcome.Rejected<T> rejected) ->
                refersToImage && rejected.fault() == Fault.PRECONDITION_FAILED
                        ? AttemptResult.TRANSIENT
                        : AttemptResult.REJECTED;
            case ControllerReply.Failed<Outcome<T>> _ -> AttemptResult.TRANSIENT;
        };
    }

    private static <T> CompletableFuture<Long> index(ControllerReply<Outcome<T>> reply) {
        return switch (reply) {
            case ControllerReply.Done<Outcome<T>>(long index, Outcome.Ok<T> _) ->
                CompletableFuture.completedFuture(index);
            case ControllerReply.Done<Outcome<T>>(var _, Outcome.Rejected<T> rejected) -> failed(rejected.detail());
            case ControllerReply.Failed<Outcome<T>> failed -> failed(failed.detail());
        };
    }

    private static CompletableFuture<Long> failed(String detail) {
        return CompletableFuture.failedFuture(new IllegalStateException("cannot register the node: " + detail));
    }

    private void pause(ControllerReply<?> last, Runnable retry) {
        // after a rejection, the missing registration has been applied here
        scheduler.run(last instanceof ControllerReply.Done ? 0 : PAUSE_MS, retry);
    }
}
