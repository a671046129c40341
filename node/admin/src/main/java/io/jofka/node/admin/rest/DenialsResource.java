package io.jofka.node.admin.rest;

import io.jofka.api.model.Denial;
import io.jofka.api.model.DenialPage;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Parameters;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;

/** Lists what ACLs denied. */
@Path("/denials")
@Produces(MediaType.APPLICATION_JSON)
public final class DenialsResource {
    private final ClusterDenials denials;

    public DenialsResource(ClusterDenials denials) {
        this.denials = denials;
    }

    @GET
    public DenialPage list(@Context UriInfo uri) {
        int limit = Paging.of(new Parameters(uri.getQueryParameters(), "limit")).limit();
        List<Denial> all = denials.all();
        return new DenialPage(all.stream().limit(limit).toList(), all.size());
    }
}
