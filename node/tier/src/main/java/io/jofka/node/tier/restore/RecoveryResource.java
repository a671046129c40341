package io.jofka.node.tier.restore;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.RestoreSpec;
import io.jofka.api.model.TierGenerations;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.server.Platform;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** The generations in the store, and restoring and adopting one. */
@Path("/tier")
@Produces(MediaType.APPLICATION_JSON)
public final class RecoveryResource {
    private final ChangeAudit audit;
    private final String url;
    private final Recovery recovery;

    /** @param url empty without a store */
    public RecoveryResource(Platform platform, String url, Recovery recovery) {
        this.audit = new ChangeAudit(platform.security().audit());
        this.url = url;
        this.recovery = recovery;
    }

    @GET
    @Path("/generations")
    public TierGenerations generations(@Context UriInfo uri) {
        new Parameters(uri.getQueryParameters());
        return new TierGenerations(url.isEmpty() ? List.of() : GroupCalls.value(attempt(Recovery::generations)));
    }

    @POST
    @Path("/restore")
    @Consumes(MediaType.APPLICATION_JSON)
    public RestoreReport restore(RestoreSpec spec, @Context UriInfo uri) {
        boolean dryRun = new Parameters(uri.getQueryParameters(), "dryRun")
                .flag("dryRun")
                .orElse(false);
        boolean acceptLoss = Boolean.TRUE.equals(spec.acceptLoss());
        Optional<String> generation = Optional.ofNullable(spec.generation());
        String details = "generation=" + Parameters.shown(generation.orElse("")) + " dryRun=" + dryRun + " acceptLoss="
                + acceptLoss;
        return asSuperUser("restoreCluster", details, store -> {
            if (!(spec.url() + "/").replaceAll("/+", "/").equals((url + "/").replaceAll("/+", "/"))) {
                throw OwnCluster.refusal("A cluster restores only from its own store, which is " + url
                        + ". Change jofka.tier.url to use another.");
            }
            return store.restore(generation, dryRun, acceptLoss);
        });
    }

    @POST
    @Path("/adopt")
    public Response adopt(@Context UriInfo uri) {
        boolean force =
                new Parameters(uri.getQueryParameters(), "force").flag("force").orElse(false);
        return asSuperUser("adoptGenerations", "force=" + force, store -> {
            store.adopt(force);
            return Response.noContent().build();
        });
    }

    /** A snapshot has the password hashes of super users, and the records belong to another cluster. */
    private <T> T asSuperUser(String operation, String details, Function<Recovery, T> change) {
        CallerAccess caller = CallerAccess.current();
        Outcome<T> outcome = url.isEmpty() || caller.enforcement() == Enforcement.NONE || caller.isSuperUser()
                ? attempt(change)
                : Outcome.refused(Fault.FORBIDDEN, "Only a super user can restore or adopt a generation.");
        return GroupCalls.value(audit.report(
                        operation, "cluster", details, CompletableFuture.completedFuture(outcome), ChangeAudit::fault)
                .join());
    }

    private <T> Outcome<T> attempt(Function<Recovery, T> call) {
        if (url.isEmpty()) {
            return Outcome.refused(Fault.PRECONDITION_FAILED, "This node has no store. Start it with jofka.tier.url.");
        }
        try {
            return new Outcome.Ok<>(call.apply(recovery));
        } catch (ProblemException e) {
            return Outcome.refused(e.problem().fault(), e.problem().detail());
        } catch (CompletionException e) {
            return Outcome.refused(
                    Fault.REMOTE_UNAVAILABLE, "The store failed, and the request can be repeated: " + e.getMessage());
        }
    }
}
