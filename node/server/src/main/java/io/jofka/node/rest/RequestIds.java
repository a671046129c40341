package io.jofka.node.rest;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.node.common.RandomSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Assigns an id to every request: the client's {@code X-Request-Id} if it is valid (1 to 64 of {@code A-Z a-z 0-9 . _
 * -}), otherwise 16 random hex digits. Thread-safe.
 */
public final class RequestIds {
    public static final HeaderName X_REQUEST_ID = HeaderNames.create("X-Request-Id");
    public static final HeaderName TRACEPARENT = HeaderNames.create("traceparent");

    private static final int MAX_LENGTH = 64;
    private static final int TRACEPARENT_LENGTH = 55;

    /** The increment of SplitMix64. Mixing the counter gives ids that do not repeat before 2^64. */
    private static final long GAMMA = 0x9E37_79B9_7F4A_7C15L;

    private final AtomicLong counter;

    /**
     * The request that this thread is handling. Each connection has its own thread and handles one request at a time.
     */
    @SuppressWarnings("ThreadLocalUsage") // One instance per node; nodes have no static state.
    private final ThreadLocal<@Nullable Named> current = new ThreadLocal<>();

    /** Draws the seed only once: every request needs an id, and ids must be distinct, not secret. */
    public RequestIds(RandomSource seed) {
        this.counter = new AtomicLong(seed.nextLong());
    }

    /** The id of this request; calls on the request's own thread always return the same one. */
    public String of(ServerRequest request) {
        Named last = current.get();
        if (last != null && last.request().equals(request)) {
            return last.id();
        }
        String id = fromHeaders(request.headers());
        current.set(new Named(request, id));
        return id;
    }

    /** The id for a log line, with the trace that the request belongs to. */
    public String inLog(ServerRequest request) {
        return of(request)
                + traceparent(request).map(trace -> " of trace " + trace).orElse("");
    }

    /** The client's {@code traceparent} header, if it is valid. */
    public static Optional<String> traceparent(ServerRequest request) {
        return request.headers().first(TRACEPARENT).filter(RequestIds::isTraceparent);
    }

    private record Named(ServerRequest request, String id) {}

    /** The client's id, or a new one. Does not store it. */
    String fromHeaders(Headers headers) {
        return headers.first(X_REQUEST_ID).filter(RequestIds::isValidId).orElseGet(this::next);
    }

    private String next() {
        long z = counter.addAndGet(GAMMA);
        z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return HexFormat.of().toHexDigits(z ^ (z >>> 31));
    }

    static boolean isValidId(String id) {
        if (id.isEmpty() || id.length() > MAX_LENGTH) {
            return false;
        }
        for (int i = 0; i < id.length(); i++) {
            char c = id.charAt(i);
            boolean ok =
                    (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || "._-".indexOf(c) >= 0;
            if (!ok) {
                return false;
            }
        }
        return true;
    }

    /** Whether the value has the format of W3C Trace Context version 00. Other values are not returned. */
    static boolean isTraceparent(String value) {
        if (value.length() != TRACEPARENT_LENGTH) {
            return false;
        }
        for (int i = 0; i < TRACEPARENT_LENGTH; i++) {
            char c = value.charAt(i);
            boolean dash = i == 2 || i == 35 || i == 52;
            boolean hex = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
            if (dash ? c != '-' : !hex) {
                return false;
            }
        }
        return true;
    }
}
