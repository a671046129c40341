package io.jofka.node.groups.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Group;
import io.jofka.api.model.GroupFigures;
import io.jofka.api.model.GroupLag;
import io.jofka.api.model.GroupPage;
import io.jofka.api.model.LagHistory;
import io.jofka.api.model.Member;
import io.jofka.api.model.MemberPage;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.rest.ApiNames;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ClusterMetrics;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Groups of all protocols and their members. REST members join, poll and leave on the data path. */
@Singleton
@Path("/groups")
@Produces(MediaType.APPLICATION_JSON)
public final class GroupsResource {

    private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Clock clock;
    private final GroupCalls groups;
    private final GroupViews views;
    private final GroupOffsets offsets;
    private final GroupLags lags;
    private final ClusterMetrics metrics;

    @Inject
    GroupsResource(Platform platform, GroupCalls groups) {
        this.clock = platform.clock();
        this.groups = groups;
        this.views = new GroupViews(platform.images());
        this.offsets = new GroupOffsets(groups, views, platform.images());
        this.lags = new GroupLags(platform, groups, offsets);
        this.metrics = platform.stats();
    }

    @GET
    public GroupPage list(
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken,
            @QueryParam("namePrefix") @DefaultValue("") String prefix,
            @QueryParam("nameContains") @DefaultValue("") String part,
            @QueryParam("complete") @DefaultValue("false") boolean complete,
            @QueryParam("state") @DefaultValue("") String state,
            @BeanParam WantedFigures wanted) {
        Paging paging = Paging.of(limit, pageToken);
        ListGroups request = new ListGroups(states(state), Set.of());
        CallerAccess access = CallerAccess.current();
        access.requireLoginForList(AclOperation.DESCRIBE, ResourceType.GROUP);
        List<Listed> all = groups.list(request).stream()
                // Kafka clients can commit with an empty group id, which no path can name
                .filter(group -> !group.group().isEmpty())
                .filter(group ->
                        group.group().startsWith(prefix) && group.group().contains(part))
                .filter(group -> access.includeInList(ResourceType.GROUP, group.group(), complete))
                .sorted(Comparator.comparing(Listed::group))
                .toList();
        Paging.Slice<Listed> slice = paging.byText(all, Listed::group);
        long deadlineNanos = clock.nanos() + MAX_LAG_NANOS;
        Function<String, @Nullable GroupFigures> figures =
                name -> wanted.lag ? currentFigures(name, deadlineNanos) : wanted.figures ? metrics.group(name) : null;
        return new GroupPage(
                described(slice.items(), figures), slice.nextPageToken().orElse(null), slice.total());
    }

    /** The parameters that add figures to a list. */
    public static final class WantedFigures {
        @QueryParam("figures")
        @DefaultValue("false")
        boolean figures;

        @QueryParam("lag")
        @DefaultValue("false")
        boolean lag;
    }

    /** A group with an unavailable partition, or for which there is no time left, has no lag in seconds. */
    private GroupFigures currentFigures(String name, long deadlineNanos) {
        GroupFigures measured = metrics.group(name);
        try {
            GroupLag lag = clock.nanos() - deadlineNanos < 0 ? lags.of(name) : null;
            return lag == null || lag.unavailablePartitions() != null
                    ? measured
                    : new GroupFigures(lag.lagRecords(), measured.lagChange(), lag.lagSeconds());
        } catch (ProblemException deletedOrUnavailable) {
            return measured;
        }
    }

    private static Set<GroupState> states(String words) {
        Set<GroupState> states = EnumSet.noneOf(GroupState.class);
        for (String word : words.isEmpty() ? new String[0] : words.split(",", -1)) {
            states.add(EnumSet.allOf(GroupState.class).stream()
                    .filter(state -> ApiNames.of(state).equals(word))
                    .findFirst()
                    .orElseThrow(() -> ProblemException.parameter(
                            "state",
                            "'state' must be empty, preparingRebalance, completingRebalance, reconciling, stable"
                                    + " or notReady.")));
        }
        return states;
    }

    /** Adds the member count to each group, requested from all coordinators in parallel. */
    private List<Group> described(List<Listed> listed, Function<String, @Nullable GroupFigures> figures) {
        List<CompletableFuture<Outcome<Description>>> pending = listed.stream()
                .map(group -> groups.sendAsync(new DescribeGroup(group.group()), 0))
                .toList();
        List<Group> described = new ArrayList<>();
        for (int i = 0; i < pending.size(); i++) {
            Optional<Description> description =
                    GroupCalls.await(pending.get(i), 0) instanceof Outcome.Ok<Description>(Description group)
                            ? Optional.of(group)
                            : Optional.empty();
            Listed group = listed.get(i);
            described.add(GroupViews.group(
                    group, description, groups.coordinator(group.group()), figures.apply(group.group())));
        }
        return described;
    }

    @GET
    @Path("/{group}")
    public Group get(@PathParam("group") String name) {
        Description group = groups.ask(new DescribeGroup(name));
        return GroupViews.group(group, groups.coordinator(name), null);
    }

    @DELETE
    @Path("/{group}")
    public Response delete(
            @PathParam("group") String name, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        if (dryRun) {
            int members = groups.ask(new DescribeGroup(name)).members().size();
            if (members > 0) {
                throw new ProblemException(Fault.NON_EMPTY_GROUP, "The group has " + members + " members.");
            }
            return Response.ok(GroupOffsets.first(offsets.committed(name))).build();
        }
        var _ = groups.ask(new DeleteGroup(name));
        return Response.noContent().build();
    }

    @GET
    @Path("/{group}/lag")
    public GroupLag lag(@PathParam("group") String name) {
        return lags.of(name);
    }

    @GET
    @Path("/{group}/lag/history")
    public LagHistory lagHistory(@PathParam("group") String name) {
        Description group = groups.ask(new DescribeGroup(name));
        return new LagHistory(group.group(), metrics.lags(name));
    }

    @GET
    @Path("/{group}/members")
    public MemberPage members(
            @PathParam("group") String name,
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        List<MemberDescription> all = groups.ask(new DescribeGroup(name)).members().stream()
                .sorted(Comparator.comparing(MemberDescription::member))
                .toList();
        Paging.Slice<MemberDescription> slice = paging.byText(all, MemberDescription::member);
        return new MemberPage(slice.map(views::member), slice.nextPageToken().orElse(null), slice.total());
    }

    @GET
    @Path("/{group}/members/{member}")
    public Member member(@PathParam("group") String name, @PathParam("member") String member) {
        return groups.ask(new DescribeGroup(name)).members().stream()
                .filter(candidate -> candidate.member().equals(member))
                .findFirst()
                .map(views::member)
                .orElseThrow(() -> new ProblemException(
                        Fault.UNKNOWN_MEMBER_ID,
                        "Group '" + name + "' has no member '" + Parameters.abbreviate(member) + "'."));
    }
}
