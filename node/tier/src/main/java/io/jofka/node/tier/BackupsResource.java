package io.jofka.node.tier;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.common.base.Throwables;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupCut;
import io.jofka.api.model.BackupCutSpec;
import io.jofka.api.model.BackupDetails;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.BackupKeys;
import io.jofka.api.model.BackupList;
import io.jofka.api.model.BackupPin;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.BackupStatus;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.UsedOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.resource.CurrentRequest;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.backup.Backups;
import io.jofka.node.tier.backup.ClientCuts;
import io.jofka.node.tier.backup.ClientRestores;
import io.jofka.node.tier.restore.Restores;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Backups and restores. */
@Singleton
@Path("/backups")
@Produces(MediaType.APPLICATION_JSON)
public final class BackupsResource {
    private final ChangeAudit audit;
    private final ClientCuts cuts;
    private final ClientRestores clients;
    private final Backups backups;
    private final Restores restores;

    @Inject
    BackupsResource(Platform platform, ClientCuts cuts, Backups backups, Restores restores) {
        this.audit = new ChangeAudit(platform.security().audit());
        this.cuts = cuts;
        this.clients = new ClientRestores(cuts.cuts().cluster());
        this.backups = backups;
        this.restores = restores;
    }

    @GET
    public BackupList list(@QueryParam("url") @Nullable String url) {
        return new BackupList(read(() -> restores.list(url)));
    }

    @POST
    public BackupInfo create() {
        return auditAndUnwrap("createBackup", "", attempt(() -> backups.create(false)));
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
        return read(() -> restores.verify(backup));
    }

    @POST
    @Path("/restore")
    @Consumes(MediaType.APPLICATION_JSON)
    public RestoreReport restore(BackupRestoreSpec spec, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        return asSuperUser(
                "restoreCluster",
                "dryRun=" + dryRun + " acceptLoss=" + Boolean.TRUE.equals(spec.acceptLoss()) + " topics="
                        + Parameters.abbreviate(Objects.toString(spec.topics(), "[]")),
                () -> restores.restore(spec, dryRun));
    }

    @POST
    @Path("/pins")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response pin(BackupPin pin) {
        cuts.pin(pin);
        return Response.noContent().build();
    }

    @POST
    @Path("/cuts")
    @Consumes(MediaType.APPLICATION_JSON)
    public BackupCut cut(BackupCutSpec spec) {
        return cuts.cut(spec);
    }

    @POST
    @Path("/details")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response restoreDetails(BackupDetails details) {
        clients.restore(details);
        return Response.noContent().build();
    }

    @POST
    @Path("/keys")
    @Consumes(MediaType.APPLICATION_JSON)
    public BackupKeys restoreKeys(BackupKeys keys) {
        return auditAndUnwrap("restoreKeys", "", attempt(() -> clients.restore(keys)));
    }

    @GET
    @Path("/used-offsets")
    public UsedOffsets usedOffsets() {
        return clients.usedOffsets();
    }

    /** Requires a super user, since a backup has password hashes and may have the records of another cluster. */
    <T> T asSuperUser(String operation, String details, Supplier<T> change) {
        CallerAccess caller = CallerAccess.current();
        return auditAndUnwrap(
                operation,
                details,
                !restores.hasStore() || caller.enforcement() == AccessPolicy.Enforcement.NONE || caller.isSuperUser()
                        ? attempt(change)
                        : Outcome.rejected(Fault.FORBIDDEN, "Only a super user can restore from a store."));
    }

    private <T> T auditAndUnwrap(String operation, String details, Outcome<T> outcome) {
        return valueOrThrow(audit.report(
                        operation, "cluster", details, CompletableFuture.completedFuture(outcome), ChangeAudit::fault)
                .join());
    }

    static <T> T read(Supplier<T> call) {
        return valueOrThrow(attempt(call));
    }

    private static <T> Outcome<T> attempt(Supplier<T> call) {
        try {
            return new Outcome.Ok<>(ConnectionGuard.withoutTimeLimit(CurrentRequest.get(), call));
        } catch (ProblemException e) {
            return Outcome.rejected(e.problem().fault(), e.problem().detail());
        } catch (CompletionException e) {
            return Outcome.rejected(
                    Fault.REMOTE_UNAVAILABLE,
                    "The store failed, and the request can be repeated: "
                            + Throwables.getRootCause(e).getMessage());
        }
    }
}
