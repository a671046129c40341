package io.jofka.node.registry.catalog;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryMachine;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Decides all waiting commands together, and commits them as one change of the table. Any node can do this safely, because
 * a change names the revision that it read. Thread-safe.
 */
public final class BatchCommitter {
    private static final System.Logger LOG = System.getLogger(BatchCommitter.class.getName());
    private static final long MAX_WAITING_BYTES = 32L << 20;
    private static final int COMMAND_BYTES = 8 << 10;
    private static final int COMMIT_TIMEOUT_MS = 5_000;
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final RegistryReads reads;
    private final TableAdmin tables;
    private final long maxBytes;
    private final Executor threads;
    private final AdmissionLimit memory = new AdmissionLimit(MAX_WAITING_BYTES, Fault.OVERLOADED, "");
    /** By subject; used by one thread at a time. */
    private final Map<String, Turn> turns = new HashMap<>();

    @GuardedBy("this")
    private final List<PendingCommand> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean running;

    private record PendingCommand(
            int node, RegistryCommand command, long deadlineNanos, CompletableFuture<RegistryReply> reply) {}

    /** A node that has lost a race for a subject goes next. Otherwise the nearest node would always win. */
    private record Turn(int node, long sinceNanos) {}

    public BatchCommitter(RegistryReads reads, TableAdmin tables, long maxBytes, Executor threads) {
        this.reads = reads;
        this.tables = tables;
        this.maxBytes = maxBytes;
        this.threads = threads;
    }

    /** Decides a command without committing it. */
    RegistryReply dryRun(RegistryState state, RegistryCommand command) {
        return new RegistryMachine(state, maxBytes).decide(command);
    }

    /** The future never fails. */
    CompletableFuture<RegistryReply> submit(int node, RegistryCommand command) {
        int bytes = COMMAND_BYTES + command.getSerializedSize();
        if (!memory.tryAcquire(bytes)) {
            return CompletableFuture.completedFuture(overloadedReply());
        }
        CompletableFuture<RegistryReply> reply = new CompletableFuture<>();
        synchronized (this) {
            waiting.add(new PendingCommand(
                    node,
                    command,
                    reads.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(command.getTimeoutMs()),
                    reply));
            if (!running) {
                running = true;
                threads.execute(this::drain);
            }
        }
        return reply.whenComplete((_, _) -> memory.release(bytes));
    }

    private synchronized List<PendingCommand> pendingCommands() {
        waiting.removeIf(each -> each.reply().isDone());
        running = !waiting.isEmpty();
        return List.copyOf(waiting);
    }

    private void drain() {
        for (List<PendingCommand> batch = pendingCommands(); !batch.isEmpty(); batch = pendingCommands()) {
            List<RegistryReply> replies;
            try {
                replies = commit(batch);
            } catch (RegistryError rejection) {
                replies = Collections.nCopies(batch.size(), RegistryMachine.rejected(rejection));
            } catch (RuntimeException | Error bug) {
                LOG.log(System.Logger.Level.ERROR, "A change of the schema registry failed", bug);
                replies = Collections.nCopies(batch.size(), RegistryMachine.reply(RegistryReply.Status.UNKNOWN));
            }
            long index = reads.images().current().index();
            for (int i = 0; i < replies.size(); i++) {
                batch.get(i)
                        .reply()
                        .complete(replies.get(i).toBuilder().setIndex(index).build());
            }
        }
    }

    /** Returns the replies to the first commands; none if another node has changed the table meanwhile. */
    private List<RegistryReply> commit(List<PendingCommand> batch) {
        RegistryState state = reads.state();
        long revision = state.table().revision();
        long now = reads.clock().nanos();
        turns.values().removeIf(turn -> now - turn.sinceNanos() > TURN_NANOS);
        RegistryMachine machine = new RegistryMachine(state, maxBytes);
        List<RegistryReply> replies = new ArrayList<>();
        while (replies.size() < batch.size() && !machine.isFull()) {
            replies.add(decide(machine, batch.get(replies.size()), now));
        }
        if (machine.rows().isEmpty()) {
            return reads.awaitLatestState().table().revision() == revision ? replies : List.of();
        }
        Outcome<Long> outcome = tables.change(FeatureTable.SCHEMAS, revision, machine.rows(), COMMIT_TIMEOUT_MS)
                .join()
                .outcomes()
                .getFirst();
        if (!(outcome instanceof Outcome.Rejected<Long> rejected)) {
            return replies;
        }
        return switch (rejected.fault()) {
            case PRECONDITION_FAILED -> List.of();
            case NOT_CONTROLLER, OVERLOADED -> throw RegistryError.unavailable(rejected.detail());
            default -> Collections.nCopies(replies.size(), RegistryMachine.reply(RegistryReply.Status.UNKNOWN));
        };
    }

    private RegistryReply decide(RegistryMachine machine, PendingCommand next, long now) {
        if (now - next.deadlineNanos() > 0) {
            return overloadedReply();
        }
        if (!next.command().hasAdd()) {
            return machine.decide(next.command());
        }
        String subject = next.command().getSubject();
        Turn turn = turns.getOrDefault(subject, new Turn(next.node(), now));
        RegistryReply reply = turn.node() == next.node()
                ? machine.decide(next.command())
                : RegistryMachine.reply(RegistryReply.Status.STALE);
        if (reply.getStatus() == RegistryReply.Status.STALE) {
            turns.put(subject, turn);
        } else {
            turns.remove(subject);
        }
        return reply;
    }

    static RegistryReply overloadedReply() {
        return RegistryMachine.rejected(
                RegistryError.unavailable("Too many changes of the registry are waiting. Try again."));
    }
}
