package io.jofka.node.queues.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.DeadRecords;
import io.jofka.api.model.JobStatus;
import io.jofka.api.model.Push;
import io.jofka.api.model.PushAttempt;
import io.jofka.api.model.PushAttemptList;
import io.jofka.api.model.PushSpec;
import io.jofka.api.model.QueueInfo;
import io.jofka.api.model.QueuePage;
import io.jofka.api.model.QueueReset;
import io.jofka.api.model.QueueSpec;
import io.jofka.api.model.RecordAddress;
import io.jofka.api.model.RecordCount;
import io.jofka.api.model.ScheduleInfo;
import io.jofka.api.model.ScheduleList;
import io.jofka.api.model.SchedulePatch;
import io.jofka.api.model.ScheduleSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueuePositions;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Describe;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.queues.push.Destinations;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates, describes and administers queues. */
@Singleton
@Path("/queues")
@Produces(MediaType.APPLICATION_JSON)
public final class QueuesResource {
    private static final int MAX_LISTED = 1_000;
    private static final int MAX_OFFSETS = 10_000;

    private final Platform platform;
    private final QueueAdmin admin;
    private final QueueCoordination queues;
    private final QueueViews views;
    private final PushChanges pushes;

    @Inject
    QueuesResource(Platform platform, QueueAdmin admin, Destinations destinations) {
        this.platform = platform;
        this.admin = admin;
        this.queues = admin.queues();
        this.views = new QueueViews(platform, queues);
        this.pushes = new PushChanges(platform, admin, destinations);
    }

    @GET
    public QueuePage list(
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken,
            @QueryParam("namePrefix") @DefaultValue("") String prefix,
            @QueryParam("complete") @DefaultValue("false") boolean complete) {
        Paging paging = Paging.of(limit, pageToken);
        CallerAccess access = CallerAccess.current();
        access.requireLoginForList(AclOperation.DESCRIBE, ResourceType.GROUP);
        Paging.Slice<QueueRef> slice = paging.byText(
                queues.catalog().all().stream()
                        .filter(queue -> queue.name().startsWith(prefix)
                                && access.includeInList(ResourceType.GROUP, queue.name(), complete))
                        .toList(),
                QueueRef::name);
        List<QueueInfo> items = queues.describeAll(
                slice.items(), (queue, known) -> views.of(queue, known, null, QueueResets.Skipped.NONE));
        return new QueuePage(items, slice.nextPageToken().orElse(null), slice.total());
    }

    @GET
    @Path("/{queue}")
    public QueueInfo get(@PathParam("queue") String name) {
        return views.describe(queues.catalog().get(name));
    }

    @PUT
    @Path("/{queue}")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response put(
            @PathParam("queue") String name,
            QueueSpec spec,
            @QueryParam("force") @DefaultValue("false") boolean force) {
        Optional<QueueRef> before = queues.catalog().find(name);
        QueueInfo queue = views.describe(new QueueChanges(platform, admin).put(name, before, spec, force));
        return Response.status(before.isEmpty() ? Response.Status.CREATED : Response.Status.OK)
                .entity(queue)
                .build();
    }

    @DELETE
    @Path("/{queue}")
    public Response delete(@PathParam("queue") String name) {
        var _ = valueOrThrow(
                admin.delete(name, List.copyOf(queues.catalog().ownConfigs(name).keySet()))
                        .join());
        return Response.noContent().build();
    }

    @POST
    @Path("/{queue}/redrive")
    @Consumes(MediaType.APPLICATION_JSON)
    public RecordCount redrive(
            @PathParam("queue") String name,
            DeadRecords dead,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @Context HttpHeaders headers) {
        if (headers.getHeaderString("Idempotency-Key") != null
                && ("done".equals(dead.state()) || Boolean.TRUE.equals(dead.resend()))) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "A replay takes no Idempotency-Key. It can be repeated safely if finishedBefore is in the past.");
        }
        return change("redriveRecords", name, dead, false, dryRun);
    }

    @POST
    @Path("/{queue}/discard")
    @Consumes(MediaType.APPLICATION_JSON)
    public RecordCount discard(
            @PathParam("queue") String name,
            DeadRecords dead,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun) {
        return change("discardRecords", name, dead, true, dryRun);
    }

    private RecordCount change(String operation, String name, DeadRecords dead, boolean discards, boolean dryRun) {
        QueueRef queue = QueueAccess.readable(queues.catalog(), name);
        List<Offset> named = offsets(queue, "records", BodyFields.list("records", dead.records(), MAX_LISTED));
        JobQuery query = new JobQuery(new JobControl(platform, admin, queue), dead, discards);
        Supplier<RecordCount> change = query.translate(named, dryRun);
        String verb = query.verb().name().toLowerCase(Locale.ROOT).replace('_', '-');
        String details = "verb=%s state=%s byKey=%s records=%s"
                .formatted(verb, Objects.requireNonNullElse(dead.state(), "-"), dead.key() != null, named.size());
        return dryRun ? change.get().withVerb(verb) : admin.runAudited(operation, name, details, change);
    }

    @GET
    @Path("/{queue}/jobs/{topic}/{partition}/{offset}")
    public JobStatus job(
            @PathParam("queue") String name,
            @PathParam("topic") String topic,
            @PathParam("partition") String partition,
            @PathParam("offset") String offset) {
        QueueRef queue = QueueAccess.readable(queues.catalog(), name);
        if (!partition.matches("\\d{1,9}")
                || !offset.matches("\\d{1,18}")
                || !queue.topics().contains(topic)) {
            throw new ProblemException(Fault.NOT_FOUND, "The queue has no such topic, partition and offset.");
        }
        TopicPartition at =
                new TopicPartition(TopicLookup.find(platform.images(), topic).id(), Integer.parseInt(partition));
        return new JobControl(platform, admin, queue).lookUp(Ids.offset(at, Long.parseLong(offset)));
    }

    private List<Offset> offsets(QueueRef queue, String member, List<RecordAddress> given) {
        List<Offset> offsets = new ArrayList<>();
        for (RecordAddress record : given) {
            String at = "/" + member + "/" + offsets.size();
            TopicImage topic = platform.images()
                    .current()
                    .topic(record.topic())
                    .filter(found -> queue.topics().contains(found.name())
                            && record.partition() >= 0
                            && record.partition() < found.partitions().size())
                    .orElseThrow(() -> BodyFields.invalid(at, "The queue has no such partition."));
            if (record.offset() < 0) {
                throw BodyFields.invalid(at + "/offset", "An offset must not be negative.");
            }
            offsets.add(Ids.offset(new TopicPartition(topic.id(), record.partition()), record.offset()));
        }
        return offsets;
    }

    @POST
    @Path("/{queue}/reset")
    @Consumes(MediaType.APPLICATION_JSON)
    public QueueInfo reset(@PathParam("queue") String name, QueueReset reset) {
        QueueRef queue = QueueAccess.readable(queues.catalog(), name);
        String to = reset.to();
        if ((to == null) == (reset.offsets() == null)) {
            throw BodyFields.invalid("", "Give either 'to' or a list of offsets.");
        }
        boolean isForced = Boolean.TRUE.equals(reset.force());
        if (isForced && to != null) {
            throw BodyFields.invalid("/force", "'force' needs a list of offsets.");
        }
        admin.catchUp();
        Map<TopicPartition, OffsetSpec> specs = new LinkedHashMap<>();
        offsets(queue, "offsets", BodyFields.list("offsets", reset.offsets(), MAX_OFFSETS))
                .forEach(given -> specs.put(Ids.of(given.getPartition()), new OffsetSpec.At(given.getOffset())));
        JobControl jobs = new JobControl(platform, admin, queue);
        QueueResets resets =
                new QueueResets(jobs, new QueuePositions(queues, queue), Boolean.TRUE.equals(reset.includeCancelled()));
        Function<List<Seek.To>, QueueResets.Skipped> move = isForced ? resets::force : resets::move;
        if (to != null) {
            OffsetSpec spec = OffsetSpec.parse(to, platform.clock().wallMs())
                    .filter(parsed -> !(parsed instanceof OffsetSpec.At))
                    .orElseThrow(() -> BodyFields.invalid(
                            "/to", "'to' must be earliest, latest or a time such as 2026-01-01T00:00:00Z or -1h."));
            move = spec instanceof OffsetSpec.AtTime ? resets::rewind : to.equals("latest") ? resets::skip : move;
            jobs.records().partitions().forEach(partition -> specs.put(partition, spec));
        }
        List<Seek.To> targets = specs.entrySet().stream()
                .map(one -> admin.seekTo(one.getKey(), admin.offset(name, one.getKey(), one.getValue())))
                .toList();
        Function<List<Seek.To>, QueueResets.Skipped> chosen = move;
        return views.describe(
                queue,
                admin.runAudited("resetQueue", name, "partitions=" + targets.size(), () -> chosen.apply(targets)));
    }

    @PUT
    @Path("/{queue}/push")
    @Consumes(MediaType.APPLICATION_JSON)
    public Push setPush(@PathParam("queue") String name, PushSpec spec) {
        QueueRef queue = QueueAccess.readable(queues.catalog(), name);
        CallerAccess.current().require(AclOperation.READ, ResourceType.GROUP, name);
        return pushes.put(queue, spec);
    }

    @DELETE
    @Path("/{queue}/push")
    public Response deletePush(@PathParam("queue") String name) {
        pushes.delete(queues.catalog().get(name));
        return Response.noContent().build();
    }

    @GET
    @Path("/{queue}/push/attempts")
    public PushAttemptList attempts(@PathParam("queue") String name) {
        QueueRef queue = QueueAccess.readable(queues.catalog(), name);
        PushChanges.requirePush(queue);
        Reply reply =
                queues.ask(queue.request().setDescribe(Describe.newBuilder().setAttempts(true)));
        return new PushAttemptList(reply.getDescription().getPush().getAttemptsList().stream()
                .map(views::attempt)
                .toList());
    }

    @POST
    @Path("/{queue}/push/test")
    public PushAttempt testPush(@PathParam("queue") String name) {
        return views.attempt(pushes.test(queues.catalog().get(name)));
    }

    @GET
    @Path("/{queue}/schedules")
    public ScheduleList schedules(
            @PathParam("queue") String name, @QueryParam("pageToken") @Nullable String pageToken) {
        return new ScheduleChanges(platform, admin).list(QueueAccess.readable(queues.catalog(), name), pageToken);
    }

    @PUT
    @Path("/{queue}/schedules/{schedule}")
    @Consumes(MediaType.APPLICATION_JSON)
    public ScheduleInfo setSchedule(
            @PathParam("queue") String name, @PathParam("schedule") String schedule, ScheduleSpec spec) {
        return new ScheduleChanges(platform, admin).put(queues.catalog().get(name), schedule, spec);
    }

    @PATCH
    @Path("/{queue}/schedules/{schedule}")
    @Consumes(MediaType.APPLICATION_JSON)
    public ScheduleInfo updateSchedule(
            @PathParam("queue") String name, @PathParam("schedule") String schedule, SchedulePatch patch) {
        return new ScheduleChanges(platform, admin).patch(queues.catalog().get(name), schedule, patch);
    }

    @DELETE
    @Path("/{queue}/schedules/{schedule}")
    public Response deleteSchedule(@PathParam("queue") String name, @PathParam("schedule") String schedule) {
        new ScheduleChanges(platform, admin).delete(queues.catalog().get(name), schedule);
        return Response.noContent().build();
    }
}
