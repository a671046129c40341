package io.jofka.node.rest.data.exchange;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.RequestIds;
import io.jofka.node.rest.data.json.JsonOut;

/** Sends responses of the data path. Thread-safe. */
public final class ResponseSender {
    private static final Header JSON = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, MediaTypes.JSON);
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");
    private static final int PROBLEM_BYTES = 512;

    private final ProblemWriter problems;
    private final RequestIds requestIds;

    public ResponseSender(ProblemWriter problems, RequestIds requestIds) {
        this.problems = problems;
        this.requestIds = requestIds;
    }

    public void json(ServerResponse response, JsonOut out) {
        json(response, Status.OK_200, out);
    }

    public void json(ServerResponse response, Status status, JsonOut out) {
        response.status(status);
        response.header(JSON);
        response.header(NO_STORE);
        response.send(out.array(), 0, out.length());
    }

    public void reject(ServerRequest request, ServerResponse response, ProblemException rejection) {
        if (rejection.isClosing()) {
            ProblemWriter.close(request, response);
        }
        problems.send(request, response, rejection.problem());
    }

    /**
     * Rejects a request of which only a part was carried out.
     *
     * @param results an object whose members are added to those of the problem
     */
    public void reject(ServerRequest request, ServerResponse response, Problem problem, JsonOut results) {
        JsonOut out = new JsonOut(results.length() + PROBLEM_BYTES);
        writeItemProblem(request, out, problem);
        out.length(out.length() - 1);
        out.raw(',').raw(results.array(), 1, results.length());
        response.status(ProblemWriter.status(problem.fault()));
        response.header(HeaderNames.CONTENT_TYPE, ProblemWriter.MEDIA_TYPE);
        response.header(NO_STORE);
        response.send(out.array(), 0, out.length());
    }

    /** Writes the problem as an object, for responses that carry a problem per item. */
    public void writeItemProblem(ServerRequest request, JsonOut out, Problem problem) {
        byte[] bytes = problems.bytes(problem, request.prologue().uriPath().rawPath(), requestIds.of(request));
        out.raw(bytes, 0, bytes.length);
    }
}
