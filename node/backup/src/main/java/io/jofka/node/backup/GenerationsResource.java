package io.jofka.node.backup;

import io.jofka.api.model.TierGenerations;
import io.jofka.node.backup.restore.BackupCatalog;
import io.jofka.node.backup.restore.Restores;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** The clusters that have backups in the store, and whether a restored cluster still needs its source. */
@Singleton
@Path("/tier")
@Produces(MediaType.APPLICATION_JSON)
public final class GenerationsResource {
    private final BackupCatalog catalog;
    private final Restores restores;
    private final BackupsResource backups;

    @Inject
    GenerationsResource(BackupCatalog catalog, Restores restores, BackupsResource backups) {
        this.catalog = catalog;
        this.restores = restores;
        this.backups = backups;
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
