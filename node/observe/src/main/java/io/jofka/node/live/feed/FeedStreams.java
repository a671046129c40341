package io.jofka.node.live.feed;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.HeadRequest;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.stream.GuardedStream;
import io.jofka.node.rest.stream.SseEncoder;
import io.jofka.node.rest.stream.StreamGuard;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Streams feeds as server-sent events. Each stream reads from the buffers at its own pace, so a slow reader costs only
 * its connection; the stream reports how many items it missed. Thread-safe; a stream uses one virtual thread.
 */
public final class FeedStreams implements AutoCloseable {
    private static final int RETRY_MS = 2_000;
    /** Typical size of the events that are sent at one time. */
    private static final int CHUNK_BYTES = 512;

    private final ChangeSignal changes;
    private final AdmissionLimit open;
    private final StreamGuard guard;
    private final int heartbeatMs;
    private final Clock clock;

    /**
     * @param maxStreams concurrent streams; separate from those of records, so that the cluster can be watched when
     *     those are in use
     * @param heartbeatMs time between comments on an idle stream
     * @param stalledMs how long a write may block before the connection is closed
     */
    public FeedStreams(ChangeSignal changes, int maxStreams, int heartbeatMs, int stalledMs, Clock clock) {
        this.changes = changes;
        this.open = new AdmissionLimit(
                maxStreams,
                Problem.of(Fault.OVERLOADED, "All " + maxStreams + " streams are in use.")
                        .retryAfter(5));
        this.guard = new StreamGuard(clock, Duration.ofMillis(stalledMs));
        this.heartbeatMs = heartbeatMs;
        this.clock = clock;
    }

    /** Call once, before the first request. */
    public void start() {
        guard.start();
    }

    /** Ends all streams. */
    @Override
    public void close() {
        guard.close();
    }

    /** Number of open streams. */
    public int openStreams() {
        return (int) open.used();
    }

    void serve(ServerRequest request, ServerResponse response, List<FeedCursor> cursors) {
        open.admit(() -> {
            SseEncoder.headers(response);
            if (HeadRequest.is(request)) {
                response.send();
                return;
            }
            try (GuardedStream out = guard.open(request, response)) {
                follow(out, cursors);
            } catch (InterruptedException e) {
                // closing the guard interrupts only the wait; the end of the response is still sent
                if (!guard.isClosed()) {
                    Thread.currentThread().interrupt();
                }
            }
        });
    }

    private void follow(GuardedStream out, List<FeedCursor> cursors) throws InterruptedException {
        JsonOut opening = new JsonOut(CHUNK_BYTES);
        new SseEncoder(opening).retry(RETRY_MS).end();
        out.send(opening);
        long sentNanos = clock.nanos();
        while (!guard.isClosed()) {
            long seen = changes.count();
            JsonOut text = new JsonOut(CHUNK_BYTES);
            SseEncoder events = new SseEncoder(text);
            cursors.forEach(cursor -> cursor.next(events, cursors));
            long idleMs = TimeUnit.NANOSECONDS.toMillis(clock.nanos() - sentNanos);
            if (text.length() == 0 && idleMs < heartbeatMs) {
                changes.await(seen, heartbeatMs - idleMs);
                continue;
            }
            if (text.length() == 0) {
                events.comment("");
            }
            out.send(text);
            sentNanos = clock.nanos();
        }
    }
}
