package io.jofka.node.admin.rest;

import io.jofka.api.model.Reassignment;
import io.jofka.api.model.ReassignmentPage;
import io.jofka.api.model.ReassignmentSpec;
import io.jofka.api.model.ReplicaMove;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClusterAdmin.Move;
import io.jofka.node.controller.ClusterAdmin.PartitionRef;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.Paging;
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
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Replica moves between nodes. Moves in progress are part of the metadata, so every node can show and change them. */
@Singleton
@Path("/reassignments")
@Produces(MediaType.APPLICATION_JSON)
public final class ReassignmentsResource {
    private static final String ADDRESS = "/api/v1/reassignments";

    private final Platform platform;
    private final TopicViews views;
    private final MetadataChanges changes = new MetadataChanges();
    private final ReplicaMoves moves;

    @Inject
    ReassignmentsResource(Platform platform) {
        this.platform = platform;
        this.views = new TopicViews(platform);
        this.moves = new ReplicaMoves(platform, changes);
    }

    private record Moving(TopicImage topic, PartitionImage partition) {
        /** Sorts by topic name, then partition number. Numbers have at most ten digits. */
        String key() {
            return topic.name() + "/" + "%010d".formatted(partition.partition());
        }

        TopicPartition id() {
            return new TopicPartition(topic.id(), partition.partition());
        }
    }

    @GET
    public ReassignmentPage list(
            @QueryParam("limit") @DefaultValue("100") int limit, @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        List<Moving> all = new ArrayList<>();
        ClusterImage image = platform.images().current();
        for (TopicImage topic : image.topics()) {
            topic.partitions().stream()
                    .filter(PartitionImage::isMoving)
                    .forEach(partition -> all.add(new Moving(topic, partition)));
        }
        Paging.Slice<Moving> slice = paging.byText(all, Moving::key);
        List<Optional<LeaderDescription>> led = platform.partitions()
                .replicas()
                .describeLeaders(slice.items().stream().map(Moving::id).toList());
        List<Reassignment> items = new ArrayList<>();
        for (int i = 0; i < slice.items().size(); i++) {
            items.add(view(slice.items().get(i), led.get(i)));
        }
        return new ReassignmentPage(items, slice.nextPageToken().orElse(null), slice.total(), throttle(image));
    }

    private static Reassignment view(Moving moving, Optional<LeaderDescription> led) {
        PartitionImage partition = moving.partition();
        List<Integer> target = new ArrayList<>(partition.replicas());
        target.removeAll(partition.removing());
        List<io.jofka.api.model.Replica> progress = led.map(l -> partition.adding().stream()
                        .map(node -> TopicViews.replica(partition, node, partition.leader(), l))
                        .toList())
                .orElse(null);
        Long remaining = progress == null ? null : remaining(progress, led.get());
        return new Reassignment(
                moving.topic().name(),
                partition.partition(),
                target,
                partition.adding(),
                partition.removing(),
                progress,
                remaining,
                remaining == null ? null : bytes(remaining, led.get()));
    }

    /** Total number of records that the new replicas still have to copy. A replica with unknown lag counts as empty. */
    private static long remaining(List<io.jofka.api.model.Replica> progress, LeaderDescription led) {
        long all = led.offsets().logEndOffset() - led.offsets().logStartOffset();
        long remaining = 0;
        for (io.jofka.api.model.Replica replica : progress) {
            Long lag = replica.lagRecords();
            remaining += lag == null ? all : Math.min(all, lag);
        }
        return remaining;
    }

    private static long bytes(long records, LeaderDescription led) {
        long all = led.offsets().logEndOffset() - led.offsets().logStartOffset();
        return all <= 0 ? 0 : (long) ((double) led.sizeBytes() * records / all);
    }

    private static @Nullable Long throttle(ClusterImage image) {
        String rate = image.nodeConfigs("").get(NodeConfigKeys.FOLLOWER_THROTTLE_RATE);
        return rate == null ? null : Long.valueOf(rate);
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response create(
            ReassignmentSpec spec,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        List<ReplicaMove> planned = moves.planned(spec);
        List<Reassignment> plan = planned.stream().map(this::plan).toList();
        moves.check(planned, timeoutMs);
        if (dryRun) {
            Long rate = spec.throttleBytesPerSecond();
            Long now = throttle(platform.images().current());
            return Response.ok(
                            new ReassignmentPage(plan, null, plan.size(), rate == null ? now : nullIfUnlimited(rate)))
                    .build();
        }
        long index = moves.begin(planned, spec, timeoutMs);
        return Response.status(Response.Status.ACCEPTED)
                .header(HttpHeaders.LOCATION, ADDRESS)
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index)
                .entity(new ReassignmentPage(
                        plan, null, plan.size(), throttle(platform.images().current())))
                .build();
    }

    private static @Nullable Long nullIfUnlimited(long rate) {
        return rate == 0 ? null : rate;
    }

    /** The effect of a move, compared with the current replicas. */
    private Reassignment plan(ReplicaMove move) {
        List<Integer> now = platform.images()
                .current()
                .topic(move.topic())
                .flatMap(topic -> topic.partition(move.partition()))
                .map(ReassignmentsResource::originalReplicas)
                .orElse(List.of());
        List<Integer> adding = new ArrayList<>(move.replicas());
        adding.removeAll(now);
        List<Integer> removing = new ArrayList<>(now);
        removing.removeAll(move.replicas());
        return new Reassignment(move.topic(), move.partition(), move.replicas(), adding, removing, null, null, null);
    }

    private static List<Integer> originalReplicas(PartitionImage partition) {
        List<Integer> settled = new ArrayList<>(partition.replicas());
        settled.removeAll(partition.adding());
        return settled;
    }

    @DELETE
    @Path("/{topic}/{partition}")
    public Response cancel(
            @PathParam("topic") String name,
            @PathParam("partition") String partition,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        TopicImage topic = views.find(name);
        int number = views.find(topic, partition).partition();
        Move cancelled = new Move(new PartitionRef(topic.name(), number), Optional.empty());
        long index = changes.await(
                        platform.metadata().cluster().moveReplicas(List.of(cancelled), false, timeoutMs), timeoutMs, "")
                .index();
        return Response.noContent()
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index)
                .build();
    }
}
