package io.jofka.node.tier;

import io.jofka.api.model.TierStatus;
import io.jofka.node.rest.Parameters;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;

/** Shows the state of tiered storage. */
@Path("/tier")
@Produces(MediaType.APPLICATION_JSON)
public final class TierResource {
    private final TierReport report;

    TierResource(TierReport report) {
        this.report = report;
    }

    @GET
    public TierStatus get(@Context UriInfo uri) {
        var _ = new Parameters(uri.getQueryParameters());
        return report.status();
    }
}
