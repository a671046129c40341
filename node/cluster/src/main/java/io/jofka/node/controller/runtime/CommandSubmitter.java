package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.CallFailure;
import io.jofka.node.common.Clock;
import io.jofka.node.common.LeaderCall;
import io.jofka.node.common.Network;
import io.jofka.node.common.SafeRetries;
import io.jofka.node.common.SafeRetries.AttemptResult;
import io.jofka.node.common.Scheduler;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.codec.CommandResponseCodec;
import io.jofka.node.metadata.codec.Submission;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to the active controller, which may be this node, and completes when their effect is applied here.
 * Retries until the caller's timeout if a command was certainly not executed because there was no active controller.
 * Thread-safe; never blocks.
 */
public final class CommandSubmitter {
    private static final int GRACE_MS = 500;
    private static final int RETRY_BACKOFF_MS = 25;
    /** A controller that takes longer than this to respond has probably been replaced. */
    private static final int ATTEMPT_MS = 5_000;

    private static final int CHECK_MS = 50;

    private final int self;
    private final boolean singleNode;
    private final ControllerLoop loop;
    private final LocalMetadataImages images;
    private final Network net;
    private final Clock clock;
    private final Scheduler scheduler;
    private final ClientChanges clientChanges = new ClientChanges();

    /** @param singleNode whether this node is the only one in the cluster */
    CommandSubmitter(
            int self,
            boolean singleNode,
            ControllerLoop loop,
            LocalMetadataImages images,
            Network net,
            Clock clock,
            Scheduler scheduler) {
        this.self = self;
        this.singleNode = singleNode;
        this.loop = loop;
        this.images = images;
        this.net = net;
        this.clock = clock;
        this.scheduler = scheduler;
        net.serve(Network.Call.COMMAND, (from, bytes) -> handleRequest(bytes));
    }

    /** The future fails only because of a bug. */
    <A> CompletableFuture<ControllerReply<A>> submit(MetadataCommand<A> command, boolean validateOnly, long timeoutMs) {
        return validateOnly
                ? send(command, true, timeoutMs)
                : clientChanges.submit(command, images.image(), () -> send(command, false, timeoutMs));
    }

    /** Reports the changes that clients ask for on this node. */
    ClientChanges clientChanges() {
        return clientChanges;
    }

    private <A> CompletableFuture<ControllerReply<A>> send(
            MetadataCommand<A> command, boolean validateOnly, long timeoutMs) {
        if (singleNode) {
            return loop.call(command, validateOnly, timeoutMs);
        }
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        SubmittedCommand<A> submitted = new SubmittedCommand<>(command, validateOnly, deadlineNanos);
        LeaderCall<ControllerReply<A>> call = new LeaderCall<>(
                submitted::attempt,
                new SafeRetries<>(CommandSubmitter::classifyAttempt, isIdempotent(command), CommandSubmitter::unknown),
                submitted);
        return loop.leader() == self ? call.start() : call.startOn(task -> scheduler.run(0, task));
    }

    private static AttemptResult classifyAttempt(ControllerReply<?> reply) {
        return switch (reply) {
            case ControllerReply.Done<?> _ -> AttemptResult.EXECUTED;
            case ControllerReply.Failed<?> failed
            when failed.fault() == Fault.NOT_CONTROLLER -> AttemptResult.TRANSIENT;
            case ControllerReply.Failed<?> failed when failed.fault() == Fault.OUTCOME_UNKNOWN -> AttemptResult.UNKNOWN;
            case ControllerReply.Failed<?> _ -> AttemptResult.REJECTED;
        };
    }

    private static <A> ControllerReply<A> unknown(ControllerReply<A> reply) {
        return reply instanceof ControllerReply.Failed<A>(var _, String detail)
                ? new ControllerReply.Failed<>(Fault.OUTCOME_UNKNOWN, detail)
                : reply;
    }

    /** Whether the command can safely be executed twice. */
    private static boolean isIdempotent(MetadataCommand<?> command) {
        return switch (command) {
            case MetadataCommand.RegisterNode _,
                    MetadataCommand.FenceNode _,
                    MetadataCommand.DrainNode _,
                    MetadataCommand.PinPartitions _,
                    MetadataCommand.SetBalanceMode _,
                    MetadataCommand.DecommissionNode _,
                    MetadataCommand.TakeProducerIds _,
                    MetadataCommand.RaiseMetadataLevel _,
                    MetadataCommand.CreateAcls _,
                    MetadataCommand.AlterQuotas _,
                    MetadataCommand.AddSessionKey _,
                    MetadataCommand.CommitRemote _,
                    MetadataCommand.AdoptLogs _,
                    MetadataCommand.NameCluster _ -> true;
            case MetadataCommand.CreateTopics _,
                    MetadataCommand.DeleteTopics _,
                    MetadataCommand.GrowTopics _,
                    MetadataCommand.AlterConfigs _,
                    MetadataCommand.AlterUsers _,
                    MetadataCommand.DeleteAcls _,
                    MetadataCommand.UnregisterNode _,
                    MetadataCommand.AlterIsr _,
                    MetadataCommand.ElectLeaders _,
                    MetadataCommand.Restore _,
                    MetadataCommand.ChangeTable _,
                    MetadataCommand.MoveReplicas _ -> false;
        };
    }

    private final class SubmittedCommand<A> implements LeaderCall.Pacing<ControllerReply<A>> {
        private final MetadataCommand<A> command;
        private final boolean validateOnly;
        private final long deadlineNanos;

        SubmittedCommand(MetadataCommand<A> command, boolean validateOnly, long deadlineNanos) {
            this.command = command;
            this.validateOnly = validateOnly;
            this.deadlineNanos = deadlineNanos;
        }

        private int leftMs() {
            return Math.clamp(TimeUnit.NANOSECONDS.toMillis(deadlineNanos - clock.nanos()), 0, Integer.MAX_VALUE);
        }

        @Override
        public boolean hasTime(ControllerReply<A> last) {
            return leftMs() > 0;
        }

        @Override
        public void pause(ControllerReply<A> last, Runnable retry) {
            scheduler.run(Math.min(leftMs(), RETRY_BACKOFF_MS), retry);
        }

        CompletableFuture<ControllerReply<A>> attempt() {
            int leader = loop.leader();
            int leftMs = Math.max(1, leftMs());
            if (leader < 0) {
                return CompletableFuture.completedFuture(
                        new ControllerReply.Failed<>(Fault.NOT_CONTROLLER, "There is no active controller"));
            }
            return leader == self
                    ? loop.call(command, validateOnly, leftMs)
                    : new RemoteAttempt<>(this, leader).send(Math.min(leftMs, ATTEMPT_MS));
        }
    }

    /** One attempt of a command at another node. */
    private final class RemoteAttempt<A> {
        private final SubmittedCommand<A> submitted;
        private final int leader;
        private final CompletableFuture<ControllerReply<A>> reply = new CompletableFuture<>();

        RemoteAttempt(SubmittedCommand<A> submitted, int leader) {
            this.submitted = submitted;
            this.leader = leader;
        }

        /** Runs a step; an unexpected exception fails the reply, so that the caller does not wait forever. */
        private void run(long ms, Runnable step) {
            scheduler.run(ms, () -> {
                try {
                    step.run();
                } catch (RuntimeException e) {
                    reply.completeExceptionally(e);
                }
            });
        }

        CompletableFuture<ControllerReply<A>> send(int timeoutMs) {
            byte[] request = new Submission(submitted.command, submitted.validateOnly, timeoutMs).bytes();
            CompletableFuture<byte[]> response = net.call(leader, Network.Call.COMMAND, request, timeoutMs + GRACE_MS)
                    .copy();
            watch(response);
            var _ = response.handle((bytes, failure) -> {
                run(0, () -> onResponse(bytes, failure));
                return true;
            });
            return reply;
        }

        /** Stops waiting shortly after the controller has been replaced. */
        private void watch(CompletableFuture<byte[]> response) {
            run(CHECK_MS, () -> {
                if (response.isDone()) {
                    return;
                }
                if (loop.leader() == leader) {
                    watch(response);
                } else {
                    run(
                            LeaderCall.OLD_LEADER_WAIT_MS,
                            () -> response.completeExceptionally(new Network.NoResponse("no longer leads")));
                }
            });
        }

        private void onResponse(byte @Nullable [] bytes, @Nullable Throwable failure) {
            if (bytes == null) {
                CallFailure why = CallFailure.of("The controller, node " + leader + ",", failure);
                fail(why.notExecuted() ? Fault.NOT_CONTROLLER : Fault.OUTCOME_UNKNOWN, why.detail());
                return;
            }
            try {
                switch (CommandResponseCodec.parse(submitted.command, bytes)) {
                    case ControllerReply.Done<A>(long index, A answer) -> awaitApplied(index, answer);
                    case ControllerReply.Failed<A>(Fault fault, String detail) -> fail(fault, detail);
                }
            } catch (UnreadableMetadata e) {
                fail(Fault.OUTCOME_UNKNOWN, "Invalid response from the controller");
            }
        }

        private void fail(Fault fault, String detail) {
            reply.complete(new ControllerReply.Failed<>(fault, detail));
        }

        /** Waits until the change is visible on this node. */
        private void awaitApplied(long index, A answer) {
            CompletableFuture<Void> here = images.whenApplied(index);
            checkDeadline(here);
            var _ = here.thenRun(() -> run(0, () -> {
                if (images.current().index() >= index) {
                    reply.complete(new ControllerReply.Done<>(index, answer));
                } else {
                    fail(Fault.OUTCOME_UNKNOWN, "Committed at index " + index + ", but this node is behind");
                }
            }));
        }

        private void checkDeadline(CompletableFuture<Void> here) {
            if (submitted.leftMs() == 0) {
                here.complete(null);
            } else if (!here.isDone()) {
                run(CHECK_MS, () -> checkDeadline(here));
            }
        }
    }

    private CompletableFuture<byte[]> handleRequest(byte[] bytes) {
        Submission submission;
        try {
            submission = Submission.parse(bytes);
        } catch (UnreadableMetadata e) {
            throw new Network.Rejected(String.valueOf(e.getMessage()));
        }
        if (loop.leader() != self) {
            return CompletableFuture.completedFuture(
                    CommandResponseCodec.failed(Fault.NOT_CONTROLLER, "Node " + self + " is not the controller"));
        }
        return loop.call(submission.command(), submission.validateOnly(), Math.clamp(submission.timeoutMs(), 1, 60_000))
                .thenApply(reply -> switch (reply) {
                    case ControllerReply.Done<?>(long index, Object answer) -> CommandResponseCodec.done(index, answer);
                    case ControllerReply.Failed<?>(Fault fault, String detail) ->
                        CommandResponseCodec.failed(fault, detail);
                });
    }
}
