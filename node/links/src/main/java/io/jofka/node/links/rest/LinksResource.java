package io.jofka.node.links.rest;

import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkList;
import io.jofka.api.model.LinkPatch;
import io.jofka.api.model.LinkReset;
import io.jofka.api.model.LinkSpec;
import io.jofka.api.model.Promotion;
import io.jofka.api.model.PromotionSpec;
import io.jofka.node.common.Outcome;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.sync.LinkService;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.resource.CurrentRequest;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Links and the promotion of their copies. */
@Singleton
@Path("/links")
@Produces(MediaType.APPLICATION_JSON)
public final class LinksResource {
    private final LinkService links;
    private final ChangeAudit audit;

    @Inject
    LinksResource(Platform platform, LinkService links) {
        this.links = links;
        this.audit = new ChangeAudit(platform.security().audit());
    }

    @GET
    public LinkList list() {
        return new LinkList(links.list());
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response create(LinkSpec spec, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        LinkRow link = LinkBodies.row(spec);
        boolean discards = Boolean.TRUE.equals(spec.discard());
        if (dryRun) {
            return Response.ok(withoutTimeLimit(() -> links.create(link, discards, true)))
                    .build();
        }
        String details = "topics=" + spec.topics() + " acls=" + link.getAcls() + " adopt=" + link.getAdopt()
                + " discard=" + discards;
        return Response.status(Response.Status.CREATED)
                .entity(audited("createLink", spec.name(), details, () -> links.create(link, discards, false)))
                .header(HttpHeaders.LOCATION, "/api/v1/links/" + spec.name())
                .build();
    }

    @GET
    @Path("/{link}")
    public LinkInfo get(@PathParam("link") String link) {
        return withoutTimeLimit(() -> links.get(link));
    }

    @PATCH
    @Path("/{link}")
    @Consumes(MediaType.APPLICATION_JSON)
    public LinkInfo update(@PathParam("link") String link, LinkPatch patch) {
        UnaryOperator<LinkRow.Builder> change = LinkBodies.change(patch);
        return audited(
                "updateLink",
                link,
                "paused=" + patch.paused() + " topics=" + patch.topics(),
                () -> links.update(link, change, Boolean.FALSE.equals(patch.paused())));
    }

    @DELETE
    @Path("/{link}")
    public Response delete(@PathParam("link") String link) {
        return audited("deleteLink", link, "", () -> {
            links.delete(link);
            return Response.noContent().build();
        });
    }

    @POST
    @Path("/{link}/promote")
    @Consumes(MediaType.APPLICATION_JSON)
    public Promotion promote(
            @PathParam("link") String link,
            PromotionSpec spec,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("waitMs") @DefaultValue("30000") int waitMs) {
        List<String> topics = LinkBodies.topics(Objects.requireNonNullElse(spec.topics(), LinkBodies.ALL));
        boolean isRehearsal = Boolean.TRUE.equals(spec.rehearsal());
        boolean acceptsLoss = Boolean.TRUE.equals(spec.acceptLoss()) || isRehearsal;
        Optional<List<String>> groups =
                Optional.ofNullable(spec.groups()).map(given -> LinkBodies.promotedGroups(spec, given));
        Supplier<Promotion> promotion = () -> groups.map(some -> links.promoteGroups(link, some, dryRun, waitMs))
                .orElseGet(() -> links.promote(link, topics, acceptsLoss, isRehearsal, dryRun, waitMs));
        String details = groups.map(some -> "groups=" + some)
                .orElse((isRehearsal ? "rehearsal" : "acceptLoss=" + acceptsLoss) + " topics=" + topics);
        return dryRun ? withoutTimeLimit(promotion) : audited("promoteLink", link, details, promotion);
    }

    @POST
    @Path("/{link}/reset")
    @Consumes(MediaType.APPLICATION_JSON)
    public LinkInfo reset(@PathParam("link") String link, LinkReset reset) {
        List<String> topics = LinkBodies.topics(reset.topics());
        return audited("resetLink", link, "topics=" + topics, () -> links.reset(link, topics));
    }

    private <T> T audited(String operation, String link, String details, Supplier<T> change) {
        Outcome<T> outcome;
        try {
            outcome = new Outcome.Ok<>(withoutTimeLimit(change));
        } catch (ProblemException e) {
            outcome = Outcome.rejected(e.problem().fault(), e.problem().detail());
        }
        return ProblemException.valueOrThrow(audit.report(
                        operation,
                        "link " + link,
                        Parameters.abbreviate(details),
                        CompletableFuture.completedFuture(outcome),
                        ChangeAudit::fault)
                .join());
    }

    private static <T> T withoutTimeLimit(Supplier<T> call) {
        return ConnectionGuard.withoutTimeLimit(CurrentRequest.get(), call);
    }
}
