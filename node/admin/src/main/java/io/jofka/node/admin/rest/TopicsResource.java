package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.PartitionAssignment;
import io.jofka.api.model.Topic;
import io.jofka.api.model.TopicFigures;
import io.jofka.api.model.TopicPage;
import io.jofka.api.model.TopicPatch;
import io.jofka.api.model.TopicPlan;
import io.jofka.api.model.TopicSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.ConfigText;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Topics: list, create, describe, change and delete. */
@Singleton
@Path("/topics")
@Produces(MediaType.APPLICATION_JSON)
public final class TopicsResource {
    static final String MERGE_PATCH = "application/merge-patch+json";

    /** Tells the lower layers to choose the value. */
    private static final int DEFAULT = -1;

    private final Platform platform;
    private final TopicViews views;
    private final MetadataChanges changes = new MetadataChanges();

    @Inject
    TopicsResource(Platform platform) {
        this.platform = platform;
        this.views = new TopicViews(platform);
    }

    @GET
    public TopicPage list(
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken,
            @QueryParam("namePrefix") @DefaultValue("") String prefix,
            @QueryParam("nameContains") @DefaultValue("") String part,
            @QueryParam("complete") @DefaultValue("false") boolean complete,
            @QueryParam("internal") @Nullable Boolean internal,
            @QueryParam("figures") @DefaultValue("false") boolean withFigures) {
        Paging paging = Paging.of(limit, pageToken);
        ClusterImage image = platform.images().current();
        CallerAccess access = CallerAccess.current();
        access.requireLoginForList(AclOperation.DESCRIBE, ResourceType.TOPIC);
        List<TopicImage> matching = image.topics().stream()
                .filter(t -> t.name().startsWith(prefix) && t.name().contains(part))
                .filter(t -> internal == null || internal == t.internal())
                .filter(t -> access.includeInList(
                        ResourceType.TOPIC, t.name(), complete && !TopicNames.isInternal(t.name())))
                .toList();
        Paging.Slice<TopicImage> slice = paging.byText(matching, TopicImage::name);
        List<Topic> items = slice.map(topic ->
                views.topic(topic, withFigures ? visibleFigures(platform.stats().topic(image, topic)) : null));
        return new TopicPage(items, slice.nextPageToken().orElse(null), slice.total());
    }

    /** Counts a group that the caller may not describe, but does not name it. */
    private static TopicFigures visibleFigures(TopicFigures all) {
        String group = all.lagGroup();
        return group == null || CallerAccess.current().isVisible(AclOperation.DESCRIBE, ResourceType.GROUP, group)
                ? all
                : new TopicFigures(
                        all.sizeBytes(), all.recordsPerSecond(), all.groups(), all.lagRecords(), null, all.records());
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response create(
            TopicSpec spec,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        CallerAccess.current().requireHereOrInCluster(AclOperation.CREATE, ResourceType.TOPIC, spec.name());
        CallerAccess.current().requireQuota(QuotaKey.CONTROLLER_MUTATION_RATE);
        TopicAdmin.TopicSpec wanted = new TopicAdmin.TopicSpec(
                spec.name(),
                orDefault(spec.partitions(), "partitions", Fault.INVALID_PARTITIONS),
                orDefault(spec.replicationFactor(), "replicationFactor", Fault.INVALID_REPLICATION_FACTOR),
                assignment(spec.assignment()),
                spec.configs() == null ? Map.of() : ConfigText.values(spec.configs()));
        MetadataChanges.Done<CreatedTopic> done = changes.await(
                platform.metadata().topics().createTopics(List.of(wanted), dryRun, timeoutMs), timeoutMs, "");
        CreatedTopic created = done.value();
        if (dryRun) {
            return Response.ok(new TopicPlan(
                            created.name(),
                            created.partitions(),
                            created.replicationFactor(),
                            created.configs(),
                            null,
                            null))
                    .build();
        }
        CallerAccess.current().recordUsage(QuotaKey.CONTROLLER_MUTATION_RATE, created.partitions());
        Topic topic = platform.images()
                .current()
                .topic(created.id())
                .map(views::topic)
                .orElseGet(() -> new Topic(
                        created.name(),
                        created.id(),
                        false,
                        created.partitions(),
                        created.replicationFactor(),
                        0,
                        0,
                        created.configs(),
                        done.index(),
                        done.index(),
                        null));
        return Response.status(Response.Status.CREATED)
                .header(HttpHeaders.LOCATION, "/api/v1/topics/" + topic.name())
                .header(HttpHeaders.ETAG, "\"" + topic.changedIndex() + "\"")
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), done.index())
                .entity(topic)
                .build();
    }

    /** Maps an absent member to the internal default of -1. Clients cannot send -1 themselves; they omit the member. */
    private static int orDefault(@Nullable Integer number, String member, Fault fault) {
        if (number == null) {
            return DEFAULT;
        }
        if (number == DEFAULT) {
            throw new ProblemException(Problem.of(
                            fault,
                            "'" + member + "' must be 1 or more, not " + number + "; omit it to use the default.")
                    .at("/" + member));
        }
        return number;
    }

    private static Map<Integer, List<Integer>> assignment(@Nullable List<PartitionAssignment> given) {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        for (PartitionAssignment entry : given == null ? List.<PartitionAssignment>of() : given) {
            if (assignment.put(entry.partition(), entry.replicas()) != null) {
                throw BodyFields.invalid("/assignment", "Partition " + entry.partition() + " is assigned twice.");
            }
        }
        return assignment;
    }

    @GET
    @Path("/{topic}")
    public Response get(@PathParam("topic") String name) {
        return response(views.find(name)).build();
    }

    @PATCH
    @Path("/{topic}")
    @Consumes({MediaType.APPLICATION_JSON, MERGE_PATCH})
    public Response update(
            @PathParam("topic") String name,
            TopicPatch patch,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        CallerAccess access = CallerAccess.current();
        access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
        if (patch.partitions() != null) {
            access.require(AclOperation.ALTER, ResourceType.TOPIC, name);
        }
        if (patch.configs() != null) {
            access.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, name);
        }
        TopicImage topic = views.find(name);
        Optional<Long> expected = TopicVersions.expected(ifMatch, topic);
        TopicChange change = new TopicChange(platform.metadata().topics(), changes, topic, patch, expected, timeoutMs);
        change.check();
        if (dryRun) {
            return response(topic).build();
        }
        long index = change.apply();
        Response.ResponseBuilder response = response(views.find(name));
        if (index >= 0) {
            response.header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index);
        }
        return response.build();
    }

    private Response.ResponseBuilder response(TopicImage topic) {
        return Response.ok(views.topic(topic)).header(HttpHeaders.ETAG, TopicVersions.tag(topic));
    }

    @DELETE
    @Path("/{topic}")
    public Response delete(
            @PathParam("topic") String name,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        TopicImage topic = views.find(name);
        Optional<Long> expected = TopicVersions.expected(ifMatch, topic);
        CallerAccess.current().requireQuota(QuotaKey.CONTROLLER_MUTATION_RATE);
        TopicKey ref = new TopicKey(Optional.of(name), Optional.empty(), expected);
        MetadataChanges.Done<RemovedTopic> done = changes.await(
                platform.metadata().topics().deleteTopics(List.of(ref), dryRun, timeoutMs), timeoutMs, "");
        if (dryRun) {
            return Response.ok(deletionPreview(topic)).build();
        }
        CallerAccess.current()
                .recordUsage(
                        QuotaKey.CONTROLLER_MUTATION_RATE, topic.partitions().size());
        return Response.noContent()
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), done.index())
                .build();
    }

    private TopicPlan deletionPreview(TopicImage topic) {
        long records = 0;
        long bytes = 0;
        for (PartitionImage partition : topic.partitions()) {
            TopicPartition id = new TopicPartition(topic.id(), partition.partition());
            Optional<ReplicaDescriptions.Replica> replica =
                    platform.partitions().replicas().replica(id);
            if (replica.isPresent()) {
                PartitionOffsets offsets = replica.get().offsets();
                records += OffsetGaps.used(
                        platform.images().current(), id, offsets.logStartOffset(), offsets.highWatermark());
                bytes += replica.get().sizeBytes();
            }
        }
        return new TopicPlan(
                topic.name(),
                topic.partitions().size(),
                TopicViews.replicationFactor(topic),
                topic.configs(),
                records,
                bytes);
    }
}
