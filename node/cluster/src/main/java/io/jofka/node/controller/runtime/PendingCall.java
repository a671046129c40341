package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PlannedLeaderChanges;
import io.jofka.node.metadata.PlannedLeaderChanges.Leadership;
import io.jofka.node.metadata.decide.MetadataMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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

    /** Whether the command reacts to a failure, and so must not wait for leaders to pause. */
    private final boolean isFailover;

    private Set<Leadership> paused = Set.of();

    PendingCall(MetadataCommand<A> command, boolean validateOnly, boolean isFailover, long deadlineNanos) {
        this.isFailover = isFailover;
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

    boolean hasSameCommand(PendingCall<?> other) {
        return command.equals(other.command);
    }

    /** Whether the cluster works on without the command, so that it must rather fail than lose a record. */
    boolean isOptional() {
        return !(command instanceof MetadataCommand.FenceNode || command instanceof MetadataCommand.AlterIsr);
    }

    /**
     * Below the minimum level, a command could write records that the level does not allow, and older nodes may still take over
     * again. So only a command that reaches that level is decided. A new cluster gets the level with its id.
     */
    boolean isAllowedOn(MetadataImage image) {
        return image.metadataLevel() >= MetadataLevel.MINIMUM
                || image.clusterId().isEmpty()
                || (command instanceof MetadataCommand.RaiseMetadataLevel(int wanted)
                        && wanted >= MetadataLevel.MINIMUM);
    }

    boolean isFailover() {
        return isFailover;
    }

    /**
     * Returns the leaders that must pause before the command is decided again, or nothing if the last decision can be committed.
     *
     * @param records of the last decision, on this image. Its further parts count too, since no command may come between them
     */
    Set<Leadership> nextPause(MetadataMachine machine, MetadataImage image, List<MetadataRecord> records) {
        if (partlyCommitted) {
            return Set.of();
        }
        List<MetadataRecord> all = new ArrayList<>(records);
        Decision<?> part = new Decision<>(records, true, unfinished);
        for (MetadataImage next = image; part.unfinished(); all.addAll(part.records())) {
            next = replayed(next, part.records(), image.term());
            part = machine.decide(next, command);
        }
        Set<Leadership> replaced = PlannedLeaderChanges.of(image, command, all);
        if (paused.containsAll(replaced)) {
            return Set.of();
        }
        paused = replaced;
        return replaced;
    }

    /** The image as it will be when these records are committed. */
    static MetadataImage replayed(MetadataImage image, List<MetadataRecord> records, int term) {
        ImageReplay replay = new ImageReplay(image);
        long index = image.index();
        for (MetadataRecord record : records) {
            replay.replay(record, ++index, term);
        }
        return replay.image();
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
