package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.HeadRequest;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.stream.GuardedStream;
import io.jofka.node.rest.stream.SseEncoder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A live tail: server-sent events (WHATWG HTML 9.2), one {@code record} event per record, whose {@code id} is the
 * cursor after that record. When nothing was sent for the heartbeat interval, a comment is sent. Only one page is
 * buffered; a client that falls behind reads from the log. If its connection takes a page too slowly, the client
 * receives {@code lagged} with its cursor, and the stream ends; it can reconnect at any time. Thread-safe.
 */
public record LiveTail(DataContext context) {
    private static final int PAGE_RECORDS = 500;
    private static final int PAGE_BYTES = 1 << 20;

    void send(
            ServerRequest request,
            ServerResponse response,
            PagedRead reading,
            ReadOptions options,
            RecordFormat format) {
        SseEncoder.headers(response);
        try (GuardedStream stream = context.streams().open(request, response)) {
            EventWriter events = new EventWriter(context, stream, reading::cursor, format, false);
            events.open();
            reading.onProgress(json -> {
                events.event("progress").raw(json.array(), 0, json.length());
                events.close();
                events.flush();
            });
            if (HeadRequest.is(request)) {
                return;
            }
            try {
                follow(request, reading, options, events, stream);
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
            ServerRequest request, PagedRead reading, ReadOptions options, EventWriter events, GuardedStream stream) {
        long heartbeatNanos = context.limits().heartbeat().toNanos();
        long lastSent = context.clock().nanos();
        Set<TopicPartition> reported = Set.of();
        while (!context.streams().isClosed() && !Thread.currentThread().isInterrupted()) {
            long silent = context.clock().nanos() - lastSent;
            if (silent >= heartbeatNanos) {
                events.heartbeat();
                lastSent = context.clock().nanos();
                silent = 0;
            }
            int waitMs = (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(heartbeatNanos - silent));
            events.setPositionCount(reading.positions().size());
            MultiPartitionReader.Result result = reading.next(pageOptions(options, waitMs), events);
            result.deletedRanges().forEach(events::gap);
            reported = reportUnavailable(context.responses(), request, result.unavailable(), reported, events, false);
            if (events.endPage(result.records(), result.scanned())) {
                lastSent = context.clock().nanos();
            }
            if (stream.slowestNanos() > context.limits().slowReader().toNanos()) {
                events.writeLagged("\"reason\":\"slow\"");
                events.flush();
                return;
            }
            if (reading.isFinished()) {
                return;
            }
        }
    }

    /** Options for one page of a tail, the most that is held in memory. */
    public static ReadOptions pageOptions(ReadOptions options, int waitMs) {
        return new ReadOptions(PAGE_RECORDS, PAGE_BYTES, waitMs, options.isolation(), options.group());
    }

    /** Reports each unreadable partition once, and again if it was readable in between. */
    public static Set<TopicPartition> reportUnavailable(
            ResponseSender responses,
            ServerRequest request,
            List<MultiPartitionReader.Unavailable> unavailable,
            Set<TopicPartition> reported,
            EventWriter events,
            boolean withTopic) {
        if (unavailable.isEmpty()) {
            return Set.of();
        }
        Set<TopicPartition> now = new HashSet<>();
        for (MultiPartitionReader.Unavailable one : unavailable) {
            now.add(one.position().partition());
            if (!reported.contains(one.position().partition())) {
                TopicPage.writeUnavailable(responses, request, events.event("unavailable"), one, withTopic);
                events.close();
            }
        }
        return now;
    }
}
