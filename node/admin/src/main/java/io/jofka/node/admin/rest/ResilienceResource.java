package io.jofka.node.admin.rest;

import io.jofka.api.model.Resilience;
import io.jofka.node.resilience.ClusterResilience;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** Whether the cluster survives the loss of each node and rack. */
@Singleton
@Path("/resilience")
@Produces(MediaType.APPLICATION_JSON)
public final class ResilienceResource {
    private final ClusterResilience resilience;

    @Inject
    ResilienceResource(ClusterResilience resilience) {
        this.resilience = resilience;
    }

    @GET
    public Resilience get() {
        return resilience.check();
    }
}
