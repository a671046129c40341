package io.jofka.node.groups.rest;

import io.jofka.api.model.GroupOffset;
import io.jofka.api.model.GroupOffsetPage;
import io.jofka.api.model.OffsetReset;
import io.jofka.api.model.OffsetResetResult;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Committed offsets of a group. */
@Singleton
@Path("/groups/{group}/offsets")
@Produces(MediaType.APPLICATION_JSON)
public final class GroupOffsetsResource {
    private final GroupOffsets offsets;
    private final OffsetResets resets;

    @Inject
    GroupOffsetsResource(Platform platform, GroupCalls groups) {
        this.offsets = new GroupOffsets(groups, new GroupViews(platform.images()), platform.images());
        this.resets = new OffsetResets(
                groups, platform.images(), platform.partitions().offsets(), platform.clock());
    }

    @GET
    public GroupOffsetPage list(
            @PathParam("group") String group,
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        return offsets.page(group, paging);
    }

    @PATCH
    @Consumes(MediaType.APPLICATION_JSON)
    public OffsetResetResult reset(
            @PathParam("group") String group,
            OffsetReset reset,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        if (group.length() > GroupCalls.MAX_NAME) {
            throw ProblemException.parameter(
                    "group", "A group name must have at most " + GroupCalls.MAX_NAME + " characters.");
        }
        return new OffsetResetResult(resets.reset(group, reset, dryRun), dryRun);
    }

    @DELETE
    public Response delete(
            @PathParam("group") String group,
            @QueryParam("topics") @Nullable String topicList,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        Set<String> topics = Optional.ofNullable(topicList)
                .map(names -> Arrays.stream(names.split(",", -1)).collect(Collectors.toSet()))
                .orElse(Set.of());
        List<GroupOffset> deleted = offsets.delete(group, topics, dryRun);
        return dryRun
                ? Response.ok(GroupOffsets.first(deleted)).build()
                : Response.noContent().build();
    }
}
