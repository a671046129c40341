package io.jofka.node.rest.resource;

import io.helidon.common.context.Contexts;
import io.helidon.http.HttpException;
import io.helidon.http.RequestException;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Disconnects;
import io.jofka.node.rest.FaultHandlers;
import io.jofka.node.rest.HttpStatusFaults;
import io.jofka.node.rest.LoginChallenge;
import io.jofka.node.rest.OpenApiContract;
import io.jofka.node.rest.OperationMatch;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.RequestIds;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Turns every exception of a resource, or of JAX-RS around it, into a problem. Rejections stay as they are, statuses of
 * JAX-RS and the web server are mapped to the catalogue, and anything else becomes a 500 with the request id in the
 * log. Thread-safe.
 */
public final class FaultMapper implements ExceptionMapper<Throwable> {
    private static final System.Logger LOG = System.getLogger(FaultMapper.class.getName());

    private final ProblemWriter problems;
    private final RequestIds requestIds;

    @Context
    @SuppressWarnings({"NullAway.Init", "unused"})
    private UriInfo uri;

    @Context
    @SuppressWarnings({"NullAway.Init", "unused"})
    private Request request;

    public FaultMapper(ProblemWriter problems, RequestIds requestIds) {
        this.problems = problems;
        this.requestIds = requestIds;
    }

    @Override
    public Response toResponse(Throwable thrown) {
        return switch (thrown) {
            case ProblemException rejection -> response(rejection.problem()).build();
            // Without a body, JAX-RS passes the request on to the next handler, which may serve the address.
            case NotFoundException ignored ->
                Response.status(Response.Status.NOT_FOUND).build();
            case WebApplicationException e -> ofJaxRs(e);
            case HttpException e
            when HttpStatusFaults.ofStatus(e.status().code()) != Fault.INTERNAL ->
                response(Problem.of(HttpStatusFaults.ofStatus(e.status().code())))
                        .build();
            case RequestException e
            when HttpStatusFaults.ofStatus(e.status().code()) != Fault.INTERNAL ->
                response(Problem.of(HttpStatusFaults.ofStatus(e.status().code())))
                        .build();
            case RuntimeException e
            when Disconnects.isDisconnect(e) ->
                response(Problem.of(Fault.MALFORMED_REQUEST, "The body is incomplete."))
                        .build();
            default -> {
                LOG.log(System.Logger.Level.ERROR, "Request " + requestId(requestIds::inLog) + " failed", thrown);
                yield response(Problem.of(
                                Fault.INTERNAL,
                                "The request failed unexpectedly. The node's log has details under the request id."))
                        .build();
            }
        };
    }

    private Response ofJaxRs(WebApplicationException e) {
        Fault fault = HttpStatusFaults.ofStatus(e.getResponse().getStatus());
        OperationMatch match = OperationMatch.of(CurrentRequest.get());
        String method = request.getMethod();
        return switch (e.getResponse().getStatus()) {
            case 405 -> {
                if (match.operation().isPresent()) {
                    // A planned method at an implemented address: pass it on to the handler that answers 501.
                    yield Response.status(Response.Status.NOT_FOUND).build();
                }
                List<String> methods = match.methods();
                String allowed = FaultHandlers.allow(methods);
                yield response(Problem.of(fault, "This path supports " + allowed + ", not " + method + "."))
                        .header(HttpHeaders.ALLOW, allowed)
                        .build();
            }
            case 406 ->
                supported(
                        fault,
                        "This operation produces",
                        match.operation()
                                .map(OpenApiContract.Operation::produces)
                                .orElse(List.of()));
            case 415 ->
                supported(
                        fault,
                        "This operation accepts",
                        match.operation()
                                .map(OpenApiContract.Operation::consumes)
                                .orElse(List.of()));
            case 500 -> {
                LOG.log(System.Logger.Level.ERROR, "Request " + requestId(requestIds::inLog) + " failed", e);
                yield response(Problem.of(fault)).build();
            }
            default -> response(Problem.of(fault)).build();
        };
    }

    private Response supported(Fault fault, String what, List<String> types) {
        Problem problem = Problem.of(fault, what + ": " + String.join(", ", types) + ".");
        return response(problem.extra(Map.of("supported", new ArrayList<>(types))))
                .build();
    }

    private Response.ResponseBuilder response(Problem problem) {
        String instance = uri.getRequestUri().getRawPath();
        Response.ResponseBuilder response = Response.status(problem.fault().status())
                .type(ProblemWriter.MEDIA_TYPE)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .entity(problems.bytes(problem, instance, requestId(requestIds::of)));
        if (problem.fault() == Fault.UNAUTHENTICATED) {
            response.header(HttpHeaders.WWW_AUTHENTICATE, LoginChallenge.of(CurrentRequest.get()));
        }
        return problem.retryAfterSeconds() > 0
                ? response.header(HttpHeaders.RETRY_AFTER, problem.retryAfterSeconds())
                : response;
    }

    private String requestId(Function<ServerRequest, String> form) {
        return Contexts.context()
                .flatMap(context -> context.get(ServerRequest.class))
                .map(form)
                .orElse("");
    }
}
