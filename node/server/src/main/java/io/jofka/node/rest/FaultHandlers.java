package io.jofka.node.rest;

import io.helidon.http.HeaderNames;
import io.helidon.http.HttpException;
import io.helidon.http.NotFoundException;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import java.util.List;
import java.util.Optional;

/**
 * Answers every unhandled or failed request with a problem: 501 for planned operations, 405 for a known address with
 * another method, 404 for anything else, and 500 for a bug, with the request id in the log. Thread-safe.
 */
public final class FaultHandlers {
    private static final System.Logger LOG = System.getLogger(FaultHandlers.class.getName());

    private final ProblemWriter problems;
    private final RequestIds requestIds;

    public FaultHandlers(ProblemWriter problems, RequestIds requestIds) {
        this.problems = problems;
        this.requestIds = requestIds;
    }

    public void register(HttpRouting.Builder routing) {
        routing.error(NotFoundException.class, (request, response, e) -> unhandled(request, response));
        routing.error(ProblemException.class, this::rejected);
        routing.error(HttpException.class, this::rejected);
        routing.error(Throwable.class, this::failed);
    }

    private void unhandled(ServerRequest request, ServerResponse response) {
        String method = request.prologue().method().text();
        String path = request.prologue().uriPath().rawPath();
        OperationMatch match = OperationMatch.of(request);
        Optional<OpenApiContract.Operation> operation = match.operation();
        if (operation.isPresent() && operation.get().planned()) {
            String detail = "'" + operation.get().id() + "' is planned, but this version does not implement it.";
            problems.send(request, response, Problem.of(Fault.NOT_IMPLEMENTED, detail));
            return;
        }
        List<String> methods = match.methods();
        if (methods.isEmpty() || operation.isPresent()) {
            String detail = operation
                    .map(known -> "'" + known.id()
                            + "' is in the OpenAPI document, but no route or bean of a feature serves this path.")
                    .orElse("No operation exists at '" + Parameters.abbreviate(path) + "'.");
            problems.send(request, response, Problem.of(Fault.NOT_FOUND, detail));
            return;
        }
        String allowed = allow(methods);
        response.header(HeaderNames.ALLOW, allowed);
        if (method.equals("OPTIONS")) {
            response.status(Status.NO_CONTENT_204).send();
            return;
        }
        String detail = "This path supports " + allowed + ", not " + Parameters.abbreviate(method) + ".";
        problems.send(request, response, Problem.of(Fault.METHOD_NOT_ALLOWED, detail));
    }

    /** The value of an {@code Allow} header. */
    public static String allow(List<String> methods) {
        return String.join(", ", methods).replace("GET", "GET, HEAD") + ", OPTIONS";
    }

    private void rejected(ServerRequest request, ServerResponse response, ProblemException rejection) {
        if (rejection.isClosing()) {
            ProblemWriter.close(request, response);
        }
        problems.send(request, response, rejection.problem());
    }

    private void rejected(ServerRequest request, ServerResponse response, HttpException e) {
        Fault fault = HttpStatusFaults.ofStatus(e.status().code());
        if (fault == Fault.INTERNAL) {
            failed(request, response, e);
            return;
        }
        if (!e.keepAlive()) {
            ProblemWriter.close(request, response);
        }
        problems.send(request, response, Problem.of(fault));
    }

    private void failed(ServerRequest request, ServerResponse response, Throwable e) {
        if (Disconnects.isDisconnect(e)) {
            // The client has disconnected, so there is no one to answer.
            throw new CloseConnectionException("The connection failed", e);
        }
        LOG.log(System.Logger.Level.ERROR, "Request " + requestIds.inLog(request) + " failed", e);
        Problem problem = Problem.of(
                Fault.INTERNAL, "The request failed unexpectedly. The node's log has details under the request id.");
        problems.send(request, response, problem);
    }
}
