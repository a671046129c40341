package io.jofka.node.tier;

import io.jofka.api.model.TierStatus;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** The state of tiered storage. */
@Singleton
@Path("/tier")
@Produces(MediaType.APPLICATION_JSON)
public final class TierResource {
    private final TierReport report;

    @Inject
    TierResource(TierReport report) {
        this.report = report;
    }

    @GET
    public TierStatus get() {
        return report.status();
    }
}
