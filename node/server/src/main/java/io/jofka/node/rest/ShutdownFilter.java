package io.jofka.node.rest;

import io.helidon.http.Method;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * Lets writes finish before the web server stops, and rejects later ones. The web server alone would close connections whose requests it
 * has begun, so a client could not know whether its records were stored. Thread-safe.
 */
public final class ShutdownFilter implements Filter {
    private static final System.Logger LOG = System.getLogger(ShutdownFilter.class.getName());
    private static final long DRAIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A body that ends later is rejected, since its request might be stored and then lose its connection. */
    private static final long UPLOAD_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(4);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A busy client sends its next request within this time, and then gets 503 instead of a broken connection. */
    private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The last segments of their paths. */
    private static final Set<String> LONG_POLLS = Set.of("poll", "receive", "fetch", "exchange");

    private final ProblemWriter problems;
    private final Clock clock;
    private final AtomicInteger runningWrites = new AtomicInteger();
    private volatile long lastWriteNanos;
    private final UnaryOperator<InputStream> uploads = Upload::new;
    private volatile long drainStartNanos;
    private volatile boolean isDraining;

    public ShutdownFilter(ProblemWriter problems, Clock clock) {
        this.problems = problems;
        this.clock = clock;
        this.lastWriteNanos = clock.nanos() - LINGER_NANOS;
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        if (!isWrite(request)) {
            chain.proceed();
            return;
        }
        // counted first, so that either the request sees the flag or drain sees the request
        runningWrites.incrementAndGet();
        if (isDraining) {
            runningWrites.decrementAndGet();
            ProblemWriter.close(request, response);
            problems.reject(request, response, Problem.of(Fault.SHUTTING_DOWN));
            return;
        }
        try {
            request.streamFilter(uploads);
            chain.proceed();
        } finally {
            lastWriteNanos = clock.nanos();
            runningWrites.decrementAndGet();
        }
    }

    /** Long polls are left out: they would delay every stop, and clients can repeat them. */
    private static boolean isWrite(RoutingRequest request) {
        Method method = request.prologue().method();
        if (method.equals(Method.POST)) {
            String path = request.prologue().uriPath().rawPath();
            // in a compatible API, the last segment can be the name of a topic or a subject
            return CompatibleApi.of(path).isPresent()
                    || !LONG_POLLS.contains(path.substring(path.lastIndexOf('/') + 1));
        }
        return method.equals(Method.PUT) || method.equals(Method.PATCH) || method.equals(Method.DELETE);
    }

    /** Rejects writes from now on, and blocks until the running ones are answered or have had their time. */
    public void drain() {
        drainStartNanos = clock.nanos();
        long deadlineNanos = drainStartNanos + DRAIN_TIMEOUT_NANOS;
        isDraining = true;
        while ((runningWrites.get() > 0 || clock.nanos() - lastWriteNanos < LINGER_NANOS)
                && deadlineNanos - clock.nanos() > 0) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (deadlineNanos - clock.nanos() <= 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The node stops although REST requests are still running: {0}",
                    runningWrites.get());
        }
    }

    /** A request body that fails when the drain has too little time left to answer. */
    private final class Upload extends FilterInputStream {
        Upload(InputStream body) {
            super(body);
        }

        @Override
        public int read() throws IOException {
            return checked(in.read());
        }

        @Override
        public int read(byte[] target, int from, int size) throws IOException {
            return checked(in.read(target, from, size));
        }

        private int checked(int result) {
            if (isDraining && clock.nanos() - drainStartNanos > UPLOAD_TIMEOUT_NANOS) {
                throw new ProblemException(Problem.of(Fault.SHUTTING_DOWN), true);
            }
            return result;
        }
    }
}
