package io.jofka.node.tier;

import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.RestoreSpec;
import io.jofka.api.model.TierGenerations;
import io.jofka.api.model.TierStatus;
import io.jofka.node.rest.Parameters;
import io.jofka.node.tier.restore.Restores;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

/** The state of tiered storage, and the generations in the store. */
@Path("/tier")
@Produces(MediaType.APPLICATION_JSON)
public final class TierResource {
    private final TierReport report;
    private final Restores restores;
    private final BackupsResource backups;

    TierResource(TierReport report, Restores restores, BackupsResource backups) {
        this.report = report;
        this.restores = restores;
        this.backups = backups;
    }

    @GET
    public TierStatus get(@Context UriInfo uri) {
        new Parameters(uri.getQueryParameters());
        return report.status();
    }

    @GET
    @Path("/generations")
    public TierGenerations generations(@Context UriInfo uri) {
        new Parameters(uri.getQueryParameters());
        return new TierGenerations(BackupsResource.read(restores::generations));
    }

    @POST
    @Path("/restore")
    @Consumes(MediaType.APPLICATION_JSON)
    public RestoreReport restore(RestoreSpec spec, @Context UriInfo uri) {
        BackupChoice newest = new BackupChoice(spec.url(), spec.generation(), null);
        return backups.restore(
                new BackupRestoreSpec(newest, null, null, null, null, null, spec.acceptLoss(), null), uri);
    }

    @POST
    @Path("/adopt")
    public Response adopt(@Context UriInfo uri) {
        var _ = new Parameters(uri.getQueryParameters(), "force").flag("force");
        var _ = backups.asSuperUser("adoptGenerations", "", restores::requireIndependence);
        return Response.noContent().build();
    }
}
