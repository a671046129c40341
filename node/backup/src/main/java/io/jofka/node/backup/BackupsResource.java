package io.jofka.node.backup;

import com.google.common.base.Throwables;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupContent;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.BackupList;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.BackupStatus;
import io.jofka.api.model.BackupTransferSpec;
import io.jofka.api.model.RestoreReport;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.backup.folder.Transfers;
import io.jofka.node.backup.restore.BackupCatalog;
import io.jofka.node.backup.restore.RestoreRequest;
import io.jofka.node.backup.restore.Restores;
import io.jofka.node.backup.save.Backups;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.resource.CurrentRequest;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Backups and restores. */
@Singleton
@Path("/backups")
@Produces(MediaType.APPLICATION_JSON)
public final class BackupsResource {
    private final ChangeAudit audit;
    private final Backups backups;
    private final BackupCatalog catalog;
    private final Restores restores;
    private final Transfers transfers;

    @Inject
    BackupsResource(Platform platform, Backups backups, BackupCatalog catalog, Restores restores, Transfers transfers) {
        this.audit = new ChangeAudit(platform.security().audit());
        this.backups = backups;
        this.catalog = catalog;
        this.restores = restores;
        this.transfers = transfers;
    }

    @GET
    public BackupList list(@QueryParam("url") @Nullable String url) {
        return new BackupList(read(() -> catalog.list(url)));
    }

    @POST
    public BackupInfo create() {
        return audited("createBackup", "", () -> backups.create(false));
    }

    @GET
    @Path("/status")
    public BackupStatus status() {
        return restores.status(backups);
    }

    @POST
    @Path("/verify")
    @Consumes(MediaType.APPLICATION_JSON)
    public BackupInfo verify(BackupChoice backup) {
        return read(() -> catalog.verify(backup));
    }

    @POST
    @Path("/restore")
    @Consumes(MediaType.APPLICATION_JSON)
    public RestoreReport restore(BackupRestoreSpec spec, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        RestoreRequest request = RestoreRequest.of(spec, dryRun);
        return audited("restoreCluster", request.auditDetails(), () -> restores.restore(request));
    }

    @GET
    @Path("/content")
    public BackupContent content(
            @QueryParam("url") @Nullable String url,
            @QueryParam("generation") @Nullable String generation,
            @QueryParam("at") @Nullable String at) {
        return read(() -> catalog.content(new BackupChoice(url, generation, at)));
    }

    @DELETE
    public BackupList delete(
            @QueryParam("at") @Nullable String at,
            @QueryParam("before") @Nullable String before,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        LongPredicate times = catalog.times(at, before);
        return new BackupList(audited(
                "deleteBackups",
                Parameters.abbreviate("dryRun=" + dryRun + " at=" + at + " before=" + before),
                () -> backups.delete(times, dryRun)));
    }

    @POST
    @Path("/transfers")
    @Consumes(MediaType.APPLICATION_JSON)
    public byte[] startTransfer(BackupTransferSpec spec, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        return transfers.start(spec, dryRun);
    }

    @POST
    @Path("/transfers/{transfer}")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    public byte[] continueTransfer(
            @PathParam("transfer") String transfer, @QueryParam("call") @DefaultValue("0") int call, byte[] answer) {
        useQuota(QuotaKey.PRODUCER_BYTE_RATE, answer.length);
        return transfers.next(transfer, call, answer);
    }

    @GET
    @Path("/transfers/{transfer}/content")
    @Produces(MediaType.APPLICATION_OCTET_STREAM)
    public byte[] transferContent(
            @PathParam("transfer") String transfer, @QueryParam("call") @DefaultValue("0") int call) {
        byte[] content = transfers.content(transfer, call);
        useQuota(QuotaKey.CONSUMER_BYTE_RATE, content.length);
        return content;
    }

    private static void useQuota(QuotaKey key, int bytes) {
        if (bytes > 0) {
            CallerAccess.current().requireQuota(key);
            CallerAccess.current().recordUsage(key, bytes);
        }
    }

    <T> T audited(String operation, String details, Supplier<T> change) {
        CompletableFuture<Optional<Fault>> fault = new CompletableFuture<>();
        var _ = audit.report(operation, "cluster", details, fault, Function.identity());
        try {
            T result = read(change);
            fault.complete(Optional.empty());
            return result;
        } catch (ProblemException e) {
            fault.complete(Optional.of(e.problem().fault()));
            throw e;
        }
    }

    static <T> T read(Supplier<T> call) {
        try {
            return ConnectionGuard.withoutTimeLimit(CurrentRequest.get(), call);
        } catch (CompletionException e) {
            throw new ProblemException(
                    Fault.REMOTE_UNAVAILABLE,
                    "The store failed, and the request can be repeated: "
                            + Throwables.getRootCause(e).getMessage() + ".");
        }
    }
}
