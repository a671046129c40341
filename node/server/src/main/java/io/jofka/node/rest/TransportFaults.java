package io.jofka.node.rest;

import io.helidon.http.DirectHandler;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerResponseHeaders;
import io.helidon.http.Status;
import io.helidon.webserver.http.DirectHandlers;
import io.jofka.api.fault.Fault;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds a body to errors that the web server raises before or outside routing: an unreadable request line or header, a
 * body over the limit, too many concurrent requests. The server's own messages are not shown. The server calls this
 * handler only if its {@code error-handling.include-entity} is true. Thread-safe.
 */
public final class TransportFaults implements DirectHandler {
    private final ProblemWriter problems;
    private final RequestIds requestIds;
    private final CorsFilter cors;

    public TransportFaults(ProblemWriter problems, RequestIds requestIds, CorsFilter cors) {
        this.problems = problems;
        this.requestIds = requestIds;
        this.cors = cors;
    }

    /** Handlers for all event types, to be set on the listener. */
    public DirectHandlers handlers() {
        DirectHandlers.Builder builder = DirectHandlers.builder();
        for (EventType type : EventType.values()) {
            builder.addHandler(type, this);
        }
        return builder.build();
    }

    /** The server uses 400 for everything it cannot read; two of these cases have their own status. */
    private static Fault fault(Status status, @Nullable String message) {
        if (status.code() == Status.BAD_REQUEST_400.code() && message != null) {
            if (message.startsWith("Header size exceeded")) {
                return Fault.HEADERS_TOO_LARGE;
            }
            if (message.startsWith("Unsupported content encoding")) {
                return Fault.UNSUPPORTED_MEDIA_TYPE;
            }
        }
        return HttpStatusFaults.ofStatus(status.code());
    }

    @Override
    public TransportResponse handle(
            TransportRequest request,
            EventType eventType,
            Status defaultStatus,
            ServerResponseHeaders responseHeaders,
            @Nullable String message) {
        Fault fault = fault(defaultStatus, message);
        String requestId = requestIds.fromHeaders(request.headers());
        responseHeaders.set(RequestIds.X_REQUEST_ID, requestId);
        cors.addCorsHeaders(request.headers(), responseHeaders);
        Problem problem = Problem.of(fault);
        if (problem.retryAfterSeconds() > 0) {
            responseHeaders.set(HeaderNames.RETRY_AFTER, Integer.toString(problem.retryAfterSeconds()));
        }
        int query = request.path().indexOf('?');
        String path = query < 0 ? request.path() : request.path().substring(0, query);
        Optional<CompatibleApi> api = CompatibleApi.of(path);
        responseHeaders.set(
                HeaderNames.CONTENT_TYPE,
                api.map(its -> errorType(its, request)).orElse(ProblemWriter.MEDIA_TYPE));
        return TransportResponse.builder()
                .status(ProblemWriter.status(fault))
                .headers(responseHeaders)
                .keepAlive(eventType.keepAlive())
                .entity(
                        api.isPresent()
                                ? CompatibleApi.error(api.get().errorCode(problem), problem.detail())
                                : problems.bytes(problem, Parameters.abbreviate(path), requestId))
                .build();
    }

    /** A request that is rejected before its headers are read has an unknown Accept. All compatible APIs offer plain JSON. */
    private static String errorType(CompatibleApi api, TransportRequest request) {
        return request.headers().size() == 0 ? "application/json" : api.errorType(request.headers());
    }
}
