package io.jofka.sdk.http;

import io.jofka.api.fault.Fault;
import io.jofka.api.fault.Problem;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.json.Problems;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A response from a node. Immutable; do not modify the body. */
public final class HttpResponse {
    private final int status;
    private final Function<String, Optional<String>> headers;
    private final byte[] body;
    private final boolean hasLoginEnded;

    /** {@code headers} returns the first value of a header and ignores the case of its name. */
    public HttpResponse(int status, Function<String, Optional<String>> headers, byte[] body) {
        this(status, headers, body, false);
    }

    private HttpResponse(int status, Function<String, Optional<String>> headers, byte[] body, boolean hasLoginEnded) {
        this.hasLoginEnded = hasLoginEnded;
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    public int status() {
        return status;
    }

    public Optional<String> header(String name) {
        return headers.apply(name);
    }

    /**
     * Returns the value of a header as a whole number; -1 if it is absent or something else, like a date in {@code
     * Retry-After}.
     */
    public long number(String name) {
        String text = header(name).orElse("");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }

    public byte[] body() {
        return body;
    }

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    public boolean isOk() {
        return status / 100 == 2;
    }

    HttpResponse asEndOfLogin() {
        return new HttpResponse(status, headers, body, true);
    }

    /** Whether this rejects the credentials of a client that has logged in before. Its problem can then be retried. */
    boolean hasLoginEnded() {
        return hasLoginEnded;
    }

    /** Reads the body as a record of the REST contract. */
    public <T extends Record> T as(Class<T> type) {
        return Json.read(body, type);
    }

    /** Returns this response if it is a success; otherwise throws its problem. */
    public HttpResponse orThrow() {
        if (!isOk()) {
            throw new ProblemException(problem());
        }
        return this;
    }

    /**
     * Returns the problem of an error response. Problems of nodes are in the catalogue, possibly in a newer one. All
     * others come from a gateway, which may have forwarded the request before it failed.
     */
    public Problem problem() {
        Problem sent = sentProblem();
        Problem problem = isOfNode(sent) ? sent : ofRegistry().orElseGet(() -> ofGateway(sent));
        return hasLoginEnded ? Problems.asRetriable(problem) : problem;
    }

    private static boolean isOfNode(Problem sent) {
        return sent.fault().isPresent()
                || (!sent.code().isEmpty() && sent.type().startsWith("/problems/"));
    }

    /** Whether this is an error or a web page that no node has sent. */
    boolean isOfGateway() {
        return header(ClusterAddresses.IDENTITY).isEmpty()
                && (isOk()
                        ? header("Content-Type").orElse("").startsWith("text/html")
                        : !isOfNode(sentProblem()) && ofRegistry().isEmpty());
    }

    /** A schema registry has errors of its own. Those about subjects and schemas keep their numbers. */
    private Optional<Problem> ofRegistry() {
        try {
            Map<String, @Nullable Object> members = Json.members(body);
            if (!(members.get("error_code") instanceof Long code && members.get("message") instanceof String message)) {
                return Optional.empty();
            }
            return Optional.of(
                    status == 404 || status == 409 || status == 422
                            ? Problems.read(
                                    Map.of("status", (long) status, "code", "REGISTRY_" + code, "detail", message))
                            : Problems.of(fault(), message));
        } catch (DataException notJson) {
            return Optional.empty();
        }
    }

    private Problem sentProblem() {
        String type = header("Content-Type").orElse("").toLowerCase(Locale.ROOT);
        try {
            return Problems.read(type.startsWith("application/problem+json") ? Json.members(body) : Map.of());
        } catch (DataException e) {
            return Problems.read(Map.of());
        }
    }

    private Problem ofGateway(Problem sent) {
        String text = sent.detail().isEmpty() ? sent.title() : sent.detail();
        String location = header("Location").orElse("");
        Fault fault = fault();
        return Problems.of(
                fault,
                "A gateway or another server responded with status " + status
                        + (text.isEmpty() ? "" : " (" + text + ")")
                        + (location.isEmpty() ? "" : " and location " + location)
                        + (fault == Fault.OUTCOME_UNKNOWN ? "; the node may have received the request." : "."));
    }

    /**
     * With status 408 or from 500 on, a gateway may have forwarded the request. Other statuses mean that it did not.
     */
    private Fault fault() {
        return switch (status) {
            case 401 -> Fault.UNAUTHENTICATED;
            case 403 -> Fault.FORBIDDEN;
            case 404 -> Fault.NOT_FOUND;
            case 408 -> Fault.OUTCOME_UNKNOWN;
            case 413 -> Fault.BODY_TOO_LARGE;
            case 429 -> Fault.TOO_MANY_REQUESTS;
            default -> status >= 500 ? Fault.OUTCOME_UNKNOWN : Fault.MALFORMED_REQUEST;
        };
    }
}
