package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.MetadataLevel;
import io.jofka.api.model.MetadataRecordPage;
import io.jofka.api.model.RaftSnapshot;
import io.jofka.api.model.RaftSnapshotPage;
import io.jofka.api.model.RaftStatus;
import io.jofka.api.model.RaftVoter;
import io.jofka.api.model.TransferSpec;
import io.jofka.node.controller.MetadataHistory;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The metadata quorum and its snapshots. */
@Singleton
@Path("/raft")
@Produces(MediaType.APPLICATION_JSON)
public final class RaftResource {
    /** Maximum time to wait for a snapshot to be written. */
    private static final int SNAPSHOT_TIMEOUT_MS = 60_000;

    /** The request to the leader takes at most 4 s. */
    private static final int QUORUM_TIMEOUT_MS = 8_000;

    /** The previous voter change must be committed first. */
    private static final int VOTER_TIMEOUT_MS = 15_000;

    private static final int MAX_TYPES = 32;
    private static final int MAX_TYPE_LENGTH = 32;

    private final Platform platform;
    private final MetadataChanges changes = new MetadataChanges();

    @Inject
    RaftResource(Platform platform) {
        this.platform = platform;
    }

    @GET
    public RaftStatus get() {
        return view();
    }

    /** This node's own status, with voter details that only the leader has. */
    private RaftStatus view() {
        QuorumAdmin.Status status = platform.metadata().quorum().status();
        QuorumAdmin.Quorum quorum = changes.join(platform.metadata().quorum().quorum(), QUORUM_TIMEOUT_MS);
        return new RaftStatus(
                status.nodeId(),
                status.quorum().term(),
                status.quorum().leader() < 0 ? null : status.quorum().leader(),
                status.role(),
                status.logEndOffset(),
                status.quorum().committedOffset(),
                status.appliedIndex(),
                quorum.voters().stream().map(RaftResource::voter).toList(),
                quorum.observers().stream().map(RaftResource::voter).toList(),
                status.snapshot().map(RaftResource::snapshot).orElse(null));
    }

    @POST
    @Path("/transfer-leadership")
    @Consumes(MediaType.APPLICATION_JSON)
    public RaftStatus transfer(TransferSpec spec, @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        if (spec.node() < 0) {
            throw BodyFields.invalid("/node", "'node' must be the id of a voter, not " + spec.node() + ".");
        }
        return result(changes.join(platform.metadata().quorum().transfer(spec.node(), timeoutMs), timeoutMs));
    }

    private RaftStatus result(QuorumAdmin.ChangeResult outcome) {
        return switch (outcome) {
            case QuorumAdmin.ChangeResult.Done _ -> view();
            case QuorumAdmin.ChangeResult.Rejected(Fault fault, String detail, String pointer) -> {
                Problem problem = Problem.of(fault, detail);
                throw new ProblemException(pointer.isEmpty() ? problem : problem.at(pointer));
            }
        };
    }

    @POST
    @Path("/finish-upgrade")
    public Response finishUpgrade(@QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        MetadataChanges.Done<Integer> done =
                changes.await(platform.metadata().cluster().finishUpgrade(timeoutMs), timeoutMs, "");
        return Response.ok(new MetadataLevel(done.value()))
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), done.index())
                .build();
    }

    @POST
    @Path("/voters/{node}")
    public RaftStatus addVoter(
            @PathParam("node") String id, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        return setVoter(id, true, dryRun);
    }

    @DELETE
    @Path("/voters/{node}")
    public RaftStatus removeVoter(
            @PathParam("node") String id, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        return setVoter(id, false, dryRun);
    }

    private RaftStatus setVoter(String id, boolean votes, boolean dryRun) {
        int node = Math.toIntExact(Parameters.integer("node", id, 0, Integer.MAX_VALUE));
        return result(changes.join(platform.metadata().quorum().setVoter(node, votes, dryRun), VOTER_TIMEOUT_MS));
    }

    @GET
    @Path("/log")
    public MetadataRecordPage log(
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("from") @Nullable Long fromIndex,
            @QueryParam("type") @Nullable String typeList) {
        OptionalLong from = fromIndex == null ? OptionalLong.empty() : OptionalLong.of(fromIndex);
        List<String> types = Optional.ofNullable(typeList)
                .map(names -> Arrays.asList(names.split(",", -1)))
                .orElse(List.of());
        if (types.size() > MAX_TYPES || types.stream().anyMatch(type -> type.length() > MAX_TYPE_LENGTH)) {
            throw ProblemException.parameter(
                    "type",
                    "'type' can list at most " + MAX_TYPES + " names of at most " + MAX_TYPE_LENGTH + " characters.");
        }
        MetadataHistory.Page page = platform.metadata()
                .history()
                .read(from, limit, entry -> types.isEmpty() || types.contains(MetadataRecordViews.type(entry)));
        return new MetadataRecordPage(
                page.entries().stream().map(MetadataRecordViews::of).toList(),
                page.firstIndex(),
                page.endIndex(),
                page.next().isPresent() ? page.next().getAsLong() : null);
    }

    @GET
    @Path("/snapshots")
    public RaftSnapshotPage snapshots() {
        List<RaftSnapshot> all = platform.metadata().quorum().snapshots().stream()
                .map(RaftResource::snapshot)
                .toList();
        return new RaftSnapshotPage(all, all.size());
    }

    @POST
    @Path("/snapshots")
    public Response createSnapshot() {
        long index = changes.join(platform.metadata().quorum().snapshot(), SNAPSHOT_TIMEOUT_MS);
        QuorumAdmin.Status status = platform.metadata().quorum().status();
        RaftSnapshot written = status.snapshot()
                .map(RaftResource::snapshot)
                .orElseGet(() -> new RaftSnapshot(index, status.quorum().term(), 0, "", null));
        return Response.status(Response.Status.CREATED)
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index)
                .entity(written)
                .build();
    }

    private static RaftVoter voter(QuorumAdmin.Voter voter) {
        return new RaftVoter(
                voter.nodeId(),
                voter.directoryId(),
                TopicViews.nullIfUnknown(voter.logEndOffset()),
                TopicViews.nullIfUnknown(voter.lagRecords()),
                TopicViews.nullIfUnknown(voter.lastFetchMsAgo()),
                TopicViews.nullIfUnknown(voter.lastCaughtUpMsAgo()));
    }

    private static RaftSnapshot snapshot(QuorumAdmin.Snapshot snapshot) {
        return new RaftSnapshot(
                snapshot.index(),
                snapshot.term(),
                snapshot.sizeBytes(),
                snapshot.store(),
                snapshot.takenAtMs() < 0 ? null : Instant.ofEpochMilli(snapshot.takenAtMs()));
    }
}
