package io.jofka.node.admin.rest;

import io.jofka.api.model.Denial;
import io.jofka.api.model.DenialPage;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;

/** Lists what ACLs denied. */
@Singleton
@Path("/denials")
@Produces(MediaType.APPLICATION_JSON)
public final class DenialsResource {
    private final ClusterDenials denials;

    @Inject
    DenialsResource(ClusterDenials denials) {
        this.denials = denials;
    }

    @GET
    public DenialPage list(@QueryParam("limit") @DefaultValue("100") int limit) {
        List<Denial> all = denials.all();
        return new DenialPage(all.stream().limit(limit).toList(), all.size());
    }
}
