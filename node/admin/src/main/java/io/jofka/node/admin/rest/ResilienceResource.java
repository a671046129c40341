package io.jofka.node.admin.rest;

import io.jofka.api.model.Resilience;
import io.jofka.node.resilience.ClusterResilience;
import io.jofka.node.rest.Parameters;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;

/** Whether the cluster survives the loss of each node and rack. */
@Path("/resilience")
@Produces(MediaType.APPLICATION_JSON)
public final class ResilienceResource {
    private final ClusterResilience resilience;

    public ResilienceResource(ClusterResilience resilience) {
        this.resilience = resilience;
    }

    @GET
    public Resilience get(@Context UriInfo uri) {
        var _ = new Parameters(uri.getQueryParameters());
        return resilience.check();
    }
}
