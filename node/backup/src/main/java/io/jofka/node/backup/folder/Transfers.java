package io.jofka.node.backup.folder;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.BackupTransfer;
import io.jofka.api.model.BackupTransferCall;
import io.jofka.api.model.BackupTransferSpec;
import io.jofka.api.model.FolderBackupSpec;
import io.jofka.node.backup.proto.TransferRequest;
import io.jofka.node.backup.proto.TransferResponse;
import io.jofka.node.backup.restore.BackupSource;
import io.jofka.node.backup.restore.RestoreRequest;
import io.jofka.node.backup.restore.Restores;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.backup.save.Cuts;
import io.jofka.node.backup.save.FolderBackup;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.server.Platform;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs backups into folders of clients and restores from them. A transfer stays on the node that has begun it, and any node passes the
 * requests of its client on. Thread-safe; blocks, and throws problems.
 */
public final class Transfers {
    /** The largest answer of a client. */
    public static final int MAX_ANSWER_BYTES = 4 << 20;

    private static final System.Logger LOG = System.getLogger(Transfers.class.getName());
    private static final Network.Call CALL = new Network.Call("BACKUP_TRANSFER", Network.Lane.BULK);
    private static final Pattern ID = Pattern.compile("(\\d{1,9})-[\\p{XDigit}-]{36}");
    private static final Duration WAIT = Duration.ofSeconds(3);
    private static final int FORWARD_TIMEOUT_MS = 15_000;

    /** Each holds a few chunks in memory. */
    private static final int MAX_RUNNING = 8;

    private record Running(String principal, ClientFolder folder, CompletableFuture<BackupTransfer> result) {}

    private final Platform platform;
    private final Cuts cuts;
    private final Restores restores;
    private final Function<JsonNode, FeatureTable> oldRegistry;
    private final Supplier<Jsonb> json = Suppliers.memoize(JsonbBuilder::create);
    private final Map<String, Running> transfers = new ConcurrentHashMap<>();

    /** @param oldRegistry converts the schemas in a folder of an earlier version */
    public Transfers(Cuts cuts, Restores restores, Function<JsonNode, FeatureTable> oldRegistry) {
        this.platform = cuts.cluster().platform();
        this.cuts = cuts;
        this.restores = restores;
        this.oldRegistry = oldRegistry;
        platform.net()
                .serve(
                        CALL,
                        (_, request) -> CompletableFuture.completedFuture(
                                handle(PeerRequests.parse(TransferRequest.parser(), request, "unreadable request"))
                                        .toByteArray()));
    }

    /** Returns the transfer as JSON. */
    public byte[] start(BackupTransferSpec spec, boolean isDryRun) {
        FolderBackupSpec backup = spec.backup();
        BackupRestoreSpec restore = spec.restore();
        String id = platform.nodeId() + "-" + platform.node().random().nextUuid();
        if (backup != null && restore == null && !isDryRun) {
            FolderBackup checked = new FolderBackup(cuts, backup);
            run(
                    id,
                    "createFolderBackup",
                    "topics=" + backup.topics(),
                    folder -> new BackupTransfer(id, null, checked.save(folder, folder::isAbandoned), null));
        } else if (restore != null && backup == null) {
            RestoreRequest request = RestoreRequest.ofFolder(restore, isDryRun);
            run(
                    id,
                    "restoreFolder",
                    request.auditDetails(),
                    folder -> new BackupTransfer(id, null, null, restores.restore(open(folder), request)));
        } else {
            throw BodyFields.invalid("", "Give either 'backup' or 'restore'. Only a restore has a dry run.");
        }
        return next(id, 0, new byte[0]);
    }

    private BackupSource open(ClientFolder folder) {
        boolean isOld = folder.files().containsKey(OldFolder.MANIFEST)
                && folder.files().keySet().stream().noneMatch(BackupStore::isManifest);
        return BackupSource.ofFolder(isOld ? OldFolder.asStore(folder, oldRegistry) : folder, folder::isDamaged);
    }

    private synchronized void run(
            String id, String operation, String details, Function<ClientFolder, BackupTransfer> work) {
        transfers.values().removeIf(one -> one.result().isDone() && one.folder().isAbandoned());
        if (transfers.values().stream().filter(one -> !one.result().isDone()).count() >= MAX_RUNNING) {
            throw new ProblemException(
                    Fault.OVERLOADED, "A node runs at most " + MAX_RUNNING + " transfers at a time.");
        }
        CallerAccess caller = CallerAccess.current();
        ClientFolder folder = new ClientFolder(
                platform.clock(),
                Math.min(MAX_ANSWER_BYTES, platform.data().limits().maxBodyBytes()));
        CompletableFuture<BackupTransfer> result = new CompletableFuture<>();
        var fault = result.handle((_, e) -> Optional.ofNullable((ProblemException) e)
                .map(known -> known.problem().fault()));
        var logged = new ChangeAudit(platform.security().audit())
                .report(operation, "cluster", Parameters.abbreviate(details), fault, Function.identity());
        transfers.put(id, new Running(principal(), folder, logged.thenCompose(_ -> result)));
        Thread.ofVirtual()
                .name("jofka-transfer")
                .start(() -> caller.serve(() -> {
                    try {
                        result.complete(work.apply(folder));
                    } catch (RuntimeException e) {
                        result.completeExceptionally(problem(e));
                    }
                }));
    }

    private static ProblemException problem(RuntimeException failure) {
        if (Throwables.getRootCause(failure) instanceof ProblemException known) {
            // a client would repeat a request with a transient problem, but the transfer has ended
            return known.problem().fault().retriable()
                    ? BackupContext.rejection(known.problem().detail())
                    : known;
        }
        LOG.log(System.Logger.Level.WARNING, "A transfer has failed", failure);
        return BackupContext.rejection("The folder is not a valid backup. The log of the node has details.");
    }

    private static String principal() {
        return CallerAccess.current().caller().login().principal().toString();
    }

    /**
     * Takes the answer to a call, and returns the transfer as JSON once it has another call or a result, or after a few seconds.
     *
     * @param call 0 for none
     */
    public byte[] next(String id, int call, byte[] answer) {
        return send(TransferRequest.newBuilder()
                .setId(id)
                .setCall(call)
                .setAnswer(UnsafeByteOperations.unsafeWrap(answer)));
    }

    /** The bytes that a call wants written. */
    public byte[] content(String id, int call) {
        return send(TransferRequest.newBuilder().setId(id).setCall(call).setWantsContent(true));
    }

    private byte[] send(TransferRequest.Builder given) {
        TransferRequest request = given.setPrincipal(principal()).build();
        Matcher id = ID.matcher(request.getId());
        int node = id.matches() ? Integer.parseInt(id.group(1)) : platform.nodeId();
        TransferResponse response =
                node == platform.nodeId() || !platform.nodeIds().contains(node)
                        ? handle(request)
                        : forward(node, request);
        if (!response.getFault().isEmpty()) {
            throw new ProblemException(Fault.named(response.getFault()).orElse(Fault.INTERNAL), response.getDetail())
                    .suggest(response.getSuggestionsList().toArray(String[]::new));
        }
        return response.getBody().toByteArray();
    }

    private TransferResponse forward(int node, TransferRequest request) {
        try {
            return TransferResponse.parseFrom(platform.net()
                    .call(node, CALL, request.toByteArray(), FORWARD_TIMEOUT_MS)
                    .join());
        } catch (CompletionException | InvalidProtocolBufferException e) {
            throw new ProblemException(
                    Fault.OVERLOADED, "Node " + node + ", which runs the transfer, does not answer.");
        }
    }

    private TransferResponse handle(TransferRequest request) {
        TransferResponse.Builder response = TransferResponse.newBuilder();
        try {
            Running running = transfers.get(request.getId());
            if (running == null || !running.principal().equals(request.getPrincipal())) {
                throw new ProblemException(Fault.NOT_FOUND, "The transfer has ended, or its node was restarted.");
            }
            return response.setBody(UnsafeByteOperations.unsafeWrap(
                            request.getWantsContent()
                                    ? running.folder().content(request.getCall())
                                    : step(running, request)))
                    .build();
        } catch (ProblemException e) {
            return response.setFault(e.problem().fault().name())
                    .setDetail(e.problem().detail())
                    .addAllSuggestions(e.problem().suggestions())
                    .build();
        }
    }

    private byte[] step(Running running, TransferRequest request) {
        running.folder().answer(request.getCall(), request.getAnswer().toByteArray());
        Optional<BackupTransferCall> call = running.folder().awaitCall(running.result(), WAIT);
        if (running.result().isCompletedExceptionally()
                && running.result().exceptionNow() instanceof ProblemException problem) {
            throw problem;
        }
        BackupTransfer state = running.result().state() == Future.State.SUCCESS
                ? running.result().resultNow()
                : new BackupTransfer(request.getId(), call.orElse(null), null, null);
        return json.get().toJson(state).getBytes(StandardCharsets.UTF_8);
    }
}
