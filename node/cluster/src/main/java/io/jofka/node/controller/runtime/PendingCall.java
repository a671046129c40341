package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.decide.MetadataMachine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A command waiting for its reply. Confined to the loop once queued; the future may be used on any thread. */
final class PendingCall<A> {
    private final MetadataCommand<A> command;
    private final boolean validateOnly;
    private final CompletableFuture<ControllerReply<A>> reply = new CompletableFuture<>();
    final long deadlineNanos;
    private @Nullable A response;
    private boolean unfinished;
    /** Whether a part of the command is already committed. */
    private boolean partlyCommitted;

    PendingCall(MetadataCommand<A> command, boolean validateOnly, long deadlineNanos) {
        this.command = command;
        this.validateOnly = validateOnly;
        this.deadlineNanos = deadlineNanos;
    }

    CompletableFuture<ControllerReply<A>> reply() {
        return reply;
    }

    boolean isDone() {
        return reply.isDone();
    }

    /** Whether the last decision covers only a part of the command. */
    boolean isUnfinished() {
        return unfinished;
    }

    /** Returns the records to commit, and keeps the answer until they are committed. */
    List<MetadataRecord> decide(MetadataMachine machine, MetadataImage image) {
        Decision<A> decision = machine.decide(image, command);
        response = decision.response();
        unfinished = !validateOnly && decision.unfinished();
        return validateOnly ? List.of() : decision.records();
    }

    /** Sends the reply. Returns false if only a part of the command was committed: the rest must still be decided. */
    boolean done(long index) {
        if (unfinished && !isDone()) {
            partlyCommitted = true;
            return false;
        }
        A decided = response;
        if (decided == null) {
            throw new IllegalStateException("replied before the command was decided");
        }
        reply.complete(new ControllerReply.Done<>(index, decided));
        return true;
    }

    void fail(Fault fault, String detail) {
        reply.complete(
                partlyCommitted
                        ? new ControllerReply.Failed<>(
                                Fault.OUTCOME_UNKNOWN, "Only part of the change was committed: " + detail)
                        : new ControllerReply.Failed<>(fault, detail));
    }
}
