package io.jofka.node.rest;

import io.helidon.http.Header;
import io.helidon.http.Method;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.api.fault.Fault;

/**
 * Rejects a change with a condition, such as {@code If-Match}, that the OpenAPI document does not list for its operation. It would
 * otherwise be made whether or not the condition holds. Thread-safe.
 */
public record ConditionFilter(ProblemWriter problems) implements Filter {
    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        if (!request.prologue().method().equals(Method.GET)) {
            for (Header header : request.headers()) {
                if (isUnsupportedCondition(request, header.headerName().lowerCase())) {
                    String detail = "This operation does not support the condition "
                            + Parameters.abbreviate(header.name()) + ". Nothing was changed.";
                    problems.reject(request, response, Problem.of(Fault.INVALID_PARAMETER, detail));
                    return;
                }
            }
        }
        chain.proceed();
    }

    private static boolean isUnsupportedCondition(RoutingRequest request, String name) {
        return (name.startsWith("if-") || name.equals("if"))
                && OperationMatch.of(request)
                        .operation()
                        .filter(operation -> !operation.headers().contains(name))
                        .isPresent();
    }
}
