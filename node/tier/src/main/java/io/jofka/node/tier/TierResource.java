package io.jofka.node.tier;

import io.jofka.api.model.TierGenerations;
import io.jofka.api.model.TierStatus;
import io.jofka.node.tier.restore.BackupCatalog;
import io.jofka.node.tier.restore.Restores;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** The state of tiered storage, and the generations in the store. */
@Singleton
@Path("/tier")
@Produces(MediaType.APPLICATION_JSON)
public final class TierResource {
    private final TierReport report;
    private final BackupCatalog catalog;
    private final Restores restores;
    private final BackupsResource backups;

    @Inject
    TierResource(TierReport report, BackupCatalog catalog, Restores restores, BackupsResource backups) {
        this.report = report;
        this.catalog = catalog;
        this.restores = restores;
        this.backups = backups;
    }

    @GET
    public TierStatus get() {
        return report.status();
    }

    @GET
    @Path("/generations")
    public TierGenerations generations() {
        return new TierGenerations(BackupsResource.read(catalog::generations));
    }

    @POST
    @Path("/adopt")
    public Response adopt() {
        var _ = backups.audited("adoptGenerations", "", restores::requireSourceUnneeded);
        return Response.noContent().build();
    }
}
