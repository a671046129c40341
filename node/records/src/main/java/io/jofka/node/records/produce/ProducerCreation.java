package io.jofka.node.records.produce;

import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.Outcome;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Serves {@code POST /producers}: allocates a producer id. Thread-safe. */
record ProducerCreation(ProducerIds producerIds, ResponseSender responses) {
    private static final int WAIT_S = 30;

    void serve(ServerRequest request, ServerResponse response) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        Parameters.of(request);
        CompletableFuture<Outcome<Long>> next = producerIds.next();
        switch (await(next)) {
            case Outcome.Ok<Long>(Long id) ->
                responses.json(
                        response,
                        Status.CREATED_201,
                        new JsonOut(64).ascii("{\"producerId\":").number(id).ascii(",\"epoch\":0}"));
            case Outcome.Rejected<Long>(Fault fault, String detail, String _) ->
                throw new ProblemException(fault, detail);
        }
    }

    private static Outcome<Long> await(CompletableFuture<Outcome<Long>> next) {
        try {
            return next.get(WAIT_S, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            return new Outcome.Rejected<>(
                    Fault.NOT_CONTROLLER, "The controller did not allocate a producer id in time.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new Outcome.Rejected<>(Fault.SHUTTING_DOWN, "The node is shutting down.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("allocating a producer id must return an outcome", bug.getCause());
        }
    }
}
