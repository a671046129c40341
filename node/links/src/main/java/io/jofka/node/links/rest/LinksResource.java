package io.jofka.node.links.rest;

import io.jofka.api.Units;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkList;
import io.jofka.api.model.LinkPatch;
import io.jofka.api.model.LinkReset;
import io.jofka.api.model.LinkSpec;
import io.jofka.api.model.Promotion;
import io.jofka.api.model.PromotionSpec;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.sync.LinkService;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Links and the promotion of their copies. */
@Singleton
@Path("/links")
@Produces(MediaType.APPLICATION_JSON)
public final class LinksResource {
    private static final List<String> ALL = List.of("*");

    /** It is part of a file name. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");

    private static final int MAX_PATTERNS = 1_000;
    private static final int MAX_PATTERN_LENGTH = 249;
    private static final int MAX_REPLICAS = 127;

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
        LinkRow link = row(spec);
        Optional<Boolean> registry = Optional.ofNullable(spec.registry());
        boolean discards = Boolean.TRUE.equals(spec.discard());
        if (dryRun) {
            return Response.ok(call(() -> links.create(link, registry, discards, true)))
                    .build();
        }
        String details = "topics=" + spec.topics() + " acls=" + link.getAcls() + " adopt=" + link.getAdopt()
                + " discard=" + discards;
        return Response.status(Response.Status.CREATED)
                .entity(audited(
                        "createLink", spec.name(), details, () -> links.create(link, registry, discards, false)))
                .header(HttpHeaders.LOCATION, "/api/v1/links/" + spec.name())
                .build();
    }

    @GET
    @Path("/{link}")
    public LinkInfo get(@PathParam("link") String link) {
        return call(() -> links.get(link));
    }

    @PATCH
    @Path("/{link}")
    @Consumes(MediaType.APPLICATION_JSON)
    public LinkInfo update(@PathParam("link") String link, LinkPatch patch) {
        // an invalid body is rejected before the link is looked up
        var _ = apply(patch, LinkRow.newBuilder());
        String details = "paused=" + patch.paused() + " topics=" + patch.topics() + " acls=" + patch.acls();
        boolean retries = Boolean.FALSE.equals(patch.paused());
        return audited("updateLink", link, details, () -> links.update(link, row -> apply(patch, row), retries));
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
        List<String> topics = topics(Objects.requireNonNullElse(spec.topics(), ALL));
        boolean isRehearsal = Boolean.TRUE.equals(spec.rehearsal());
        boolean acceptsLoss = Boolean.TRUE.equals(spec.acceptLoss()) || isRehearsal;
        List<String> groups = promotedGroups(spec, acceptsLoss);
        Supplier<Promotion> promotion = () -> groups.isEmpty()
                ? links.promoter(link, topics, dryRun).topics(acceptsLoss, isRehearsal, waitMs)
                : links.promoter(link, groups, dryRun).groups(waitMs);
        String mode = isRehearsal ? "rehearsal" : "acceptLoss=" + acceptsLoss;
        String details = groups.isEmpty() ? mode + " topics=" + topics : "groups=" + groups;
        return dryRun ? call(promotion) : audited("promoteLink", link, details, promotion);
    }

    @POST
    @Path("/{link}/reset")
    @Consumes(MediaType.APPLICATION_JSON)
    public LinkInfo reset(@PathParam("link") String link, LinkReset reset) {
        List<String> topics = topics(reset.topics());
        return audited("resetLink", link, "topics=" + topics, () -> links.reset(link, topics));
    }

    private <T> T audited(String operation, String link, String details, Supplier<T> change) {
        Outcome<T> outcome;
        try {
            outcome = new Outcome.Ok<>(call(change));
        } catch (ProblemException e) {
            outcome = Outcome.rejected(e.problem().fault(), e.problem().detail());
        }
        var done = CompletableFuture.completedFuture(outcome);
        var reported =
                audit.report(operation, "link " + link, Parameters.abbreviate(details), done, ChangeAudit::fault);
        return ProblemException.valueOrThrow(reported.join());
    }

    private static <T> T call(Supplier<T> operation) {
        try {
            return ConnectionGuard.withoutTimeLimit(CurrentRequest.get(), operation);
        } catch (SourceException e) {
            throw new ProblemException(Fault.PRECONDITION_FAILED, String.valueOf(e.getMessage()));
        }
    }

    static LinkRow row(LinkSpec spec) {
        if (!NAME.matcher(spec.name()).matches()) {
            throw BodyFields.invalid(
                    "/name",
                    "A name has 1 to 63 lower-case letters, digits and hyphens, and does not begin with a hyphen.");
        }
        if (Boolean.TRUE.equals(spec.discard()) && !Boolean.TRUE.equals(spec.adopt())) {
            throw BodyFields.invalid("/discard", "'discard' needs 'adopt'.");
        }
        Map<String, String> configs = new TreeMap<>();
        Objects.requireNonNullElse(spec.configs(), Map.<String, String>of())
                .forEach((key, value) -> configs.put(key, localSetting(key, value)));
        return LinkRow.newBuilder()
                .setName(spec.name())
                .addAllTopics(topics(spec.topics()))
                .addAllGroups(patterns("groups", Objects.requireNonNullElse(spec.groups(), ALL)))
                .setAcls(Boolean.TRUE.equals(spec.acls()))
                .setAdopt(Boolean.TRUE.equals(spec.adopt()))
                .setBytesPerSecond(rate(Objects.requireNonNullElse(spec.bytesPerSecond(), 0L)))
                .setReplicationFactor(
                        BodyFields.integer("replicationFactor", spec.replicationFactor(), 1, MAX_REPLICAS, 0))
                .putAllConfigs(configs)
                .setIsStandby(isStandby(Objects.requireNonNullElse(spec.purpose(), "migration")))
                .addAllExclude(patterns("exclude", Objects.requireNonNullElse(spec.exclude(), List.of())))
                .build();
    }

    private static boolean isStandby(String purpose) {
        if (!purpose.equals("standby") && !purpose.equals("migration")) {
            throw BodyFields.invalid("/purpose", "'purpose' must be migration or standby.");
        }
        return purpose.equals("standby");
    }

    private static String localSetting(String key, @Nullable String given) {
        String value = Units.ofConfig(key, Objects.requireNonNullElse(given, ""));
        Optional<String> problem = LinkedTopics.COPIED_KEYS.contains(key)
                ? Optional.of("A copy takes " + key + " from its source")
                : TopicConfigKeys.table().problem(key, value);
        if (problem.isPresent()) {
            throw ProblemException.at(Fault.INVALID_CONFIG, "/configs", GroupCalls.withFullStop(problem.get()));
        }
        return value;
    }

    private static LinkRow.Builder apply(LinkPatch patch, LinkRow.Builder row) {
        row.setIsFinished(row.getIsFinished() && patch.topics() == null && !Boolean.FALSE.equals(patch.paused()));
        Optional.ofNullable(patch.topics()).ifPresent(all -> row.clearTopics().addAllTopics(topics(all)));
        Optional.ofNullable(patch.groups()).ifPresent(all -> row.clearGroups().addAllGroups(patterns("groups", all)));
        Optional.ofNullable(patch.bytesPerSecond()).map(LinksResource::rate).ifPresent(row::setBytesPerSecond);
        Optional.ofNullable(patch.purpose()).map(LinksResource::isStandby).ifPresent(row::setIsStandby);
        Optional.ofNullable(patch.exclude())
                .ifPresent(all -> row.clearExclude().addAllExclude(patterns("exclude", all)));
        Optional.ofNullable(patch.paused()).ifPresent(row::setPaused);
        Optional.ofNullable(patch.registry()).ifPresent(row::setRegistry);
        Optional.ofNullable(patch.acls()).ifPresent(row::setAcls);
        if (Boolean.FALSE.equals(patch.registry())) {
            row.clearUnconfirmedSchemaIds();
        }
        return row;
    }

    private static List<String> topics(List<String> given) {
        if (given.isEmpty()) {
            throw BodyFields.invalid("/topics", "'topics' must not be empty.");
        }
        return patterns("topics", given);
    }

    /** Empty if topics are promoted. */
    private static List<String> promotedGroups(PromotionSpec spec, boolean acceptsLoss) {
        List<String> given = Objects.requireNonNullElse(spec.groups(), List.of());
        if (spec.groups() != null && (given.isEmpty() || spec.topics() != null || acceptsLoss)) {
            throw BodyFields.invalid(
                    "/groups",
                    "'groups' must not be empty, and goes with neither 'topics', 'acceptLoss' nor 'rehearsal'.");
        }
        return patterns("groups", given);
    }

    private static List<String> patterns(String member, List<String> given) {
        for (int i = 0; i < BodyFields.list(member, given, MAX_PATTERNS).size(); i++) {
            var _ = BodyFields.text("/" + member + "/" + i, given.get(i), MAX_PATTERN_LENGTH);
        }
        return given;
    }

    private static long rate(long bytesPerSecond) {
        if (bytesPerSecond < 0) {
            throw BodyFields.invalid("/bytesPerSecond", "'bytesPerSecond' must not be negative.");
        }
        return bytesPerSecond;
    }
}
