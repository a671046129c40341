package io.jofka.node.rest;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.api.fault.Fault;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Rejects API requests until the node has loaded its metadata and opened its partitions. The listener is bound earlier
 * because the node registers its port. With incomplete metadata, the node would report existing topics as missing.
 * Thread-safe.
 */
public final class StartingFilter implements Filter {
    private static final String API = "/api/";
    private static final Duration STREAM_WAIT = Duration.ofSeconds(30);

    private final CountDownLatch started;
    private final ProblemWriter problems;
    private final Duration streamWait;

    /** @param started reaches zero when startup is complete */
    public StartingFilter(CountDownLatch started, ProblemWriter problems) {
        this(started, problems, STREAM_WAIT);
    }

    StartingFilter(CountDownLatch started, ProblemWriter problems, Duration streamWait) {
        this.started = started;
        this.problems = problems;
        this.streamWait = streamWait;
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        if (started.getCount() == 0
                || !needsMetadata(request.prologue().uriPath().rawPath())) {
            chain.proceed();
        } else if (isEventSource(request)) {
            await();
            chain.proceed();
        } else {
            problems.reject(request, response, Problem.of(Fault.STARTING));
        }
    }

    private static boolean needsMetadata(String path) {
        return path.startsWith(API) || CompatibleApi.of(path).isPresent();
    }

    private static boolean isEventSource(RoutingRequest request) {
        return request.headers()
                .first(HeaderNames.ACCEPT)
                .filter(accept -> accept.contains("text/event-stream"))
                .isPresent();
    }

    /**
     * A browser's event source reconnects after a failed connection, but never after a status other than 200 (WHATWG
     * HTML 9.2.3). Its request therefore waits, and the connection is closed if startup takes too long.
     */
    private void await() {
        try {
            if (!started.await(streamWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new CloseConnectionException("The node is still starting");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new CloseConnectionException("The node is stopping", stopping);
        }
    }
}
