package io.jofka.node.groups.rest.member;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.records.read.EventWriter;
import io.jofka.node.records.read.LiveTail;
import io.jofka.node.records.read.MultiPartitionReader.Unavailable;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.rest.HeadRequest;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.stream.GuardedStream;
import io.jofka.node.rest.stream.SseEncoder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Serves {@code GET .../records}: the records that a member would poll, as server-sent events. The open stream is the
 * member's heartbeat. It commits only the positions of the {@code cursor} parameter. Thread-safe.
 */
record MemberTail(DataContext context, MemberCalls calls, MemberReader reader, MemberWriter writer) {
    /** Interval at which a stream with a constant flow of records checks its assignment. */
    private static final long BEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a stream keeps revoked partitions whose records its client has not committed. */
    private static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long HANDOVER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** @param isResumed whether the cursor is a {@code Last-Event-ID}, which names what the client has received but may not have processed */
    void serve(
            ServerRequest request,
            ServerResponse response,
            MemberSession session,
            ReadOptions options,
            RecordFormat format,
            boolean isResumed) {
        if (HeadRequest.is(request)) {
            // HEAD returns no records, so nothing is committed.
            SseEncoder.headers(response).send();
            return;
        }
        if (!isResumed) {
            calls.commit(session);
        }
        List<Unavailable> withoutPosition = calls.syncAssignment(session);
        SseEncoder.headers(response);
        try (GuardedStream stream = context.streams().open(request, response)) {
            EventWriter events = new EventWriter(context, stream, session::cursor, format, true);
            events.open();
            try {
                follow(request, session, withoutPosition, options, events, stream);
            } catch (ProblemException rejection) {
                if (!context.streams().isClosed()) {
                    context.responses().writeItemProblem(request, events.event("problem"), rejection.problem());
                    events.close();
                    events.flush();
                }
            }
        }
    }

    private void follow(
            ServerRequest request,
            MemberSession session,
            List<Unavailable> first,
            ReadOptions options,
            EventWriter events,
            GuardedStream stream) {
        int waitMs = (int) context.limits().heartbeat().toMillis();
        long lastBeatNanos = context.clock().nanos();
        List<Unavailable> withoutPosition = first;
        Set<TopicPartition> reported = Set.of();
        assignment(session, events);
        while (isOpen()) {
            var before = session.assigned();
            if (context.clock().nanos() - lastBeatNanos > BEAT_NANOS) {
                withoutPosition = rebalance(session, events);
                lastBeatNanos = context.clock().nanos();
            }
            events.setPositionCount(session.partitions().size());
            MemberReader.Page page = reader.read(
                    session,
                    withoutPosition,
                    LiveTail.pageOptions(options, waitMs),
                    events,
                    () -> rebalance(session, events));
            if (!session.assigned().equals(before)) {
                assignment(session, events);
            }
            page.lags().forEach(events::gap);
            reported = LiveTail.reportUnavailable(
                    context.responses(), request, page.unavailable(), reported, events, true);
            if (!events.endPage(page.records(), page.records())) {
                events.heartbeat();
            }
            if (stream.slowestNanos() > context.limits().slowReader().toNanos()) {
                events.writeLagged("\"reason\":\"slow\"");
                events.flush();
                return;
            }
        }
    }

    /** Takes the current assignment. Revoked partitions are released when the client has committed their records, or its time is up. */
    private List<Unavailable> rebalance(MemberSession session, EventWriter events) {
        List<Unavailable> withoutPosition = calls.keepAlive(session, 0);
        while (!session.partitions().minus(session.assigned()).isEmpty()) {
            if (!calls.isRevokedCommitted(session)) {
                assignment(session, events);
                events.flush();
                awaitCommit(session);
            }
            session.dropRevoked();
            withoutPosition = calls.keepAlive(session, 0);
        }
        return withoutPosition;
    }

    private void awaitCommit(MemberSession session) {
        long deadline = context.clock().nanos() + HANDOVER_NANOS;
        while (deadline - context.clock().nanos() > 0 && isOpen() && !calls.isRevokedCommitted(session)) {
            LockSupport.parkNanos(HANDOVER_POLL_NANOS);
            var _ = calls.keepAlive(session, 0);
        }
    }

    private boolean isOpen() {
        return !context.streams().isClosed() && !Thread.currentThread().isInterrupted();
    }

    private void assignment(MemberSession session, EventWriter events) {
        JsonOut out = events.event("assignment").raw('{');
        writer.writeMembership(out, session);
        out.raw('}');
        events.close();
    }
}
