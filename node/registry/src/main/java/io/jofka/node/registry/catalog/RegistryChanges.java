package io.jofka.node.registry.catalog;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.jofka.api.fault.Fault;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryMachine;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.StoredVersion;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Carries out and audits the changes that clients ask this node for. Methods block, and throw refusals. Thread-safe. */
public final class RegistryChanges {
    private static final int MAX_WAITING = 128;
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long RETRY_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final RegistryReads reads;
    private final SchemaParsing parsing;
    private final CommandForwarding commands;
    private final AdmissionLimit waiting = new AdmissionLimit(
            MAX_WAITING,
            Fault.OVERLOADED,
            "The node has reached its limit of " + MAX_WAITING + " waiting schema changes. Try again.");
    private final LoadingCache<String, ReentrantLock> subjectLocks =
            CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(() -> new ReentrantLock(true)));

    /** A planned registration: the response if the schema is already registered, otherwise the command to send. */
    private record Plan(Optional<RegistryReply> response, RegistryCommand command) {}

    public RegistryChanges(RegistryReads reads, SchemaParsing parsing, CommandForwarding commands) {
        this.reads = reads;
        this.parsing = parsing;
        this.commands = commands;
    }

    /** Each method throws if the client lacks the right. */
    public interface Rights {
        void requireImport();

        void requireNewVersion(String subject);
    }

    /** @param importing whether to act as in the mode IMPORT */
    public RegistryReply register(SchemaRequest request, boolean importing, Rights rights) {
        Supplier<Plan> planner = () -> reads.readAfterCatchUp(state -> plan(state, request, importing, rights));
        String operation = request.version().getId() > 0 ? "importSchema" : "registerSchema";
        try {
            Plan plan = planner.get();
            if (plan.response().isPresent()) {
                return plan.response().get();
            }
            RegistryReply reply = admit(() -> add(plan.command(), planner));
            StoredVersion version = reply.getVersions(0);
            audit(
                    operation,
                    request.subject(),
                    "version=" + version.getNumber() + " id=" + version.getId(),
                    ClientChange.OK);
            return reply;
        } catch (RegistryError rejection) {
            audit(operation, request.subject(), "", Integer.toString(rejection.code()));
            throw rejection;
        }
    }

    /** Like {@link #register}, but stores nothing. An import whose references are missing is only checked for conflicts. */
    public RegistryReply dryRun(SchemaRequest request, boolean importing, Rights rights) {
        RegistryState state = reads.awaitLatestState();
        if (importing
                && request.version().getId() > 0
                && request.schema().getReferencesList().stream()
                        .anyMatch(each -> state.version(each.getSubject(), each.getVersion(), true)
                                .isEmpty())) {
            rights.requireNewVersion(request.subject());
            AddVersion unparsed = AddVersion.newBuilder()
                    .setSchema(request.schema().toBuilder().clearReferences())
                    .setVersion(request.version())
                    .build();
            return requireDone(commands.committer()
                    .dryRun(state, command(request, true).setAdd(unparsed).build()));
        }
        Plan plan = plan(state, request, importing, rights);
        return plan.response().orElseGet(() -> requireDone(commands.committer().dryRun(state, plan.command())));
    }

    private Plan plan(RegistryState state, SchemaRequest request, boolean importing, Rights rights) {

        RegistryCommand.Builder command = command(request, importing);
        if (request.version().getId() > 0
                && (importing || state.mode(request.subject()).equals(RegistryState.IMPORT))) {
            rights.requireImport();
            rights.requireNewVersion(request.subject());
            return new Plan(
                    Optional.empty(),
                    command.setAdd(SchemaProposal.with(state, parsing, request, SchemaProposal::toImport))
                            .build());
        }
        return SchemaProposal.with(state, parsing, request, proposal -> {
            Optional<RegistryReply> response = proposal.findRegistered();
            if (response.isEmpty()) {
                rights.requireNewVersion(request.subject());
            }
            return new Plan(
                    response, (response.isPresent() ? command : command.setAdd(proposal.toRegistration())).build());
        });
    }

    /** The command that imports a version into any state, which need not be that of this registry. */
    public RegistryCommand importCommand(RegistryState state, SchemaRequest request) {
        return command(request, true)
                .setAdd(SchemaProposal.with(state, parsing, request, SchemaProposal::toImport))
                .build();
    }

    private static RegistryCommand.Builder command(SchemaRequest request, boolean importing) {
        return RegistryCommand.newBuilder().setSubject(request.subject()).setImporting(importing);
    }

    /** Conflicting registrations retry under a fair lock per subject, which limits retries. New ones queue behind them. */
    private RegistryReply add(RegistryCommand first, Supplier<Plan> planner) {
        long began = reads.clock().nanos();
        ReentrantLock subjectLock = subjectLocks.getUnchecked(first.getSubject());
        boolean mustWait = subjectLock.isLocked() || subjectLock.hasQueuedThreads();
        RegistryReply reply = mustWait && first.getAdd().getBasis().getVersionsCount() > 0
                ? RegistryMachine.reply(RegistryReply.Status.STALE)
                : commands.send(first);
        if (isFinal(reply)) {
            return requireDone(reply);
        }
        subjectLock.lock();
        try {
            for (int attempt = 0; !isFinal(reply) && reads.clock().nanos() - began < RETRY_TIMEOUT_NANOS; attempt++) {
                LockSupport.parkNanos(Math.min(attempt, 10) * RETRY_BACKOFF_NANOS);
                Plan plan = planner.get();
                reply = plan.response().orElseGet(() -> commands.send(plan.command()));
            }
            return requireDone(reply);
        } finally {
            subjectLock.unlock();
        }
    }

    private static boolean isFinal(RegistryReply reply) {
        return reply.getStatus() == RegistryReply.Status.DONE || reply.getStatus() == RegistryReply.Status.REFUSED;
    }

    /** Any other change. It is not repeated if its outcome is unknown: that could delete one more version. */
    public RegistryReply change(String operation, String details, RegistryCommand command) {
        try {
            RegistryReply reply = admit(() -> {
                RegistryReply.Builder parts = RegistryReply.newBuilder();
                do {
                    parts.clearStatus().mergeFrom(commands.send(command));
                } while (parts.getStatus() == RegistryReply.Status.PARTIAL);
                return requireDone(parts.build());
            });
            String deleted = reply.getVersionsCount() == 1
                    ? " id=" + reply.getVersions(0).getId()
                    : "";
            audit(operation, command.getSubject(), details + deleted, ClientChange.OK);
            return reply;
        } catch (RegistryError rejection) {
            audit(operation, command.getSubject(), details, Integer.toString(rejection.code()));
            throw rejection;
        }
    }

    /** Like {@link #change}, but stores nothing. */
    public RegistryReply check(RegistryCommand command) {
        return requireDone(commands.committer().dryRun(reads.awaitLatestState(), command));
    }

    private RegistryReply admit(Supplier<RegistryReply> change) {
        waiting.acquire(1);
        try {
            return change.get();
        } finally {
            waiting.release(1);
        }
    }

    private static RegistryReply requireDone(RegistryReply reply) {
        return switch (reply.getStatus()) {
            case DONE -> reply;
            case REFUSED -> throw new RegistryError(reply.getErrorCode(), reply.getMessage());
            case STALE -> throw RegistryError.unavailable("Other clients keep changing the subject. Try again.");
            default ->
                throw RegistryError.unavailable(
                        "The active controller did not confirm the change, which may or may not have been made.");
        };
    }

    private void audit(String operation, String subject, String details, String result) {
        String resource = subject.equals(RegistryState.GLOBAL) ? "registry" : "subject " + subject;
        ChangeAuthor.current()
                .ifPresent(author -> commands.platform()
                        .security()
                        .audit()
                        .accept(new ClientChange(author, operation, resource, details, result)));
    }
}
