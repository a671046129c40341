package io.jofka.node.rest;

import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.AccessPolicy.Enforcement;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Requires the rights of the operation that a request calls, as the OpenAPI document states them, and binds {@link
 * CallerAccess} for the handler. Thread-safe.
 */
public final class AccessFilter implements Filter {
    private final AccessControl control;
    private final ProblemWriter problems;

    public AccessFilter(AccessControl control, ProblemWriter problems) {
        this.control = control;
        this.problems = problems;
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        Caller caller = Caller.of(
                request.context().get(Login.class).orElse(Login.ANONYMOUS), TrustedProxies.clientAddress(request));
        boolean authorizes = control.authorizer().isActive();
        OperationMatch match = OperationMatch.of(request);
        Optional<OpenApiContract.Operation> operation = match.operation();
        // streams ask again later, when ACLs may have been turned on
        Predicate<CallerAccess> right = asked -> operation
                .map(known -> known.right().isPermitted(asked, match.pathParameters()))
                .orElse(false);
        if (!authorizes && !control.quotas().isActive()) {
            CallerAccess.of(control, caller, "", right).serve(chain::proceed);
            return;
        }
        CallerAccess access = CallerAccess.of(
                control, caller, operation.map(OpenApiContract.Operation::id).orElse(""), right);
        try {
            operation.filter(_ -> authorizes).ifPresent(known -> require(access, known, match.pathParameters()));
            if (operation.isEmpty() && access.enforcement() == Enforcement.ENFORCE) {
                requirePage(request, match);
            }
            operation.ifPresent(known -> known.right().quotas().forEach(access::requireQuota));
        } catch (ProblemException rejection) {
            problems.reject(request, response, rejection.problem());
            return;
        }
        access.serve(chain::proceed);
    }

    /**
     * Rejects paths that are neither in the OpenAPI document nor public pages. The routing
     * also understands other spellings of an address, such as {@code /api//v1/nodes}: these must not bypass the
     * rights.
     */
    private static void requirePage(RoutingRequest request, OperationMatch match) {
        String path = request.prologue().uriPath().rawPath();
        if (match.methods().isEmpty()
                && !AuthenticationFilter.isPublic(request.prologue().uriPath().path())) {
            throw new ProblemException(
                    Fault.NOT_FOUND, "No operation exists at '" + Parameters.abbreviate(path) + "'.");
        }
    }

    private static void require(CallerAccess access, OpenApiContract.Operation operation, Map<String, String> names) {
        OperationRight right = operation.right();
        if (right.needsLogin() && access.caller().isAnonymous()) {
            throw new ProblemException(Fault.UNAUTHENTICATED, "Log in with a user name and a password.");
        }
        right.require(access, names);
    }
}
