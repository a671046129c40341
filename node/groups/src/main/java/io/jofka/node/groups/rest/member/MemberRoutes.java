package io.jofka.node.groups.rest.member;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.model.TopicPartitions;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.groups.rest.member.MemberPoll.Poll;
import io.jofka.node.records.read.MultiPartitionReader;
import io.jofka.node.records.read.MultiPartitionReader.Unavailable;
import io.jofka.node.records.read.OffsetAt;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.TopicPage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TrustedProxies;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.exchange.Admission;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles requests to a group member's addresses. Each method answers the request or throws a problem. Thread-safe. */
public final class MemberRoutes {
    private static final int MAX_BODY_BYTES = 256 << 10;
    static final int JOIN_MS = 3_000;
    private static final String CURSOR_NEEDED =
            "Send the cursor of the last response. A PUT of the member returns the first one.";
    private static final HeaderName LAST_EVENT_ID = HeaderNames.create("Last-Event-ID");

    private final MetadataImages images;
    private final DataLimits limits;
    private final Admission admission;
    private final ResponseSender responses;
    private final MemberCalls calls;
    private final MemberCommits commits;
    private final MemberSeeks seeks;
    private final MemberWriter writer;
    private final MemberPoll polls;
    private final MemberTail tails;

    public MemberRoutes(
            DataContext context, MetadataImages images, FetchService log, OffsetService offsets, GroupCalls groups) {
        this.images = images;
        this.limits = context.limits();
        this.admission = context.admission();
        this.responses = context.responses();
        this.calls = new MemberCalls(groups, images, new StartPositions(images, offsets), context.clock());
        this.commits = new MemberCommits(calls, images);
        this.seeks = new MemberSeeks(images, offsets);
        this.writer = new MemberWriter(images);
        MemberReader reader = new MemberReader(
                MultiPartitionReader.of(context, log), calls, new InterruptibleFetch(log), context.clock());
        this.polls = new MemberPoll(context, calls, commits, reader, writer);
        this.tails = new MemberTail(context, calls, reader, writer);
    }

    public void join(ServerRequest request, ServerResponse response, MemberId memberId) {
        Parameters parameters = Parameters.of(request);
        int waitMs = parameters.integer("waitMs", 0, ReadOptions.MAX_WAIT_MS, JOIN_MS);
        Subscription subscription = body(request, JoinBody.class).subscription();
        subscription
                .topics()
                .forEach(topic -> CallerAccess.current().require(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        Client client = Client.rest(TrustedProxies.clientAddress(request));
        admission.reads(waitMs).admit(() -> {
            MemberSession session = calls.join(memberId, subscription, client);
            if (session.assigned().isEmpty()
                    && waitMs > 0
                    && !calls.target(memberId).isEmpty()) {
                calls.awaitFirstAssignment(session, waitMs);
            }
            membership(request, response, session, calls.initializePositions(session));
        });
    }

    public void leave(ServerRequest request, ServerResponse response, MemberId memberId) {
        Parameters.of(request);
        if (!calls.leave(memberId)) {
            throw MemberCalls.unknown(memberId);
        }
        response.status(Status.NO_CONTENT_204).send();
    }

    public void poll(ServerRequest request, ServerResponse response, MemberId memberId) {
        Parameters.of(request);
        PollBody body = body(request, PollBody.class);
        Poll poll = new Poll(
                body.isAck(),
                offsets(body.offsets()),
                body.options().options(limits),
                body.options().recordFormat());
        MemberSession session = session(memberId, body.cursor());
        admission.reads(poll.options().waitMs()).admit(() -> polls.serve(request, response, session, poll));
    }

    public void heartbeat(ServerRequest request, ServerResponse response, MemberId memberId) {
        Parameters.of(request);
        HeartbeatBody body = body(request, HeartbeatBody.class);
        int waitMs = BodyFields.integer("waitMs", body.waitMs(), 0, ReadOptions.MAX_WAIT_MS, 0);
        MemberSession session = session(memberId, body.cursor());
        BodyFields.list("released", body.released(), limits.maxFetchPositions()).forEach(session::release);
        admission.reads(waitMs).admit(() -> {
            List<Unavailable> withoutPosition = Boolean.TRUE.equals(body.settled())
                    ? calls.syncAssignment(session)
                    : calls.keepAlive(session, waitMs);
            membership(request, response, session, withoutPosition, Boolean.TRUE.equals(body.positions()));
        });
    }

    public void commit(ServerRequest request, ServerResponse response, MemberId memberId) {
        Parameters.of(request);
        CommitBody body = body(request, CommitBody.class);
        List<OffsetAt> offsets = offsets(body.offsets());
        MemberSession session = session(memberId, body.cursor());
        admission.requests().admit(() -> {
            List<NewOffset> sent;
            if (offsets.isEmpty()) {
                sent = session.uncommitted();
                calls.commit(session);
            } else {
                sent = commits.commit(session, offsets);
            }
            membership(request, response, session, calls.keepAliveAfterCommit(session, sent));
        });
    }

    public void seek(ServerRequest request, ServerResponse response, MemberId memberId) {
        Parameters.of(request);
        SeekBody body = body(request, SeekBody.class);
        OffsetSpec to = body.target(calls.clock().wallMs());
        List<TopicPartitions> partitions = body.checkedPartitions(limits.maxFetchPositions());
        MemberSession session = session(memberId, body.cursor());
        admission.requests().admit(() -> {
            List<Unavailable> withoutPosition = calls.keepAlive(session, 0);
            seeks.seek(session, to, partitions);
            withoutPosition = withoutPosition.stream()
                    .filter(partition ->
                            !session.partitions().contains(partition.position().partition()))
                    .toList();
            membership(request, response, session, withoutPosition);
        });
    }

    public void tail(ServerRequest request, ServerResponse response, MemberId memberId) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.SSE));
        Parameters parameters = Parameters.of(request);
        boolean resumed = request.headers().contains(LAST_EVENT_ID);
        String cursor = resumed
                ? request.headers().get(LAST_EVENT_ID).get()
                : parameters.text("cursor").orElseThrow(() -> ProblemException.parameter("cursor", CURSOR_NEEDED));
        ReadOptions options = ReadOptions.of(parameters, limits);
        RecordFormat format = RecordFormat.of(parameters, true);
        MemberSession session = session(memberId, cursor, resumed ? "" : "?cursor");
        admission.tails().admit(() -> tails.serve(request, response, session, options, format, resumed));
    }

    private <T extends Record> T body(ServerRequest request, Class<T> type) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        MediaTypes.ofBody(request.headers(), List.of(MediaTypes.JSON));
        return RequestBody.json(request, MAX_BODY_BYTES, admission.bodies(), type);
    }

    private List<OffsetAt> offsets(@Nullable List<OffsetAt> given) {
        return OffsetAt.list("offsets", given, limits.maxFetchPositions());
    }

    /** @param cursor as sent in a body */
    private MemberSession session(MemberId memberId, @Nullable String cursor) {
        if (cursor == null || cursor.isEmpty()) {
            throw BodyFields.invalid("/cursor", CURSOR_NEEDED);
        }
        return session(memberId, cursor, "/cursor");
    }

    private MemberSession session(MemberId memberId, String cursor, String pointer) {
        return MemberSession.of(memberId, MemberCursor.decode(cursor, memberId, pointer), images.current());
    }

    private void membership(
            ServerRequest request, ServerResponse response, MemberSession session, List<Unavailable> withoutPosition) {
        membership(request, response, session, withoutPosition, false);
    }

    private void membership(
            ServerRequest request,
            ServerResponse response,
            MemberSession session,
            List<Unavailable> withoutPosition,
            boolean withPositions) {
        JsonOut out = new JsonOut(512);
        writer.writeMembership(out.raw('{'), session);
        if (withPositions) {
            writer.positions(out, session);
        }
        TopicPage.writeUnavailable(responses, request, out, withoutPosition, true);
        responses.json(response, out.raw('}'));
    }
}
