package io.jofka.node.rest.data;

import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.http.RequestException;
import io.helidon.http.Status;
import io.helidon.webserver.ServerConnectionException;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.OperationMatch;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.RouteTable.Route;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.DataMetrics;
import io.jofka.node.rest.data.exchange.ResponseSender;
import java.io.UncheckedIOException;

/**
 * The REST data path: produce, read and live tails. Register it at {@code /api/v1}, before JAX-RS; requests for other
 * addresses are passed on to the next handler. Thread-safe; requests run on their connection's virtual thread.
 */
public final class DataService implements HttpService {
    private final RouteTable routes;
    private final ResponseSender responses;
    private final DataMetrics metrics;

    /** Requests with an unsupported method or an invalid address. */
    private final DataMetrics.Requests unrouted;

    public DataService(DataContext context, RouteTable routes) {
        this.routes = routes;
        this.responses = context.responses();
        this.metrics = context.metrics();
        this.unrouted = metrics.requests("none");
    }

    @Override
    public void routing(HttpRules rules) {
        rules.any(this::handle);
    }

    private void handle(ServerRequest request, ServerResponse response) {
        Method method = request.prologue().method();
        DataMetrics.Requests operation = unrouted;
        try {
            OperationMatch match = OperationMatch.of(request);
            Route route = match.operation().flatMap(routes::find).orElse(null);
            if (route == null) {
                if (match.operation().isEmpty()
                        && !method.equals(Method.OPTIONS)
                        && match.operationsOfPath().stream()
                                .anyMatch(other -> routes.find(other).isPresent())) {
                    throw notAllowed(match, response);
                }
                response.next();
                return;
            }
            DataAddress address = DataAddress.of(match.pathParameters());
            operation = route.requests();
            route.handler().serve(request, response, address);
            operation.recordResponse(response.status().code());
        } catch (ProblemException rejection) {
            metrics.rejected(rejection.problem().fault());
            responses.reject(request, response, rejection);
            operation.recordResponse(response.status().code());
        } catch (UncheckedIOException | ServerConnectionException gone) {
            operation.recordDisconnect();
            throw gone;
        } catch (RequestException broken) {
            operation.recordResponse(broken.status().code());
            throw broken;
        } catch (RuntimeException bug) {
            operation.recordResponse(Status.INTERNAL_SERVER_ERROR_500.code());
            throw bug;
        }
    }

    private ProblemException notAllowed(OperationMatch match, ServerResponse response) {
        String methods = String.join(", ", match.methods());
        response.header(HeaderNames.ALLOW, methods);
        return new ProblemException(Problem.of(Fault.METHOD_NOT_ALLOWED, "This path supports " + methods + "."));
    }
}
